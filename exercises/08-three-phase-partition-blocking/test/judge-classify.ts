/**
 * Tests `classify`, the quorum rule. Its input is a side: the states of the participants that can reach each other
 * during a partition. [Skeen82]
 */
import { type ExamineOptions, playScript } from "@workbook/grading";
import { states } from "#given/cluster.ts";
import type { State } from "#given/messages.ts";
import type { Quorums } from "#given/quorums.ts";
import type { Verdict } from "#given/verdict.ts";

const allStates: readonly State[] = ["uncertain", "preCommitted", "preAborted", "committed", "aborted"];

/** Up to this number of participants, every side is checked. */
const maxExhaustiveSize = 5;

/** The most states in one question, so that slow code can answer it in one step. */
const maxStatesPerQuestion = 400;

/** Asks about the sides of this many participants, each in several orders, and checks the answers. */
export function classifyOf(participants: number, quorums: Quorums): ExamineOptions {
  const sorted = listSides(participants, quorums);
  const sides = [...sorted, ...sorted.map((side) => side.toReversed()), ...sorted.map(interleave)];
  const batchSize = Math.ceil(maxStatesPerQuestion / participants);
  const batches = Array.from({ length: Math.ceil(sides.length / batchSize) }, (_, index) =>
    sides.slice(index * batchSize, (index + 1) * batchSize),
  );

  return {
    about: `${participants > maxExhaustiveSize ? "some" : "all"} sides of ${participants} participants, Vc=${quorums.commit}, Va=${quorums.abort}`,
    questions: async () => batches.map((batch) => ({ type: "classify", sides: batch, quorums }) as never),
    judge: async (answers) => {
      const verdicts = answers.flat();
      const wrongIndex = sides.findIndex(
        (side, index) => !listCorrectVerdicts(side, quorums).includes(verdicts[index] as Verdict),
      );
      if (wrongIndex < 0) return undefined;

      const side = sides[wrongIndex]!;
      const { flaw } = await playScript(states({ states: [...side] }), "multiset", []);
      const expected = listCorrectVerdicts(side, quorums).join(" or ");
      return flaw(
        "the quorum rule",
        `${participants} participants, Vc=${quorums.commit}, Va=${quorums.abort}: classify returns ${String(verdicts[wrongIndex] ?? "nothing")} for the states shown here, but the correct result is ${expected}`,
      );
    },
  };
}

/** The correct answers for a side. If both `tryCommit` and `tryAbort` could succeed, either is right. */
function listCorrectVerdicts(side: readonly State[], quorums: Quorums): Verdict[] {
  const count = (state: State) => side.filter((member) => member === state).length;
  if (count("committed") > 0 || count("preCommitted") >= quorums.commit) return ["commit"];
  if (count("aborted") > 0 || count("preAborted") >= quorums.abort) return ["abort"];

  const attempts: Verdict[] = [];
  if (count("preCommitted") > 0 && side.length - count("preAborted") >= quorums.commit) attempts.push("tryCommit");
  if (side.length - count("preCommitted") >= quorums.abort) attempts.push("tryAbort");
  return attempts.length > 0 ? attempts : ["wait"];
}

/**
 * Sides of at least one participant, except sides that occur in no run. With many participants, only counts near a
 * quorum are tried.
 */
function listSides(participants: number, quorums: Quorums): State[][] {
  const { commit, abort } = quorums;
  const boundaryCounts = [0, 1, commit - 2, commit - 1, commit, abort - 1, abort];
  const allCounts = Array.from({ length: participants + 1 }, (_, index) => participants - index);
  const countsOf = (state: State) => {
    if (participants <= maxExhaustiveSize) return allCounts;
    return state === "committed" || state === "aborted"
      ? [1, 0]
      : allCounts.filter((count) => boundaryCounts.includes(count));
  };

  let sides: State[][] = [[]];
  for (const state of allStates) {
    const longer = sides.flatMap((side) =>
      countsOf(state).map((count) => [...side, ...Array<State>(count).fill(state)]),
    );
    sides = longer.filter((side) => side.length <= participants);
  }

  return sides
    .filter((side) => side.length > 0 && isReachable(side, participants, quorums))
    .sort((left, right) => left.length - right.length);
}

/** The same states in an order in which equal ones aren't adjacent. */
function interleave(side: readonly State[]): State[] {
  return [...side.filter((_, index) => index % 2 === 1), ...side.filter((_, index) => index % 2 === 0)];
}

/**
 * True if a correct protocol can produce this side. It can't have settled on both outcomes. And if it has settled on
 * one, the participants that are ready for the opposite outcome must leave enough others for a quorum.
 */
function isReachable(side: readonly State[], participants: number, { commit, abort }: Quorums): boolean {
  const count = (state: State) => side.filter((member) => member === state).length;
  const committed = count("committed") > 0 || count("preCommitted") >= commit;
  const aborted = count("aborted") > 0 || count("preAborted") >= abort;

  if (committed && aborted) return false;
  if (committed) return count("preAborted") <= participants - commit;
  return !aborted || count("preCommitted") <= participants - abort;
}
