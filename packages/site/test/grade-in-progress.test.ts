/**
 * A grade shows its failure early, and leaves nothing behind if it's cancelled. Everything is real here but the
 * workers, which answer when the test says.
 *
 * @module-tag thorough
 */
import type { PlayedRun } from "@workbook/adversary/play";
import fc from "fast-check";
import { afterEach, expect, it, vi } from "vitest";
import type { Files } from "../src/files/drafts.ts";
import { GradeState } from "../src/grader/grade-state.ts";
import type { ToGrader, WorkbenchExercise } from "../src/grader/messages.ts";
import { summarizeGrade } from "../src/workbench/results/grade-summary.ts";
import { Workbench } from "../src/workbench/workbench.ts";

const world = vi.hoisted(() => ({
  requirements: ["a", "b", "c"].map((id) => ({ id, title: id, points: 10, visibility: "public" })),
  /** Answers that haven't arrived yet. */
  pending: [] as (() => void)[],
  workers: new Set<object>(),
}));

vi.mock("../src/files/experiments.ts", () => ({}));
vi.mock("../src/grader/own-tests.ts", () => ({ acceptsOwnTests: () => false }));
vi.mock("../src/assets/assets.ts", () => {
  const later = <T>(value: T) => new Promise<T>((resolve) => world.pending.push(() => resolve(value)));
  const bundle = (_: unknown, files: Files) => later({ kind: "bundle", bundle: files.get("shop.ts") });
  return { programsProgress: {}, loadPrograms: () => later({ bundler: { bundle } }) };
});
// Each verdict's message is the code that it was given for.
vi.mock("../src/grader/sandbox.ts", () => ({
  startInSandbox() {
    let code: unknown;
    const answer = (data: object) => world.pending.push(() => world.workers.has(port) && port.onmessage({ data }));
    const port = {
      onmessage(_: object) {},
      postMessage(message: ToGrader) {
        if (message.kind === "load") answer({ kind: "loaded", requirements: world.requirements });
        if (message.kind === "open" && message.submission.kind === "bundle") code = message.submission.bundle;
        if (message.kind !== "grade") return;
        const status = code === "buggy" ? "failed" : "passed";
        answer({ kind: "graded", record: { ...world.requirements[message.index], status, message: code } });
      },
    };
    world.workers.add(port);
    return { port, end: () => world.workers.delete(port) };
  },
}));

const exercise = {
  id: "00",
  steps: [{ requirements: { b: 1 } }, { requirements: { a: 1 } }, { requirements: { c: 1 } }],
  rules: {},
  hints: [],
  starter: { "shop.ts": "starter" },
  given: {},
  tests: [],
} as unknown as WorkbenchExercise;

const settle = () => new Promise((resolve) => setImmediate(resolve));
const listVerdicts = ({ byId }: GradeState) => [...byId.values()].map(({ record }) => record.message);

function openBench(): Workbench {
  const bench = new Workbench(exercise);
  bench.start();
  return bench;
}

function resetBrowser(): void {
  const values = new Map<string, string>();
  vi.stubGlobal("localStorage", {
    getItem: (key: string) => values.get(key) ?? null,
    setItem: values.set.bind(values),
    removeItem: values.delete.bind(values),
  });
  vi.stubGlobal("location", { port: "" });
  vi.stubGlobal("document", { cookie: "" });
  vi.stubGlobal("navigator", { hardwareConcurrency: 2 });
  for (const name of ["dispatchEvent", "addEventListener", "removeEventListener"]) vi.stubGlobal(name, () => true);
  world.pending.length = 0;
  world.workers.clear();
}
afterEach(() => void vi.unstubAllGlobals());

/** What a learner does, or the number of the pending answer that arrives. */
type Event = "edit" | "grade" | "stop" | "reset" | "leave and return" | number;

function apply(event: Event, bench: Workbench, time: number): Workbench {
  if (typeof event === "number") world.pending.splice(event % world.pending.length, 1)[0]?.();
  if (event === "edit") bench.files.write("shop.ts", `edit ${time}`);
  if (event === "grade") void bench.grade();
  if (event === "stop") bench.stop();
  if (event === "reset") bench.replaceFiles(bench.files.starter, "reset");
  if (event !== "leave and return") return bench;
  void bench.close();
  return openBench();
}

/**
 * Outside a grade, the page and the storage hold one whole grade or none. During one, the page shows only that grade's
 * verdicts.
 */
function expectOneVersion(bench: Workbench): void {
  const stored = new GradeState(exercise.id, exercise);
  for (const state of [stored, bench.results]) {
    const verdicts = listVerdicts(state);
    expect(verdicts).toEqual(verdicts.map(() => state.files.value.get("shop.ts")));
    if (state.stage.value !== "grading") expect([0, 3]).toContain(verdicts.length);
  }
  if (!bench.isGrading.value) expect(listVerdicts(bench.results)).toEqual(listVerdicts(stored));
  if (bench.results.byId.size > 0) expect(/changed/.test(summarizeGrade(bench))).toBe(bench.isOutdated.value);
}

async function answerAll(): Promise<void> {
  for (await settle(); world.pending.length > 0; await settle()) world.pending.shift()!();
}

const events = fc.oneof(
  { arbitrary: fc.constantFrom<Event>("edit", "grade", "grade", "stop", "reset", "leave and return"), weight: 1 },
  { arbitrary: fc.nat(3), weight: 2 },
);

it("never mixes two versions, keeps no partial grade, and grades the latest files when asked", async () => {
  const property = fc.asyncProperty(fc.array(events, { maxLength: 40, size: "max" }), async (sequence) => {
    resetBrowser();
    let bench = openBench();
    for (const [time, event] of sequence.entries()) {
      bench = apply(event, bench, time);
      await settle();
      expectOneVersion(bench);
    }
    void bench.grade();
    await answerAll();
    expect(listVerdicts(bench.results)).toEqual(Array(3).fill(bench.files.texts.value.get("shop.ts")));
    await bench.close();
    expect(world.workers.size).toBe(0);
  });
  await fc.assert(property, { seed: 1, numRuns: 100 });
});

it.each([
  [0, "b"],
  [2, "c"],
])("shows the failure of the open step %i before any other requirement has ended", async (step, id) => {
  resetBrowser();
  const bench = openBench();
  bench.results.viewStep(step);
  bench.files.write("shop.ts", "buggy");
  void bench.grade();
  for (await settle(); !bench.results.failure.value; await settle()) world.pending.shift()!();
  expect([...bench.results.byId.keys()]).toEqual([id]);
  await answerAll();
  expect(bench.results.failure.value.record.id).toBe(id);
});

it("doesn't take the run on the board for one of the edited files until their replay is shown", async () => {
  resetBrowser();
  const bench = new Workbench(exercise);
  const replayLater = () => new Promise<PlayedRun>((resolve) => world.pending.push(() => resolve({} as PlayedRun)));
  vi.spyOn(bench, "replay").mockImplementation(replayLater);
  void bench.run.show("token");
  await answerAll();

  // The second request discards the result of the first.
  bench.files.write("shop.ts", "fixed");
  void bench.run.rerun();
  void bench.run.rerun();
  world.pending.shift()!();
  await settle();
  expect(bench.replayedFiles.value?.get("shop.ts")).toBe("starter");

  await answerAll();
  expect(bench.replayedFiles.value?.get("shop.ts")).toBe("fixed");
});
