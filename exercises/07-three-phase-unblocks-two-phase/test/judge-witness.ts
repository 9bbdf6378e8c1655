/**
 * Tests `witness`, which scripts a run that is supposed to block two-phase commit. We play the script, and then look
 * for a way to continue the run in which a participant still decides. If there is one, the script is wrong.
 */

import { type OwnSearches, type Played, playScript } from "@workbook/grading";
import type { FunctionTest, TestedFunction } from "@workbook/grading/internal/function-tests";
import { isSame, type NodeId, none, type Plain, sometimes, type Violation } from "@workbook/harness";
import { allYes, continuationsOf, crashPosition, positionIn } from "@workbook/properties";
import { cooperativeTwoPhaseCommit, threePhaseCommit } from "@workbook/protocols";
import { inThreePhaseCommit } from "#given/positions.ts";
import type { Witness } from "#given/questions.ts";

const network = "multiset";
/** With more participants, too many continuations can follow to search all of them. */
const maxSearchedParticipants = 3;

/** Asks for a witness, and checks it. */
export function witnessOf(participants: number): FunctionTest<Witness> {
  const names = allYes(participants).map((_, index): NodeId => `p${index + 1}`);
  return {
    about: `a witness for ${participants} participants`,
    tested: describeWitness(participants),
    questions: async () => [{ type: "witness", participants: names }],
    judge: async ([script], checker) => {
      const played = await playScript(cooperativeTwoPhaseCommit({ votes: allYes(participants) }), network, script);
      const flaw = checkScript(played, names);
      if (flaw) return flaw;

      if (participants > maxSearchedParticipants) return tryTimeouts(played, names, script as readonly unknown[]);
      return (
        (await searchContinuations(played, participants, checker)) ??
        assertThreePhaseCommitDecides(played, participants, checker)
      );
    },
  };
}

function describeWitness(participantCount: number): TestedFunction<Witness> {
  const { name, params } = cooperativeTwoPhaseCommit({ votes: allYes(participantCount) });
  const scriptProperties = ["a schedule", "one fault", "blocked"];

  return {
    name: "witness",
    listArguments: ({ participants }) => [{ participants }],
    listExpected: () => "a script with one coordinator crash, after which no participant can decide",
    isScriptRun: ({ cluster, violation }) =>
      isSame(cluster as Plain, { name, params }) && scriptProperties.includes(violation?.property ?? ""),
  };
}

/** Finds what is wrong with the script itself, before any continuation. */
function checkScript(played: Played, names: readonly NodeId[]): Violation | undefined {
  const { stuck, flaw, run, faults, observed } = played;
  if (stuck !== undefined) return flaw("a schedule", stuck);

  const crashed = faults.crashes as Record<NodeId, number>;
  if (Object.keys(crashed).join() !== "coordinator" || crashed.coordinator !== 1)
    return flaw("one fault", "the coordinator must crash exactly once, and no other node may crash");

  const isWaiting = (id: NodeId) => run.stateOf(id).status === "up" && !hasDecided(observed, id);
  if (!names.some(isWaiting))
    return flaw("blocked", "no participant is blocked: every participant that is up has decided when the script ends");
  return undefined;
}

function hasDecided(observed: Played["observed"], id: NodeId): boolean {
  return observed.some((event) => event.kind === "decide" && event.node === id);
}

/** Searches all continuations for a participant that still decides. */
async function searchContinuations(
  { flaw, faults, observed }: Played,
  participants: number,
  checker: OwnSearches,
): Promise<Violation | undefined> {
  const { nobodyDecides, seen } = continuationsOf(observed);
  const cluster = cooperativeTwoPhaseCommit({ votes: allYes(participants) });
  const search = await checker.explore(cluster, { network, faults, always: [nobodyDecides], sometimes: [seen] });
  if (search.violation) return search.violation;
  if (search.unreached.length > 0) throw new Error("a script was carried out that no adversary can choose");

  const hasRestart = Object.keys(faults.restarts).length > 0;
  return hasRestart ? flaw("one fault", "a witness must not restart a node: remove the restart") : undefined;
}

/** Lets the timer of each waiting participant fire, and finds the shortest run in which one still decides. */
async function tryTimeouts(
  { observed }: Played,
  names: readonly NodeId[],
  script: readonly unknown[],
): Promise<Violation | undefined> {
  const cluster = cooperativeTwoPhaseCommit({ votes: allYes(names.length) });
  const violations: Violation[] = [];
  for (const node of names.filter((id) => !hasDecided(observed, id))) {
    const continuation = [...script, { do: "settle" }, { do: "timeout", node }, { do: "settle" }];
    const { observed: all, flaw } = await playScript(cluster, network, continuation);
    const decision = all.slice(observed.length).find((event) => event.kind === "decide");
    if (!decision) continue;

    const sentence = `${decision.node} is not blocked: in this run, ${decision.node} still decides ${decision.decision}`;
    violations.push(flaw("blocked", sentence));
  }

  return violations.sort((left, right) => left.steps - right.steps)[0];
}

/**
 * Checks that three-phase commit blocks no node after the corresponding crash. A failure would be a bug in the provided
 * protocol, not in the learner's script, so it throws.
 */
async function assertThreePhaseCommitDecides(
  { observed }: Played,
  participants: number,
  checker: OwnSearches,
): Promise<undefined> {
  const position = crashPosition("coordinator");
  const { effects } = positionIn(observed, "coordinator");
  const corresponding = inThreePhaseCommit(effects, participants);
  const reached = sometimes("the corresponding crash", position, (at) => at.crashed && at.effects === corresponding);

  const search = await checker.explore(threePhaseCommit({ votes: allYes(participants) }), {
    network,
    faults: { ...none, crashes: { coordinator: 1 } },
    sometimes: [reached],
    nonBlocking: "all",
  });
  if (search.outcome !== "exhausted" || search.unreached.length > 0)
    throw new Error("three-phase commit blocks, or never comes to the corresponding effect");
}
