/** The cluster that asks your functions, and the protocols that it asks about. */
import { defineCluster } from "@workbook/harness";
import { Examinee } from "./examinee.ts";

export {
  cooperativeTwoPhaseCommit,
  decentralisedTwoPhaseCommit,
  fickleThreePhaseCommit,
  hastyThreePhaseCommit,
  preAbortTwoPhaseCommit,
  threePhaseCommit,
  twoPhaseCommit,
} from "@workbook/protocols";
export * from "./small-protocols.ts";

/** A node that answers questions with your functions. */
export const analysis = defineCluster("analysis", (_: Record<string, never>) => ({
  nodes: { you: (ctx) => new Examinee(ctx) },
  inFlightCap: 1,
  // A graph has some hundreds of states. A function that compares all pairs of them must not be taken for an endless
  // loop.
  stepLimit: 100_000_000,
}));

/** A single node that shows a text, for the picture of a graph that no cluster has made. */
export const sheet = defineCluster("sheet", ({ text }: { text: string }) => ({
  nodes: { sheet: (ctx) => ({ onStart: () => ctx.emit(text), onMessage: () => {} }) },
  inFlightCap: 1,
}));
