import { findWriteSite } from "@workbook/compiler";
import { privateMark } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import { findGrowth, findMultiplier } from "../src/diagnosis/growth.ts";

const code = `class Other {
  onAck() { this.attempts++; }
}
class _Coordinator {
  attempts = 0;
  onAck() { this.attempts += 1; }
  end() { this.ctx.log.force({ type: "commit" }); }
  again() { this.ctx.log.force({ type: "end" }); }
  stamp() { tick.unused(()=>this.ctx.now()); this.ctx.call("db", {}); }
  poll() { this.ctx.call("db", { at: this.ctx.now() }, { timeoutMs: 5 }); }
  jitter() { return this.ctx.random(); }
  tell() { this.ctx.send("p1", { type: "prepare" }); }
  tellAgain() { this.ctx.send("p1", { type: "decision" }); }
}`;
const map = {
  sources: [{ name: "coordinator.ts", own: true }],
  mappings: code.split("\n").map((_, line) => [[0, 0, line, 0] as const]),
};
const bundle = { changes: (part: Parameters<typeof findWriteSite>[1]) => findWriteSite({ code, map }, part) };
const step = (fields: string, ...types: string[]) => ({
  handler: "onAck from p1",
  fields: `Coordinator { ${fields} }`,
  log: types.map((type) => ({ type })),
});

const describeGrowth = (...[history, code]: Parameters<typeof findGrowth>) => findGrowth(history, code, "pumped")?.text;

describe("the note on an unfinished search", () => {
  it("names the field that kept changing, and its line", () => {
    const steps = [0, 1, 2, 3, 4, 5].map((count) => step(`attempts: ${count}, yes: Set {"p1"}`, "commit"));
    expect(describeGrowth({ node: "coordinator", steps }, bundle)).toBe(
      "The field attempts of coordinator kept changing: 3, then 4, then 5 (coordinator.ts:6, in onAck from p1).",
    );
  });

  it.each<[string, (count: number, journal: string) => string, string]>([
    [
      "a counter inside a field, and not the journal that grows with it",
      (count, journal) => `#journal: [${journal}], #state: { phase: "telling", round: ${count} }`,
      "The field #state.round of coordinator kept changing: 4, then 5, then 6",
    ],
    [
      "the retry counter, and not the metrics that grow as fast or faster",
      (count) => `sent: ${2 * count}, metrics: { retries: ${count} }, attempt: ${count}`,
      "The field attempt of coordinator kept changing: 4, then 5, then 6",
    ],
    [
      "a counter in a Map",
      (count) => `metrics: Map {"yes" → 1, "timeout" → ${count}}`,
      'The field metrics["timeout"] of coordinator kept changing: 4, then 5, then 6',
    ],
    [
      "the size of a list, and not its text",
      (_, journal) => `#journal: [${journal}]`,
      "The size of the field #journal of coordinator kept changing: 4, then 5, then 6",
    ],
  ])("names %s", (_, fields, expected) => {
    const journal = (count: number) => Array(count).fill('"[0.5] telling, again: timeout"').join(", ");
    const steps = [0, 1, 2, 3, 4, 5, 6].map((count) => step(fields(count, journal(count))));
    expect(describeGrowth({ node: "coordinator", steps }, bundle)).toBe(`${expected} (in onAck from p1).`);
  });

  it("names the log that repeats a record, and the line that writes it", () => {
    const steps = [1, 2, 3, 4, 5].map((count) => step("attempts: 1", "commit", ...Array(count).fill("end")));
    expect(describeGrowth({ node: "coordinator", steps }, bundle)).toBe(
      "The log of coordinator kept growing, to 6 records (coordinator.ts:8, in onAck from p1).",
    );
  });

  it("names the line of the record that piles up, even if another kind was logged last", () => {
    const steps = [1, 2, 3, 4, 5].map((count) => step("attempts: 1", ...Array(count).fill("end")));
    const last = { ...step("attempts: 1", ...Array(5).fill("end"), "commit"), handler: "onVote from p2" };
    expect(describeGrowth({ node: "coordinator", steps: [...steps, last] }, bundle)).toBe(
      "The log of coordinator kept growing, to 6 records (coordinator.ts:8, in onAck from p1).",
    );
  });

  it.each([["c++("], [null]])("names the log even if its records are unusual, and gone at the end: %s", (type) => {
    const record = type === null ? null : { type };
    const steps = [1, 2, 3, 4, 5, 0].map((count) => ({ ...step("n: 1"), log: Array(count).fill(record) }));
    expect(describeGrowth({ node: "coordinator", steps }, bundle)).toMatch(
      /^The log of coordinator kept growing, to 5 records/,
    );
  });

  it.each([
    ["has come to rest", (count: number) => Math.min(count, 5)],
    ["gets a few records late", (count: number) => Math.max(0, count - 94)],
  ])("names the clock, and not a log that %s", (_, length) => {
    const types = (count: number) => Array(length(count)).fill("end");
    const steps = Array.from({ length: 100 }, (_, count) => ({ ...step("n: 1", ...types(count)), readsClock: true }));
    expect(describeGrowth({ node: "p1", steps }, bundle)).toMatch(/^p1 reads ctx\.now\(\) \(coordinator\.ts:10\)/);
  });

  it("names a call that keeps timing out, and not a backoff that has reached its cap", () => {
    const steps = Array.from({ length: 50 }, (_, at) => ({ ...step(`delay: ${Math.min(at, 30)}`), endsCall: true }));
    expect(describeGrowth({ node: "p1", steps }, bundle)).toMatch(/^p1 repeats a ctx\.call \(coordinator\.ts:10\)/);
  });

  it.each([
    ["n", (count: number) => `n: ${count}`],
    [`${privateMark}n`, (count: number) => `#n: ${count}`],
    ["n", (count: number) => `budget: { n: ${50 - count} }`],
    ["n", (count: number) => `n: Map {"p1" → ${count}}`],
    ["n", (count: number) => `n: [${Array(count).fill(1).join(", ")}]`],
  ])("prefers the value that is compared with a limit (%#)", (name, describeField) => {
    const check = { names: [name], limit: 50, isTime: false, location: "coordinator.ts:2" };
    const steps = Array.from({ length: 20 }, (_, count) => step(`attempts: ${count}, ${describeField(count)}`));
    const growth = findGrowth({ node: "p1", steps }, { ...bundle, limitChecks: [check] });
    expect(growth).toMatchObject({ check, text: expect.not.stringContaining("attempts") });
  });

  it("finds the line in a superclass of the node", () => {
    const steps = [0, 1, 2, 3, 4, 5].map((count) => ({ ...step(""), fields: `Last { attempts: ${count} }` }));
    const extended = {
      changes: (part: Parameters<typeof findWriteSite>[1]) =>
        findWriteSite({ code: `${code}\nvar Last = class extends _Coordinator {}`, map }, part),
    };
    expect(describeGrowth({ node: "coordinator", steps }, extended)).toContain("(coordinator.ts:6,");
  });

  it("doesn't blame a log that has only a few records for each request", () => {
    const records = [1, 2, 3, 4, 5].flatMap((id) => [`begin ${id}`, `end ${id}`]);
    const steps = Array.from({ length: 20 }, (_, at) => step("n: 1", ...records.slice(0, at / 2)));
    expect(findGrowth({ node: "coordinator", steps }, bundle)).toBeUndefined();
  });

  it("doesn't blame provided code", () => {
    const steps = Array.from({ length: 20 }, (_, count) => step(`attempts: ${count}`));
    const inGiven = steps.map((_, at) => ({
      ...step("n: 1"),
      variables: [{ name: "i", value: `${at}`, place: "given/a.ts:1" }],
    }));

    expect(describeGrowth({ node: "c", steps }, { ...bundle, labels: { provided: ["Coordinator"] } })).toBeUndefined();
    expect(describeGrowth({ node: "c", steps: inGiven }, bundle)).toBeUndefined();
  });

  it("blames nothing if each part of the state returns to earlier values", () => {
    const steps = Array.from({ length: 50 }, (_, index) => step(`attempts: ${index % 3}`));
    expect(describeGrowth({ node: "coordinator", steps }, bundle)).toBeUndefined();
  });
});

it("without growth, the note names a node's random numbers, or else its counter", () => {
  const drawing = [1, 2, 3].map((draws) => ({ ...step("attempts: 0"), draws }));
  expect(findMultiplier({ node: "coordinator", steps: drawing }, bundle)?.cause).toContain(
    "ctx.random() (coordinator.ts:11)",
  );

  const counting = [1, 2, 3, 4, 5].map((count) => step(`attempts: ${count}`));
  expect(findMultiplier({ node: "coordinator", steps: counting }, bundle)?.cause).toContain("(coordinator.ts:6,");
});

it("a message's line is the one that sends its type", () => {
  expect(bundle.changes({ className: "Coordinator", message: "decision" })).toBe("coordinator.ts:13");
});
