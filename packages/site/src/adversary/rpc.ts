/** Requests from the game's page to a worker, and the worker's responses. */
import type { Look, Solution, Withstood } from "@workbook/adversary";
import type { Choice } from "@workbook/harness";

/** Asks for the run as it is after the first `above` choices, or for a shortest solution. */
export type GameRequest = {
  readonly game: string;
  /** The base URL of the games' tables, with a trailing slash. */
  readonly tables: string;
} & (
  | { readonly kind: "look"; readonly choices: readonly Choice[]; readonly above: number | undefined }
  | { readonly kind: "solve" }
);

export type GameResponse =
  | {
      readonly look: Look;
      /** The length of a shortest solution, if it is known. */
      readonly shortest?: number;
    }
  | { readonly solution: Solution | Withstood }
  | { readonly failed: string };

/** The page's end of a worker that plays games. */
export interface GameClient {
  /** @throws SiteError when the worker fails */
  request(request: GameRequest): Promise<GameResponse>;
  close(): void;
}
