/** Checks the quorum rule on the sides that can occur. [Skeen82] */
import { type ExamineOptions, playScript } from "@workbook/grading";
import { states } from "#given/cluster.ts";
import type { State } from "#given/messages.ts";
import type { Quorums } from "#given/quorums.ts";
import type { Verdict } from "#given/verdict.ts";

const kinds: readonly State[] = ["uncertain", "preCommitted", "preAborted", "committed", "aborted"];

/** Up to this number of participants, every side is checked. */
const few = 5;

/** The most states in one question, so that slow code can answer it in one step. */
const maxStatesPerQuestion = 400;

/** Asks about the sides of this many participants, each in several orders, and checks the answers. */
export function classifyOf(participants: number, quorums: Quorums): ExamineOptions {
  const sorted = listSides(participants, quorums);
  const sides = [...sorted, ...sorted.map((side) => side.toReversed()), ...sorted.map(interleave)];
  const size = Math.ceil(maxStatesPerQuestion / participants);
  const parts = Array.from({ length: Math.ceil(sides.length / size) }, (_, nth) =>
    sides.slice(nth * size, (nth + 1) * size),
  );
  return {
    about: `${participants > few ? "some" : "all"} sides of ${participants} participants, Vc=${quorums.commit}, Va=${quorums.abort}`,
    questions: async () => parts.map((part) => ({ type: "classify", sides: part, quorums }) as never),
    judge: async (answers) => {
      const given = answers.flat();
      const wrong = sides.findIndex((side, index) => !allowed(side, quorums).includes(given[index] as Verdict));
      if (wrong < 0) return undefined;
      const side = sides[wrong]!;
      const { flaw } = await playScript(states({ states: [...side] }), "multiset", []);
      const right = allowed(side, quorums).join(" or ");
      return flaw(
        "the quorum rule",
        `${participants} participants, Vc=${quorums.commit}, Va=${quorums.abort}: classify returns ${String(given[wrong] ?? "nothing")} for the states shown here, but the correct result is ${right}`,
      );
    },
  };
}

/** The correct answers for a side. If both attempts are possible, either is right. */
function allowed(side: readonly State[], quorums: Quorums): Verdict[] {
  const has = (state: State) => side.filter((one) => one === state).length;
  if (has("committed") > 0 || has("preCommitted") >= quorums.commit) return ["commit"];
  if (has("aborted") > 0 || has("preAborted") >= quorums.abort) return ["abort"];
  const tries: Verdict[] = [];
  if (has("preCommitted") > 0 && side.length - has("preAborted") >= quorums.commit) tries.push("tryCommit");
  if (side.length - has("preCommitted") >= quorums.abort) tries.push("tryAbort");
  return tries.length > 0 ? tries : ["wait"];
}

/**
 * Sides of at least one participant, except sides that occur in no run. Of many participants, only numbers near a
 * quorum are tried.
 */
function listSides(participants: number, quorums: Quorums): State[][] {
  const { commit, abort } = quorums;
  const near = [0, 1, commit - 2, commit - 1, commit, abort - 1, abort];
  const all = Array.from({ length: participants + 1 }, (_, index) => participants - index);
  const countsOf = (state: State) => {
    if (participants <= few) return all;
    return state === "committed" || state === "aborted" ? [1, 0] : all.filter((count) => near.includes(count));
  };
  let sides: State[][] = [[]];
  for (const state of kinds) {
    const longer = sides.flatMap((side) =>
      countsOf(state).map((count) => [...side, ...Array<State>(count).fill(state)]),
    );
    sides = longer.filter((side) => side.length <= participants);
  }
  return sides
    .filter((side) => side.length > 0 && occurs(side, participants, quorums))
    .sort((a, b) => a.length - b.length);
}

/** The same states in an order in which equal ones aren't adjacent. */
function interleave(side: readonly State[]): State[] {
  return [...side.filter((_, index) => index % 2 === 1), ...side.filter((_, index) => index % 2 === 0)];
}

/**
 * True if a run can lead to this side: not both outcomes are decided, and the quorum of a decision can have been
 * complete.
 */
function occurs(side: readonly State[], participants: number, { commit, abort }: Quorums): boolean {
  const has = (state: State) => side.filter((one) => one === state).length;
  const committed = has("committed") > 0 || has("preCommitted") >= commit;
  const aborted = has("aborted") > 0 || has("preAborted") >= abort;
  if (committed && aborted) return false;
  if (committed) return has("preAborted") <= participants - commit;
  return !aborted || has("preCommitted") <= participants - abort;
}
