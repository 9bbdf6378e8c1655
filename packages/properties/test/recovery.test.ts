import { eventually, lookalike, type Observed, sometimes } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import {
  allYes,
  assignments,
  assignmentsUpTo,
  commitPoint,
  constantVote,
  drawVoters,
  endsItsDuty,
  everybodyLearnsIfOneCanAnswer,
  forcedWritesAtMost,
  logHoldsAtMost,
  mixtures,
  nobodyCanAnswer,
  noDecisionInDoubt,
  promisesAreStable,
  staysForgotten,
} from "../src/index.ts";
import { decide, deliver, reaches, send, violationOf } from "./support.ts";

const nodes = ["coordinator", "p1", "p2"];
const vote = (node: string, what: string) => send(node, "coordinator", { type: "vote", vote: what });
const heard = (from: string) => deliver("coordinator", from, { type: "vote", vote: "yes" });
const tell = (to: string, decision: string) => send("coordinator", to, { type: "decision", decision });
const ack = (node: string) => send(node, "coordinator", { type: "ack" });
const stable = (node: string, record = "r"): Observed => ({ kind: "stable", node, record });
const force = (node: string): Observed => ({ kind: "force", node });
const up = (...ids: string[]) => ids.map((node): Observed => ({ kind: "start", node }));
const crash = (node: string): Observed => ({ kind: "crash", node });
const restart = (node: string): Observed => ({ kind: "restart", node });

describe("votes", () => {
  it("are enumerated in every combination, or once for each kind", () => {
    expect(assignments(2)).toEqual([
      ["yes", "yes"],
      ["yes", "no"],
      ["no", "yes"],
      ["no", "no"],
    ]);
    expect(assignmentsUpTo(3)).toHaveLength(2 + 4 + 8);
    expect(mixtures(2)).toEqual([
      ["yes", "yes"],
      ["yes", "no"],
      ["no", "no"],
    ]);
    expect(allYes(2)).toEqual(["yes", "yes"]);
  });

  const rng = {
    size: (max: number) => max,
    below: () => 1,
    oneOf: <T>(items: readonly T[]) => items[0]!,
    inTurn: <T>(items: readonly T[]) => items.at(-1)!,
  };

  it("are chosen at random for a small cluster, and in turn for a large one, which gets confusable names", () => {
    const large = drawVoters({ ...rng, isLargeCluster: true }, 3, 3);

    expect(drawVoters(rng, 3, 3)).toEqual({ votes: allYes(3), names: ["p1", "p2", "p3"] });
    expect(large.votes).toEqual(["no", "yes", "yes"]);
    expect(large.names.toSorted()).toEqual([0, 1, 2].map((index) => lookalike("p", index)).sort());
  });

  it.each([
    ["none", ["yes", "yes", "yes"]],
    ["one", ["yes", "no", "yes"]],
    ["many", ["no", "no", "yes"]],
  ] as const)("include the requested No votes: %s", (noes, votes) => {
    expect(drawVoters({ ...rng, oneOf: rng.inTurn }, 3, 3, noes).votes).toEqual(votes);
  });

  it("must not change, even across crashes", () => {
    expect(violationOf(constantVote, nodes, [vote("p1", "yes"), vote("p2", "no"), vote("p1", "yes")])).toBeUndefined();
    expect(violationOf(constantVote, nodes, [vote("p1", "no"), restart("p1"), vote("p1", "yes")])).toMatch(
      /^p1 voted both Yes and No/,
    );
    const second = [vote("p1", "yes"), vote("p2", "yes"), vote("p2", "no")];
    expect(violationOf(constantVote, nodes, second)).toMatch(/^p2 voted both Yes and No/);
  });

  it("may change from Yes to No once the participant has learned of the abort", () => {
    const told = deliver("p1", "coordinator", { type: "decision", decision: "abort" });
    expect(violationOf(constantVote, nodes, [vote("p1", "yes"), told, vote("p1", "no")])).toBeUndefined();
    expect(violationOf(constantVote, nodes, [vote("p1", "no"), told, vote("p1", "yes")])).toMatch(
      /^p1 voted both Yes and No/,
    );
    expect(violationOf(constantVote, nodes, [vote("p2", "yes"), told, vote("p2", "no")])).toMatch(
      /^p2 voted both Yes and No/,
    );
  });
});

describe("the commit point", () => {
  const rule = commitPoint("coordinator", ["p1", "p2"]);

  it("lies between the last Yes and the first commit message", () => {
    expect(
      violationOf(rule, nodes, [heard("p1"), heard("p2"), stable("coordinator"), tell("p1", "commit")]),
    ).toBeUndefined();
    expect(violationOf(rule, nodes, [heard("p1"), heard("p2"), tell("p2", "commit")])).toMatch(
      /^coordinator told p2 to commit before/,
    );
  });

  it("can't be an earlier record, a participant's record, or an emptied log", () => {
    const votes = [heard("p1"), heard("p1"), stable("coordinator"), heard("p2"), stable("p1")];
    expect(violationOf(rule, nodes, [...votes, tell("p1", "commit")])).toMatch(/^coordinator told p1 to commit before/);
    const emptied: Observed = { kind: "compact", node: "coordinator", records: [] };
    expect(violationOf(rule, nodes, [...votes, emptied, tell("p1", "commit")])).toMatch(
      /^coordinator told p1 to commit before/,
    );
  });

  it("doesn't apply to the presumed commit that a late inquiry gets after an abort", () => {
    const aborted = [heard("p1"), tell("p1", "abort"), deliver("coordinator", "p1", { type: "inquiry" })];
    expect(violationOf(rule, nodes, [...aborted, tell("p1", "commit")])).toBeUndefined();
  });

  it("doesn't take another message for a Yes", () => {
    const early = [heard("p1"), deliver("coordinator", "p2", { type: "inquiry" }), stable("coordinator")];
    expect(violationOf(rule, nodes, [...early, heard("p2"), tell("p1", "commit")])).toMatch(/^coordinator told p1/);
  });

  it("isn't required for an abort", () => {
    expect(violationOf(rule, nodes, [heard("p1"), tell("p1", "abort")])).toBeUndefined();
  });
});

describe("a Yes vote", () => {
  it("must be on stable storage before it's sent", () => {
    expect(violationOf(promisesAreStable, nodes, [stable("p1"), vote("p1", "yes"), vote("p2", "no")])).toBeUndefined();
    expect(violationOf(promisesAreStable, nodes, [stable("p1"), vote("p2", "yes")])).toMatch(
      /^p2 voted Yes before forcing/,
    );
  });

  it("doesn't put a participant back in doubt once it knows the outcome, even after a crash", () => {
    const told = [vote("p1", "yes"), deliver("p1", "coordinator", { type: "decision", decision: "commit" })];
    const later = [decide("p1", "commit"), vote("p1", "yes"), restart("p1"), decide("p1", "commit")];
    expect(violationOf(noDecisionInDoubt, nodes, [...told, ...later])).toBeUndefined();
  });
});

describe("forced writes", () => {
  const rule = forcedWritesAtMost("coordinator", { coordinator: 1, participant: 2 });

  it("are counted from the first vote that the coordinator receives", () => {
    const begun = [force("coordinator"), heard("p1"), force("coordinator")];
    expect(violationOf(rule, nodes, begun)).toBeUndefined();
    expect(violationOf(rule, nodes, [...begun, force("coordinator")])).toMatch(/^coordinator forced its log 2 times/);
  });

  it("are still counted after a participant's vote", () => {
    const events = [force("p1"), vote("p1", "yes"), force("p1"), force("p1")];
    expect(violationOf(rule, nodes, events)).toMatch(/^p1 forced its log 3 times/);
  });

  it("are counted until the acks", () => {
    const participant = [force("p1"), force("p1"), ack("p1"), force("p1")];
    expect(violationOf(rule, nodes, participant)).toBeUndefined();
    const coordinator = [heard("p1"), force("coordinator"), ack("p1"), ack("p2"), force("coordinator")];
    expect(violationOf(rule, nodes, coordinator)).toBeUndefined();
    expect(violationOf(rule, nodes, [force("p2"), force("p2"), force("p2")])).toMatch(/^p2 forced its log 3 times/);
  });
});

describe("a coordinator that has logged its end record", () => {
  const rule = staysForgotten("coordinator");
  const goal = endsItsDuty(sometimes, "coordinator");
  const end = { type: "end" };
  const ended: Observed[] = [{ kind: "stable", node: "coordinator", record: end }];
  const inquiry = deliver("coordinator", "p1", { type: "inquiry" });

  it("replies to inquiries, and sends nothing else", () => {
    expect(violationOf(rule, nodes, [...ended, inquiry, tell("p1", "abort")])).toBeUndefined();
    const unasked = [...ended, inquiry, heard("p2"), tell("p2", "abort")];
    expect(violationOf(rule, nodes, unasked)).toMatch(/^coordinator sends a decision to p2, which has not asked/);
  });

  describe("and holds back its replies", () => {
    const flush: Observed = { kind: "timer", node: "coordinator", name: "flush" };
    const reply = [flush, tell("p1", "abort")];

    it("may send one for each inquiry", () => {
      expect(violationOf(rule, nodes, [...ended, inquiry, ...reply])).toBeUndefined();
      expect(violationOf(rule, nodes, [...ended, inquiry, inquiry, ...reply, ...reply])).toBeUndefined();
      expect(violationOf(rule, nodes, [...ended, inquiry, ...reply, ...reply])).toMatch(/which has not asked/);
      expect(violationOf(rule, nodes, [...ended, inquiry, flush, tell("p2", "abort")])).toMatch(/to p2, which has not/);
    });

    it.each<Observed>([flush, { kind: "wake", node: "coordinator" }])(
      "may still reply after a retransmission on a $kind, but not after an immediate reply",
      (timeout) => {
        const asked = [decide("coordinator", "abort"), inquiry];
        const rest = [tell("p1", "abort"), ...ended, ...reply];
        expect(violationOf(rule, nodes, [...asked, timeout, ...rest])).toBeUndefined();
        expect(violationOf(rule, nodes, [...asked, ...rest])).toMatch(/which has not asked/);
      },
    );

    it("may reply to an inquiry from between its decision and that record", () => {
      const decided = decide("coordinator", "abort");
      expect(violationOf(rule, nodes, [decided, inquiry, ...ended, ...reply])).toBeUndefined();
      expect(violationOf(rule, nodes, [inquiry, decided, ...ended, ...reply])).toMatch(/which has not asked/);
    });
  });

  it("doesn't announce the decision after a restart, even if it was asked before", () => {
    const back = [...ended, inquiry, crash("coordinator"), restart("coordinator")];
    expect(violationOf(rule, nodes, [...back, tell("p1", "commit")])).toMatch(/which has not asked/);
  });

  it("isn't finished by any other record", () => {
    const written: Observed = { kind: "write", node: "coordinator", record: { type: "commit" } };
    expect(reaches(goal, nodes, [written, stable("coordinator")])).toBe(false);
  });

  it("makes no further decision", () => {
    const again = [...ended, crash("coordinator"), restart("coordinator"), decide("coordinator", "abort")];
    expect(violationOf(rule, nodes, again)).toMatch(/^coordinator decides/);
  });

  it("isn't finished if a crash has lost the record", () => {
    const written: Observed = { kind: "write", node: "coordinator", record: end };
    expect(reaches(goal, nodes, [written])).toBe(true);
    expect(violationOf(rule, nodes, [written, tell("p1", "commit")])).toMatch(
      /^coordinator sends a decision to p1, which has not asked/,
    );
    const lost = [written, crash("coordinator"), restart("coordinator")];
    expect(reaches(goal, nodes, lost)).toBe(false);
    expect(violationOf(rule, nodes, [...lost, tell("p1", "commit")])).toBeUndefined();
  });

  it("is finished even if a compaction leaves only that record", () => {
    expect(reaches(goal, nodes, [{ kind: "compact", node: "coordinator", records: [end] }])).toBe(true);
    expect(reaches(goal, nodes, [{ kind: "compact", node: "coordinator", records: [] }])).toBe(false);
  });
});

describe("the nodes that are up", () => {
  const votes = [...up("coordinator", "p1", "p2"), vote("p1", "yes"), vote("p2", "yes")];
  const stuck = nobodyCanAnswer(sometimes, ["p1", "p2"]);
  const settled = everybodyLearnsIfOneCanAnswer(eventually, ["p1", "p2"]);

  it("are in doubt if all have voted Yes and the coordinator is down", () => {
    expect(reaches(stuck, nodes, votes)).toBe(false);
    expect(reaches(stuck, nodes, [...votes, crash("coordinator")])).toBe(true);
    expect(reaches(stuck, nodes, [...votes, crash("coordinator"), restart("coordinator")])).toBe(false);
  });

  it("are in doubt if one restarts with a log that may hold a Yes vote", () => {
    const [, , , first] = votes;
    const second = [...up("coordinator", "p1", "p2"), first!, crash("coordinator")];
    const back = [crash("p2"), restart("p2")];
    expect(reaches(stuck, nodes, [...second, stable("p2")])).toBe(false);
    expect(reaches(stuck, nodes, [...second, ...back])).toBe(false);
    expect(reaches(stuck, nodes, [...second, stable("p2"), ...back])).toBe(true);
    expect(reaches(stuck, nodes, [...second, stable("coordinator"), ...back, restart("coordinator")])).toBe(false);
  });

  it("aren't all in doubt if one knows the decision, even if it votes again", () => {
    const known = [...votes, crash("coordinator"), decide("p1", "commit"), vote("p1", "yes")];
    expect(reaches(stuck, nodes, known)).toBe(false);
    expect(reaches(settled, nodes, known)).toBe(false);
    expect(reaches(stuck, nodes, [...known, crash("p1")])).toBe(true);
    expect(reaches(settled, nodes, [...known, decide("p2", "commit")])).toBe(true);
  });
});

describe("if only participants that voted Yes are up", () => {
  const nodes = ["coordinator", "p1", "p2"];
  const votes = (node: string) => send(node, "coordinator", { type: "vote", vote: "yes" });
  const told = deliver("p1", "p2", { type: "decision", decision: "commit" });
  const stable: Observed = { kind: "stable", node: "p1", record: "decided" };
  const crash = (node: string): Observed => ({ kind: "crash", node });
  const restart = (node: string): Observed => ({ kind: "restart", node });

  const start = nodes.map((node): Observed => ({ kind: "start", node }));
  const waiting = [...start, votes("p1"), votes("p2"), crash("coordinator")];
  const stuck = nobodyCanAnswer(sometimes, ["p1", "p2"]);
  const settled = everybodyLearnsIfOneCanAnswer(eventually, ["p1", "p2"]);

  it("no node can answer as long as none has decided", () => {
    expect(reaches(stuck, nodes, waiting)).toBe(true);
    expect(reaches(settled, nodes, waiting)).toBe(true);
    expect(reaches(stuck, nodes, [...waiting, restart("coordinator")])).toBe(false);
  });

  it("a node that has decided can answer the others", () => {
    const known = [...waiting, told, decide("p1", "commit")];
    expect(reaches(stuck, nodes, known)).toBe(false);
    expect(reaches(settled, nodes, known)).toBe(false);
    expect(reaches(settled, nodes, [...known, decide("p2", "commit")])).toBe(true);
  });

  it("a crash leaves a node only the decision that it has recorded", () => {
    const back = [crash("p1"), restart("p1")];
    expect(reaches(stuck, nodes, [...waiting, told, decide("p1", "commit"), ...back])).toBe(true);
    expect(reaches(stuck, nodes, [...waiting, told, stable, decide("p1", "commit"), ...back])).toBe(false);
    expect(reaches(stuck, nodes, [...waiting, told, decide("p1", "commit"), stable, ...back])).toBe(false);
  });

  it("a duplicate of a recorded decision needn't be recorded again", () => {
    const known = [...waiting, told, stable, decide("p1", "commit")];
    expect(reaches(stuck, nodes, [...known, told, crash("p1"), restart("p1")])).toBe(false);
  });

  it("a node that sends a decision hasn't been told one, so it has none to forget", () => {
    const tells = send("p1", "p2", { type: "decision", decision: "abort" });
    const back = [crash("p1"), restart("p1")];
    expect(reaches(stuck, nodes, [...waiting, tells, decide("p1", "abort"), ...back])).toBe(false);
  });

  it("a node may have voted Yes if it comes back with a log", () => {
    const one = [...start, votes("p1"), crash("coordinator"), crash("p2"), restart("p2")];
    expect(reaches(stuck, nodes, one)).toBe(false);
    const remembering: Observed = { kind: "stable", node: "p2", record: "prepared" };
    expect(reaches(stuck, nodes, [remembering, ...one])).toBe(true);
  });
});

describe("a participant that holds back its Yes", () => {
  const stuck = nobodyCanAnswer(sometimes, ["p1", "p2"]);
  const settled = everybodyLearnsIfOneCanAnswer(eventually, ["p1", "p2"]);

  const write: Observed = { kind: "write", node: "p1", record: "r" };
  const prepare = deliver("p1", "coordinator", { type: "prepare" });
  const told = [deliver("p1", "coordinator", { type: "decision", decision: "abort" }), decide("p1", "abort")];
  const back = [crash("p1"), restart("p1")];
  const unasked = [...up(...nodes), vote("p2", "yes"), crash("coordinator")];
  const asked = [...unasked, prepare];

  describe.each([
    { stage: "only in memory", logging: [] },
    { stage: "written", logging: [write] },
    { stage: "forced", logging: [write, stable("p1")] },
  ])("with the vote $stage", ({ logging }) => {
    const holding = [...asked, ...logging];

    it("may wait, as if in doubt", () => {
      expect(reaches(stuck, nodes, holding)).toBe(true);
    });

    it("may still abort until the Yes is sent", () => {
      const aborted = [...holding, decide("p1", "abort")];
      expect(violationOf(noDecisionInDoubt, nodes, aborted)).toBeUndefined();
      expect(reaches(stuck, nodes, aborted)).toBe(false);

      const tooLate = [...holding, vote("p1", "yes"), decide("p1", "abort")];
      expect(violationOf(noDecisionInDoubt, nodes, tooLate)).toMatch(/^p1 decided unilaterally/);
    });

    it("must send the Yes or decide in the end", () => {
      expect(reaches(settled, nodes, holding)).toBe(false);
      expect(reaches(settled, nodes, [...holding, vote("p1", "yes")])).toBe(true);
    });
  });

  it.each([
    { reason: "hasn't been asked to prepare", events: unasked },
    { reason: "has voted No", events: [...asked, vote("p1", "no")] },
    { reason: "has lost the vote in a crash", events: [...asked, write, ...back] },
  ])("isn't to be confused with one that $reason", ({ events }) => {
    expect(reaches(stuck, nodes, events)).toBe(false);
  });

  it("is in doubt after a crash that keeps its vote and erases the decision", () => {
    expect(reaches(settled, nodes, [...asked, write, ...told, write, stable("p1"), ...back])).toBe(true);
  });

  it("still knows the decision after a crash that keeps both records", () => {
    const logged = [...asked, write, ...told, write, stable("p1"), stable("p1")];
    expect(reaches(settled, nodes, [...logged, ...back])).toBe(false);
  });
});

describe("the size of a log", () => {
  const record = (node: string): Observed => ({ kind: "stable", node, record: "r" });

  function violationOf(most: number, ...events: Observed[]): string | false | undefined {
    const { monitor, check } = logHoldsAtMost("a", most);
    return check(events.reduce((state, event) => monitor.observe(state, event), monitor.initial([])));
  }

  it("a log is too long when it holds more stable records than needed, after compaction", () => {
    expect(violationOf(2, record("a"), record("a"), record("b"))).toBe(false);
    expect(violationOf(2, record("a"), record("a"), record("a"))).toMatch(
      /^the log of a has 3 records, but the limit is 2/,
    );
    expect(violationOf(2, record("a"), record("a"), { kind: "compact", node: "a", records: ["r"] }, record("a"))).toBe(
      false,
    );
  });
});
