/**
 * Typical mistakes get a report that fits their run. Each is an edit of the reference.
 *
 * @module-tag thorough
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { findRoot, readLesson } from "@workbook/grading/course";
import { explain } from "@workbook/grading/feedback";
import { runRequirements } from "@workbook/grading/run";
import { copyRecursive } from "@workbook/launcher/internal/files";
import { createTempFolder } from "@workbook/test-kit";
import { version } from "@workbook/workbook";
import { describe, expect, it } from "vitest";

const root = findRoot(import.meta.dirname);
const slow = { timeout: 300_000 };

/** Grades the reference by one requirement, after replacing each key of `edits` in the file by its value. */
async function report(exercise: string, requirement: string, file: string, edits: Record<string, string>) {
  const dir = join(createTempFolder("mistake-"), "src");
  copyRecursive(join(root, "solutions", exercise, "src"), dir);
  let code = readFileSync(join(dir, file), "utf8");
  for (const [before, after] of Object.entries(edits)) {
    expect(code).toContain(before);
    code = code.replace(before, after);
  }
  writeFileSync(join(dir, file), code);

  const targets = { [exercise]: [{ target: { kind: "submission", dir } as const, requirement }] };
  const { records } = await runRequirements({ root, version, executor: "in-process", targets });
  const { headline, rules, hints, events, record } = explain(readLesson(root, exercise), records[0]!);
  return {
    headline,
    events,
    rules: rules.map(({ number }) => number),
    hints: hints.map(({ name }) => name),
    anomaly: record.run?.violation?.anomaly,
  };
}

describe("an in-doubt participant of 02", slow, () => {
  it.each([
    ["aborts on an inquiry", 'if (!this.prepared) this.decide("abort");', 'this.decide("abort");', "in-doubt"],
    ["aborts on a timeout", "else this.inquire();", 'else this.decide("abort");', "in-doubt"],
    [
      "answers with a guess",
      'if (this.decision) this.ctx.send(from, { type: "decision", decision: this.decision });',
      'this.ctx.send(from, { type: "decision", decision: this.decision ?? "abort" });',
      "answering-inquiries",
    ],
    ["sets no timer after a restart", "else if (last) this.inquire();", "else if (last) return;", "keep-asking"],
  ])("that %s gets a hint about that", async (_, before, after, hint) => {
    const { hints } = await report("02-coordinator-recovery", "cooperative", "participant.ts", { [before]: after });
    expect(hints).toEqual([hint]);
  });
});

it("a coordinator of 02 that ignores its commit record isn't told to force one", slow, async () => {
  const edits = { 'else if (last === "commit") this.announce("commit");': "" };
  expect(await report("02-coordinator-recovery", "commit-point", "coordinator.ts", edits)).toMatchObject({
    rules: [6],
    hints: ["what-the-log-tells"],
  });
});

it("a coordinator of 11 that stops compensating after a restart breaks rule 1", slow, async () => {
  const edits = { "if (!completed) await": 'if (!completed && saga.direction === "forward") await' };
  expect(await report("11-saga-compensation", "pivot", "coordinator.ts", edits)).toMatchObject({
    rules: [1],
    hints: ["resuming"],
  });
});

describe("in 17", slow, () => {
  it("a relay that publishes only a key's newest row isn't told about two rows in flight", async () => {
    const { hints } = await report("17-outbox", "order", "relay.ts", { "if (!oldest.has(row.key)) ": "" });
    expect(hints).toEqual(["the-oldest-row"]);
  });

  it("a consumer that applies no row breaks rule 1, and not the rule about duplicates", async () => {
    const edits = { '{ type: "applied", id, key, event }': '{ type: "publish", id, key, event }' };
    expect(await report("17-outbox", "late-commit", "consumer.ts", edits)).toMatchObject({
      rules: [1],
      hints: ["applying"],
    });
  });
});

it("a shard of 19 that locks a committed key again gets a hint about the late prewrite", slow, async () => {
  const edits = {
    "({ commitTs }) => commitTs > startTs": "(old) => old.commitTs > startTs && old.startTs !== startTs",
  };
  expect(await report("19-percolator", "late-prewrite", "shard.ts", edits)).toMatchObject({
    rules: [6, 5],
    hints: ["after-the-commit"],
  });
});

it("a duplicate request that resets a participant of 08 breaks rule 5, and is cited", slow, async () => {
  const edits = { 'if (this.outcome || this.state !== "silent") return;': "if (this.outcome) return;" };
  expect(await report("08-three-phase-partition-blocking", "AC1", "participant.ts", edits)).toMatchObject({
    rules: [5],
    hints: ["asked-again"],
    events: [5, 6],
  });
});

describe("a snapshot store of 16", slow, () => {
  const reportStore = (requirement: string, edits: Record<string, string>) =>
    report("16-isolation-levels", requirement, "snapshot-store.ts", edits);

  it.each([
    ["Lost update", "first-committer", "if (isRefused) return false;", "", ["ww", "rw"]],
    ["Read skew", "snapshot", "findLast(({ at }) => at <= snapshot)", "at(-1)", ["rw", "wr"]],
  ])("is shown a %s with its cycle", async (name, requirement, before, after, kinds) => {
    const { headline, anomaly } = await reportStore(requirement, { [before]: after });
    expect(headline).toMatch(new RegExp(`^${name}: `));
    expect(anomaly?.edges.map(({ kind }) => kind)).toEqual(kinds);
  });

  it("that forgets a conflict is shown the conflicting commit, the clean-up and its own commit", async () => {
    const { hints, events } = await reportStore("long", {
      "  begin(tx": "  recent: { at: number; keys: string[] }[] = [];\n  begin(tx",
      "this.commits += 1;": `this.commits += 1;
        this.recent = this.commits % 200 === 0 ? [] : [...this.recent, { at: this.commits, keys: [...writes.keys()] }];`,
      "return [...this.versions].filter(": `return this.recent.filter(({ at }) => at > snapshot).flatMap(({ keys }) => keys);
        [...this.versions].filter(`,
    });
    expect(hints).toEqual(["cleaning-up"]);
    expect(events).toHaveLength(3);
  });
});
