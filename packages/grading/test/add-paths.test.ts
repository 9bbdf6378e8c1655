/**
 * The lines that each event ran, from the compiler's probes to the notes in the margin.
 *
 * @module-tag thorough
 */
import { bundleSubmission, replayRun } from "@workbook/compiler";
import { pongerThat, toy, toySubmission } from "@workbook/compiler/internal/test/fixtures/toy-course";
import { narrateRun } from "@workbook/diagram";
import { CompactRun } from "@workbook/diagram/compact";
import { buildRows, drawInOrder } from "@workbook/diagram/internal";
import type { Choice, Trace } from "@workbook/harness";
import { endIdleChildren, nodeHostEnvironment } from "@workbook/sandbox";
import { afterAll, expect, it } from "vitest";
import { addPaths } from "../src/run/add-paths.ts";

afterAll(endIdleChildren);

const starts: Choice[] = [
  { kind: "start", node: "pinger" },
  { kind: "start", node: "ponger" },
];
const ping = { kind: "deliver", message: 0 } as const;
const wake = { kind: "wake", node: "ponger", sleep: 0, early: false } as const;
const pong = `this.ctx.send(from, { type: "pong" });`;

/** Records a run as a grade does, without probes, and then adds its paths. */
async function play(files: Record<string, string>, choices: readonly Choice[] = [ping]) {
  const options = { root: toySubmission(files), exerciseId: toy, target: { kind: "submission" } } as const;
  const plain = await bundleSubmission(options);
  const debug = await bundleSubmission({ ...options, debug: true });

  const setting = {
    cluster: { name: "ping-pong", params: { rounds: 1 } },
    network: "multiset",
    crashCuts: "effects",
  } as const;
  const recorded = { ...setting, choices: [...starts, ...choices], hash: "" };
  const { trace: graded, departure } = await replayRun(plain, recorded, nodeHostEnvironment());
  expect(departure).toBeUndefined();
  return { plain, debug, graded, run: await addPaths(graded, debug, "in-process") };
}

/** The handler's lines begin at line 4. */
function handler(...lines: string[]) {
  return { "ponger.ts": pongerThat(lines.join("\n")) };
}

function listNotes(run: Trace, row = -1): string[] {
  const { path = [] } = narrateRun(run).told.at(row) ?? {};
  return path.filter(({ ran, isCut }) => ran || isCut).map(({ line, note }) => `${line} ${note}`.trim());
}

it.each<[string, string[], string[]]>([
  [
    "if and else",
    ["if (round > 1) return;", "else if (round > 0)", pong, "else return;"],
    ["4 false", "5 true", "6 sends pong to pinger"],
  ],
  ["a conditional expression", ["this.x = round > 1", "? this.a", ": this.b;"], ["4 false", "6"]],
  ["a short circuit", ["this.x = round ||", "this.a;"], ["4"]],
  ["a switch", ["switch (round) {", "case 0: return;", "case 1:", "break;", "default: return; }"], ["4", "6", "7"]],
  [
    "a long loop",
    ["for (let i = 0; i < 50000; i++)", "if (i > 0) this.x = i;"],
    ["4 true, then false", "5 false, then true"],
  ],
  ["a labelled loop", ["outer: for (const a of [1])", "for (const b of [2]) continue outer;"], ["4", "5"]],
  ["an exception", ["try { JSON.parse(from);", "this.x = 1;", "} catch {", "this.x = 2; }"], ["4", "6", "7"]],
  ["a callback that is never called", ["[].forEach(() => {", pong, "});"], ["4"]],
  [
    "a statement of several lines",
    ["this.ctx.log.write({", `type: "seen",`, "});"],
    ["4 writes seen (not forced)", "5"],
  ],
  ["an await that needs no event", ["await round;", "this.x = 1;"], ["4", "5"]],
])("a path through %s has exactly the lines that ran", async (_, lines, notes) => {
  const { run } = await play(handler(...lines));
  expect(listNotes(run)).toEqual(notes);
});

it("a path continues after an await, through a call in another file, to the line that replies", async () => {
  const files = {
    "pinger.ts": `export class Pinger { constructor(readonly ctx) {} async onStart() { await this.ctx.call("ponger", { type: "ping" }); } }`,
    "wait.ts": `export async function wait(ctx) {\r\nawait ctx.sleep(5);\r\nreturn "other";\r\n}`,
    "ponger.ts": pongerThat(`this.x = 1;\nawait wait(this.ctx);\nreturn "ok";`, `import { wait } from "./wait.ts";`),
  };
  const { run } = await play(files, [ping, wake]);

  expect(listNotes(run, 1)).toEqual(["4", "5", "2 sleeps 5 ms"]);
  expect(listNotes(run, 2)).toEqual(["2", "3", "5", "6 sends reply ok to pinger"]);
  expect(run.steps.at(-1)?.code).toEqual({ place: "wait.ts:2", text: "await ctx.sleep(5);" });
});

const helper = { "tell.ts": `export function tell(ctx, to) {\nctx.send(to, { type: "pong" });\nreturn 1;\n}` };

it.each([
  ["after a call", "tell(this.ctx, from);\nthis.ctx.log.force(1);", ["4", "2 sends pong to pinger", "3", "5 forces 1"]],
  ["around a call", "this.ctx.log.force(tell(this.ctx, from));", ["4", "2 sends pong to pinger", "3", "4 forces 1"]],
])("an effect %s is listed after that call's effects", async (_, body, notes) => {
  const { run } = await play({ ...helper, "ponger.ts": pongerThat(body, `import { tell } from "./tell.ts";`) });
  expect(listNotes(run)).toEqual(notes);
});

it("a fitted run keeps the line with the effect, and counts the lines that it leaves out", async () => {
  const { run } = await play(handler(pong, ...Array.from({ length: 20 }, (_, index) => `this.x = ${index};`)));
  const { lines } = new CompactRun(run).draw(100, 12);

  const shownCount = lines.filter((line) => /^ +\d+ +this\.(x|ctx\.send\(from)/.test(line)).length;
  expect(lines.length).toBeLessThanOrEqual(12);
  expect(lines.join("\n")).toContain(pong);
  expect(lines.join("\n")).toContain(`event 1 (${21 - shownCount} more ran)`);
});

it("a fitted run keeps the line with the effect, however many conditions follow it", async () => {
  const conditions = Array.from({ length: 20 }, (_, index) => `if (this.x === ${index}) return;`);
  const { run } = await play(handler(pong, ...conditions));
  expect(new CompactRun(run).draw(100, 12).lines.join("\n")).toContain(pong);
});

it("a crash ends the path at the first effect that didn't happen", async () => {
  const crash = { afterEffects: 1, survivors: 0 };
  const { run } = await play(handler(pong, "this.ctx.log.force(1);", "this.x = 1;"), [{ ...ping, crash }]);

  expect(drawInOrder(run, buildRows(run)[1]!, 60).join("\n")).toMatchInlineSnapshot(`
    "These lines ran in event 1, in this order.
       3    constructor(readonly ctx: Context) {…  ponger.ts:3
       4  this.ctx.send(from, { type: "pong" });
                                        ↑ sends pong to pinger
       5  this.ctx.log.force(1);        ← crashes before this"
  `);
});

it("a restart enters the code at onStart, and not at the constructor", async () => {
  const { run } = await play({}, [
    { kind: "crash", node: "pinger", survivors: 0 },
    { kind: "restart", node: "pinger" },
  ]);
  expect(run.steps.at(-1)?.code).toEqual({ place: "pinger.ts:7", text: "onStart(): void {" });
});

it("a sandboxed replay finds the same paths", async () => {
  const { graded, debug, run } = await play(handler("await this.ctx.sleep(1);", pong), [ping, wake]);

  expect(listNotes(run)).toEqual(["4", "5 sends pong to pinger"]);
  expect(await addPaths(graded, debug, "D")).toEqual(run);
});

it("the code that a search runs has no probes, and its runs have no source", async () => {
  const { plain, debug, graded } = await play({});

  expect([plain, debug].map(({ code, tick }) => code.includes(`${tick}Path`))).toEqual([false, true]);
  expect(graded.steps.filter(({ path, code }) => path || code)).toEqual([]);
});

it("a run gets no paths from code that behaves differently", async () => {
  const { graded } = await play(handler(pong));
  const { debug } = await play(handler("this.x = 1;"));

  expect(await addPaths(graded, debug, "in-process")).toBe(graded);
});
