import { eventually, type Observed } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import {
  everybodyUpDecides,
  everybodyUpDecidesButForTotalFailure,
  messagesAtMost,
  messagesSent,
  preCommitSettles,
  preCommitsFirst,
  threeRounds,
  totalFailure,
} from "../src/index.ts";
import { decide, deliver, reaches, send, violationOf } from "./support.ts";

const nodes = ["coordinator", "p1", "p2"];
const told = (node: string, type: string) => deliver(node, "coordinator", { type });
const answered = (from: string, message: { type: string; vote?: string }) =>
  deliver("coordinator", from, { ...message });
const yes = (from: string) => answered(from, { type: "vote", vote: "yes" });
const ack = (from: string) => answered(from, { type: "ack" });

describe("the three-round rule", () => {
  const rule = threeRounds("coordinator", ["p1", "p2"]);

  it("requires a participant to receive all three messages before it commits", () => {
    const heard = [told("p1", "canCommit"), told("p1", "preCommit"), told("p1", "doCommit")];
    expect(violationOf(rule, nodes, [...heard, decide("p1", "commit")])).toBeUndefined();
    expect(violationOf(rule, nodes, [...heard.slice(0, 2), decide("p1", "commit")])).toMatch(
      /^p1 committed before it had received doCommit/,
    );
    expect(violationOf(rule, nodes, [...heard, decide("p2", "commit")])).toMatch(
      /^p2 committed before it had received canCommit/,
    );
    expect(violationOf(rule, nodes, [decide("p2", "abort")])).toBeUndefined();
  });

  it("requires the coordinator to receive every Yes and every ack before it commits", () => {
    const all = [yes("p1"), yes("p2"), ack("p1"), ack("p2")];
    expect(violationOf(rule, nodes, [...all, decide("coordinator", "commit")])).toBeUndefined();
    const early = [...all.slice(0, 3), ack("p1"), decide("coordinator", "commit")];
    expect(violationOf(rule, nodes, early)).toMatch(/^coordinator committed before it had received ack from p2/);
    const no = [yes("p1"), answered("p2", { type: "vote", vote: "no" }), ack("p1"), ack("p2")];
    expect(violationOf(rule, nodes, [...no, decide("coordinator", "commit")])).toMatch(
      /before it had received yes from p2/,
    );
  });
});

describe("the pre-commit", () => {
  const preCommit = send("coordinator", "p1", { type: "preCommit" });

  it("must precede every commit, and rules out an abort", () => {
    expect(violationOf(preCommitSettles, nodes, [preCommit, decide("p1", "commit")])).toBeUndefined();
    expect(violationOf(preCommitSettles, nodes, [decide("p1", "abort")])).toBeUndefined();
    expect(violationOf(preCommitSettles, nodes, [preCommit, decide("p2", "abort")])).toMatch(/^p2 aborted, although/);
    expect(violationOf(preCommitSettles, nodes, [decide("p1", "commit")])).toMatch(
      /^p1 committed before any pre-commit/,
    );
    expect(violationOf(preCommitSettles, nodes, [decide("p1", "abort"), preCommit])).toMatch(/^p1 aborted, although/);
  });
});

describe("uncertain participants", () => {
  it("must reach pre-commit before any node commits", () => {
    const rule = preCommitsFirst(["p2"]);
    expect(violationOf(rule, nodes, [told("p2", "preCommit"), decide("p1", "commit")])).toBeUndefined();
    expect(violationOf(rule, nodes, [told("p1", "preCommit"), decide("p1", "commit")])).toMatch(
      /while p2 had not received a pre-commit/,
    );
    expect(violationOf(rule, nodes, [decide("p1", "abort")])).toBeUndefined();
  });
});

describe("messages", () => {
  it("are counted when they're sent", () => {
    const two = [send("p1", "p2", { type: "ack" }), send("p2", "p1", { type: "ack" })];
    expect(violationOf(messagesAtMost(2), nodes, two)).toBeUndefined();
    expect(violationOf(messagesAtMost(1), nodes, two)).toBe("this run sends message 2, but the limit is 1");
    expect(reaches(messagesSent(eventually, 2), nodes, two)).toBe(true);
    expect(reaches(messagesSent(eventually, 1), nodes, two)).toBe(false);
    expect(reaches(messagesSent(eventually, 2), nodes, [...two, ...two])).toBe(false);
  });
});

describe("the non-blocking property", () => {
  it("excuses restarted nodes that are in doubt after a total failure", () => {
    const failure = totalFailure(eventually);
    const goal = everybodyUpDecidesButForTotalFailure(eventually);
    const up: Observed[] = nodes.map((node) => ({ kind: "start", node }));
    const crashed = (...ids: string[]) => ids.map((node): Observed => ({ kind: "crash", node }));
    const back: Observed = { kind: "restart", node: "p1" };
    for (const one of [failure, goal]) {
      expect(reaches(one, nodes, [...up, ...crashed("coordinator", "p1", "p2"), back])).toBe(true);
      expect(reaches(one, nodes, [...up, ...crashed("coordinator", "p1"), back])).toBe(false);
    }
    const knowing = [...up, decide("p1", "abort"), ...crashed("coordinator", "p1"), back, ...crashed("p2")];
    expect([reaches(failure, nodes, knowing), reaches(goal, nodes, knowing)]).toEqual([false, true]);
    const all = [...up, ...nodes.map((node) => decide(node, "abort"))];
    expect([reaches(failure, nodes, all), reaches(goal, nodes, all)]).toEqual([false, true]);
  });

  it("requires a decision from the nodes that are up", () => {
    const goal = everybodyUpDecides(eventually);
    const up: Observed[] = nodes.map((node) => ({ kind: "start", node }));
    const two = [...up, decide("p1", "abort"), decide("p2", "abort")];
    expect(reaches(goal, nodes, two)).toBe(false);
    expect(reaches(goal, nodes, [...two, { kind: "crash", node: "coordinator" }])).toBe(true);
    expect(reaches(goal, nodes, [...two, decide("coordinator", "abort")])).toBe(true);
  });
});
