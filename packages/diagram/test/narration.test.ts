import type { Trace } from "@workbook/harness";
import { describe as about, expect, it } from "vitest";
import { narrateRun } from "../src/view/narrated-run.ts";
import { describe, story } from "../src/words/narration.ts";
import { record } from "./support/record.ts";
import * as runs from "./support/runs.ts";
import { twoPhaseCommit } from "./support/two-phase-commit.ts";

const told = async (run: () => Promise<Trace>) => story(await run());

about("a run in words", () => {
  it("the narration has one text for each row, and ends with the violation", async () => {
    const sentences = await told(runs.splitDecision);
    expect(sentences.map((sentence) => sentence.split(":")[0])).toEqual([
      "Start",
      ...Array.from({ length: 9 }, (_, index) => `Event ${index + 1}`),
      "AC1 (agreement) is violated",
    ]);
    expect(sentences.at(-1)).toBe("AC1 (agreement) is violated: p1 committed, p2 aborted.");
  });

  it("the narration groups starts without effects, and describes a multicast as one action", async () => {
    expect((await told(runs.splitDecision))[0]).toBe(
      "Start: The coordinator starts and sends “prepare” to p1, p2 and p3. p1, p2 and p3 start.",
    );
  });

  it("the narration ends with who waits for whom", async () => {
    expect((await told(runs.blocked)).slice(-2)).toEqual([
      "p1 waits for coordinator, which is down.",
      "p2 waits for coordinator, which is down.",
    ]);
  });

  it.each<[string, () => Promise<Trace>, number, string]>([
    [
      "a delivery and what it leads to",
      runs.splitDecision,
      1,
      "p1 receives “prepare” from the coordinator, writes “voted yes” to its log, and sends “vote yes” to the coordinator",
    ],
    [
      "what is printed",
      runs.splitDecision,
      4,
      "The coordinator receives “vote yes” from p1 and prints “1 of 3 voted yes”",
    ],
    [
      "a crash between effects",
      runs.splitDecision,
      6,
      "The coordinator receives “vote yes” from p3, prints “3 of 3 voted yes”, and sends “decision commit” to p1. The coordinator then crashes",
    ],
    [
      "a restart",
      runs.splitDecision,
      8,
      "The coordinator restarts, sends “decision abort” to p1, p2 and p3, and forces “decided abort” to its log. The coordinator decides to abort",
    ],
    ["a loss", runs.faultyNetwork, 2, "The network loses “prepare” from the coordinator to p2"],
    ["a repetition", runs.faultyNetwork, 3, "The network duplicates “vote yes” from p1 to the coordinator"],
    [
      "an early timer",
      runs.faultyNetwork,
      5,
      "p2's “prepare” timer fires early. p2 forces “decided abort” to its log and decides to abort",
    ],
    [
      "a duplicate that arrives second",
      runs.faultyNetwork,
      6,
      "The coordinator receives “vote yes” from p1 again and prints “1 of 3 voted yes”",
    ],
    [
      "a crash with what it loses",
      runs.faultyNetwork,
      9,
      "p1 crashes, losing “voted yes”, which it had not forced. The network loses “decision abort” from the coordinator to p1 (p1 is down)",
    ],
    [
      "a partition with what it cuts off",
      runs.partitioned,
      2,
      "A partition separates the coordinator and p1 from p2. The network loses “prepare” from the coordinator to p2 (cut off)",
    ],
    ["a healing", runs.partitioned, 5, "The partition heals"],
    [
      "a reply",
      runs.calls,
      1,
      "The bank receives the request “debit account=ann amount=5” from the shop and sends the reply “ok” to the shop",
    ],
    ["a retransmission", runs.calls, 3, "The shop retransmits the request “debit account=bob amount=7” early"],
    [
      "a call that times out",
      runs.calls,
      4,
      "The shop times out early waiting for a reply to the request “debit account=bob amount=7” and reports “shipped to=bob certain=false”",
    ],
    [
      "a message that arrives again",
      runs.forgetless,
      2,
      "p1 receives “prepare” from the coordinator again, writes “voted yes” to its log, and sends “vote yes” to the coordinator",
    ],
    ["a message forgotten", runs.forgetless, 3, "The network forgets “prepare” from the coordinator to p1"],
    ["a crash before any effect", runs.loners, 1, "stillborn starts and crashes before it does anything"],
    [
      "the end of a sleep, and a log compacted",
      runs.loners,
      4,
      "night wakes up, replaces its log with “dawn”, and writes “egg n=1” to its log. night writes “egg n=2” to its log",
    ],
  ])("the narration describes %s", async (_, run, row, sentence) => {
    expect((await told(run))[row]).toBe(`Event ${row}: ${sentence}.`);
  });

  it("a duplicate that overtakes its original is the first arrival", async () => {
    const trace = await record(twoPhaseCommit(["yes"]), [
      { kind: "duplicate", message: 0 },
      { kind: "deliver", message: 1 },
      { kind: "deliver", message: 0 },
    ]);
    const arrivals = narrateRun(trace).told.map(({ text }) => /receives.*?(?=,| and)/.exec(text)?.[0]);
    expect(arrivals.slice(2)).toEqual([
      "receives “prepare” from the coordinator",
      "receives “prepare” from the coordinator again",
    ]);
  });

  it("the narration reports a broken harness rule", async () => {
    expect((await told(runs.calls))[5]).toMatchInlineSnapshot(
      `"Event 5: The bank receives the request “debit account=bob amount=7” from the shop and fails: bank's onDebit threw Error: the bank is closed."`,
    );
  });

  it("the narration gives each step's virtual time, if the trace has it", async () => {
    expect((await told(runs.timed))[2]).toMatch(/^Event 2, at 31 ms: The coordinator receives “vote yes” from p1/);
  });

  it("the narration contains no control characters", async () => {
    const text = (await told(runs.hostile)).join("\n");
    // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what must not be there
    expect(text).not.toMatch(/[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u202e\u2028]/);
    expect(text).toContain("␛[2Jwiped");
  });

  it("a single step is described as it is in the whole narration", async () => {
    const trace = await runs.partitioned();
    expect(describe(trace.steps.at(-2)!, trace)).toBe("The partition heals");
  });
});
