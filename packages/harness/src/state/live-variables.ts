/**
 * Reads the local variables of suspended async functions from a node's printed state (see `state-identity.ts`), where
 * such a function looks like `{ <at>: "a.ts:12 340", "attempt =": 3 }`.
 */
import { listMembers, listSubtrees, nameOfField, readPrimitive, type StateTree } from "./state-tree.ts";

interface LiveVariable {
  readonly name: string;
  readonly value: StateTree;
  /** The file and the line of the `await` at which its function is suspended. */
  readonly place: string;
}

export const variableSuffix = " =";

export function listLiveVariables(state: StateTree): LiveVariable[] {
  return listSubtrees(state).flatMap(({ value: frame }) => {
    const awaitId = readPrimitive(frame, "<at>");
    if (typeof awaitId !== "string") return [];

    const place = awaitId.slice(0, awaitId.lastIndexOf(" "));
    return listMembers(frame)
      .filter((field) => nameOfField(field).endsWith(variableSuffix))
      .map((field) => ({ name: nameOfField(field).slice(0, -variableSuffix.length), value: field.value, place }));
  });
}
