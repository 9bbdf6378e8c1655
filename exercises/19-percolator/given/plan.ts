/**
 * Plans: the transactions that a client runs, in the notation that requirements and reports use, such as
 * `w x 2, pause, w z 2; pause, r y`. Commas separate steps. A semicolon commits, and begins the next transaction.
 *
 * | step | what the client does |
 * | --- | --- |
 * | `r x` | reads x |
 * | `w x 2` | writes 2 to x |
 * | `pause` | lets the other clients run; as the first step, it does so before the transaction begins |
 * | `retry` | as the last step, runs the transaction up to five times if it aborts |
 */

/** One statement. A pause lets other clients run, and in a search it ends when no message is in flight. */
export type Step =
  | { readonly kind: "read"; readonly key: string }
  | { readonly kind: "write"; readonly key: string; readonly value: number }
  | { readonly kind: "pause"; readonly ms?: number };

/** One transaction, which always asks to commit at the end. */
export interface Plan {
  /** True if the client pauses before it begins. */
  readonly startsLate: boolean;
  readonly steps: readonly Step[];
  /** How often the client runs the transaction if it keeps aborting: once, or five times with `retry`. */
  readonly attempts: number;
}

/** Parses a client's transactions, which are separated by semicolons: `r x, w x 1, retry; pause, r x, r y`. */
export function parsePlans(text: string): Plan[] {
  return text.split("; ").map((transaction) => {
    const parts = transaction.split(", ");
    const startsLate = parts[0] === "pause";
    const hasRetry = parts.at(-1) === "retry";
    const steps = parts.slice(startsLate ? 1 : 0, hasRetry ? -1 : undefined).map(parseStep);
    return { startsLate, steps, attempts: hasRetry ? 5 : 1 };
  });
}

function parseStep(text: string): Step {
  const [kind, key = "", value] = text.split(" ");
  if (kind === "pause") return { kind };
  if (kind === "r") return { kind: "read", key };
  if (kind === "w") return { kind: "write", key, value: Number(value) };
  throw new Error(`"${text}" isn't a step of a plan; write "r KEY", "w KEY NUMBER" or "pause"`);
}
