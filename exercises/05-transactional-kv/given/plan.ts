/** The plan of a transaction: its operations, and whether it commits or aborts. */

/** One operation. */
export type Step =
  | { readonly kind: "read"; readonly key: string }
  /** If the value is empty, the client generates one that no other transaction writes. */
  | { readonly kind: "write"; readonly key: string; readonly value: string };

/** The operations in order, and whether the client asks to commit or abort. */
export interface Plan {
  readonly steps: readonly Step[];
  readonly end: "commit" | "abort";
}

/**
 * Parses plans such as `r x, w y 1 | w x 1, abort`. A `|` separates transactions, and a comma separates their steps:
 *
 * - `r x` reads key x.
 * - `w y 1` writes the value 1 to key y.
 * - `abort`, at the end, asks to abort. A plan without it asks to commit.
 */
export function plansOf(text: string): Plan[] {
  return text.split(" | ").map(parsePlan);
}

function parsePlan(text: string): Plan {
  const parts = text.split(", ");
  if (parts.at(-1) === "abort") return { steps: parts.slice(0, -1).map(parseStep), end: "abort" };
  return { steps: parts.map(parseStep), end: "commit" };
}

function parseStep(text: string): Step {
  const [kind, key = "", value = ""] = text.split(" ");
  return kind === "w" ? { kind: "write", key, value } : { kind: "read", key };
}
