/**
 * Tests `blockingPoints`. A crash position is the number of effects (sends, log writes and decisions) that the
 * coordinator has performed when it crashes. The learner's function finds the blocking positions in a state graph. To
 * check them independently, the model checker runs one search for each position.
 */

import { type OwnSearches, type Played, playScript } from "@workbook/grading";
import type { FunctionTest } from "@workbook/grading/internal/function-tests";
import { always, type Cluster, none, type Plain, sometimes, type Violation } from "@workbook/harness";
import { allYes, type CrashPosition, crashPosition, positionIn } from "@workbook/properties";
import type { Protocol } from "@workbook/protocols";
import type { BlockingPoints } from "#given/questions.ts";
import { testedBlockingPoints } from "./graph-functions.ts";

const position = crashPosition("coordinator");
const oneCoordinatorCrash = { network: "multiset", faults: { ...none, crashes: { coordinator: 1 } } } as const;
const property = "blocking points";

/** Asks where a crash of the coordinator blocks, and checks the answer. */
export function blockingPointsOf(protocol: Protocol, participants: number): FunctionTest<BlockingPoints> {
  const cluster = protocol({ votes: allYes(participants) });
  const positions = Array.from({ length: 2 * participants + 4 }, (_, effects) => effects);

  return {
    about: `blocking points of ${protocol.clusterName} for ${participants} participants`,
    tested: testedBlockingPoints,
    questions: async (checker) => [{ type: "blockingPoints", graph: await buildCrashGraph(cluster, checker) }],
    judge: async ([answer], checker) => {
      const points = Array.isArray(answer) ? answer : [];
      const invalidPoint = points.find((point) => !positions.includes(point as number));
      if (invalidPoint !== undefined) return reportInvalidPoint(cluster, invalidPoint as Plain);

      for (const effects of positions) {
        const flaw = await comparePosition(cluster, effects, points.includes(effects), checker);
        if (flaw) return flaw;
      }
      return undefined;
    },
  };
}

async function buildCrashGraph(cluster: Cluster, checker: OwnSearches) {
  const { graph } = await checker.survey([cluster], {
    ...oneCoordinatorCrash,
    watch: position,
    judge: () => undefined,
  });
  if (!graph) throw new Error(`the search of ${cluster.name} didn't finish`);
  return graph;
}

/** Compares the learner's answer for one position with the checker's. If they differ, returns a run that shows why. */
async function comparePosition(
  cluster: Cluster,
  effects: number,
  isClaimed: boolean,
  checker: OwnSearches,
): Promise<Violation | undefined> {
  const isThisCrash = (at: CrashPosition) => at.crashed && at.effects === effects;
  const mayBlock = sometimes("a crash elsewhere", position, (at) => !isThisCrash(at));
  const { violation } = await checker.explore(cluster, { ...oneCoordinatorCrash, nonBlocking: "all", mayBlock });
  const blocks = violation !== undefined;
  if (blocks === isClaimed) return undefined;

  if (violation)
    return withMessage(
      violation,
      `a coordinator crash after effect ${effects} can block a node, but ${effects} is missing from your blocking points`,
    );

  const refutation = await checker.explore(cluster, {
    ...oneCoordinatorCrash,
    always: [someoneStaysUndecided(isThisCrash)],
  });
  const sentence = `a coordinator crash after effect ${effects} blocks no node, but you return ${effects} as a blocking point`;
  // A coordinator that crashes before its first effect has never started, so there is no run with that crash.
  return refutation.violation
    ? withMessage(refutation.violation, sentence)
    : (await playWithoutCrash(cluster)).flaw(property, sentence);
}

/**
 * An invariant that we want to see violated: its counterexample is a run in which the coordinator crashes at this
 * position and all participants still decide.
 */
function someoneStaysUndecided(isThisCrash: (at: CrashPosition) => boolean) {
  type State = CrashPosition & { readonly undecided: number };
  return always<State>(
    "blocked",
    {
      name: "crash, and later decisions",
      watches: [...position.watches],
      initial: (nodes) => ({ ...position.initial(nodes), undecided: nodes.length - 1 }),
      observe: ({ undecided, ...at }, event) => {
        const decides = event.kind === "decide" && event.node !== "coordinator";
        return { ...position.observe(at, event), undecided: decides ? undecided - 1 : undecided };
      },
    },
    (state) =>
      isThisCrash(state) &&
      state.undecided === 0 && { code: "not-blocked", sentence: "all participants decide", subjects: [] },
  );
}

function playWithoutCrash(cluster: Cluster): Promise<Played> {
  return playScript(cluster, "multiset", [{ do: "settle" }]);
}

async function reportInvalidPoint(cluster: Cluster, invalidPoint: Plain): Promise<Violation> {
  const { flaw, observed } = await playWithoutCrash(cluster);
  const { effects } = positionIn(observed, "coordinator");
  const range = `the coordinator has ${effects} effects, and can crash after 1 to ${effects} of them`;
  return flaw(property, `${JSON.stringify(invalidPoint)} is not a crash position: ${range}`);
}

/** The same run, with a message that says what it means here. */
function withMessage(violation: Violation, sentence: string): Violation {
  const { trace } = violation;
  const { step, waits } = trace.violation!;
  return {
    ...violation,
    property,
    sentence,
    trace: {
      ...trace,
      violation: { property, sentence, code: "flaw", subjects: [], step, ...(waits ? { waits } : {}) },
    },
  };
}
