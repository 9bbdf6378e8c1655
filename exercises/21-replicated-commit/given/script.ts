/**
 * The notation for what a scripted node does, such as `begin T1 ann=70 bob=130; get ann, get bob`. Semicolons separate
 * phases. The node sends all requests of a phase at once, and starts the next phase when it has their responses.
 *
 * | action | what the node does |
 * | --- | --- |
 * | `begin T1 ann=1 bob=1` | asks the coordinator to run the transaction, and waits for the decision |
 * | `abandon T1 ann=1 bob=1` | sends the same request once, and doesn't wait |
 * | `inquire T1` | asks the coordinator for the decision |
 * | `get ann` | reads the key; a node reads each key at most once |
 * | `pause`, `pause 500` | waits |
 * | `prepare T1 ann=1` | as the coordinator, asks for a vote |
 * | `decide T1` | as the coordinator, commits if the first vote was Yes, and otherwise aborts |
 * | `abort T1` | as the coordinator, aborts whatever the vote was, as if another group had voted No |
 */
import type { Group, Tx, Write } from "./messages.ts";

/** One action of a script. */
export type Action =
  | { readonly kind: "begin" | "abandon" | "prepare"; readonly tx: Tx; readonly writes: readonly Write[] }
  | { readonly kind: "inquire" | "decide" | "abort"; readonly tx: Tx }
  | { readonly kind: "get"; readonly key: string }
  | { readonly kind: "pause"; readonly ms: number };

/** The group that stores a key is named after the key's first letter: A has ann and amy, and B has bob. */
export function groupOfKey(key: string): Group {
  return key.charAt(0).toUpperCase();
}

/** Splits a script into its phases. */
export function parseScript(script: string): Action[][] {
  return script.split(";").map((phase) => phase.split(",").map(parseAction));
}

function parseAction(text: string): Action {
  const [kind, name = "", ...writes] = text.trim().split(" ");
  if (kind === "begin" || kind === "abandon" || kind === "prepare")
    return { kind, tx: name, writes: writes.map(parseWrite) };
  if (kind === "inquire" || kind === "decide" || kind === "abort") return { kind, tx: name };
  if (kind === "get") return { kind, key: name };
  if (kind === "pause") return { kind, ms: Number(name || 100) };

  throw new Error(`a script has the unknown action "${text.trim()}"; given/script.ts lists the actions`);
}

function parseWrite(text: string): Write {
  const [key = "", value] = text.split("=");
  return { key, value: Number(value) };
}
