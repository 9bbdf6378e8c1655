/**
 * When the checker itself fails, a grade recovers or ends without a score. Everything is real here but the clock and
 * the workers.
 */
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, vi } from "vitest";
import { shallowRef } from "vue";
import type { ToGrader, WorkbenchExercise } from "../src/grader/messages.ts";
import { summarizeGrade } from "../src/workbench/results/grade-summary.ts";
import type { Workbench } from "../src/workbench/workbench.ts";

const requirements = ["a", "b", "c"].map((id) => ({ id, title: id, points: 10, outOf: 10, visibility: "public" }));
const exercise = {
  id: "00",
  steps: [{ requirements: { a: 1, b: 1, c: 1 } }],
  rules: {},
  citations: [{ rules: [1] }],
  hints: [],
  starter: { "shop.ts": "starter" },
  given: {},
  tests: [],
} as unknown as WorkbenchExercise;

/** What a worker does instead of its job: it sends this message, or nothing. Workers are numbered from 1. */
type Fault = (message: ToGrader, worker: number) => object | "silence" | false;

const stored = new Map<string, string>();
const programsProgress = shallowRef<{ loadedBytes: number; totalBytes: number }>();
const bundle = vi.fn(async () => ({ kind: "bundle" }));
const loadPrograms = vi.fn(async () => ({ bundler: { bundle } }));
let fault: Fault;
let workerCount: number;

function startInSandbox() {
  const number = ++workerCount;
  let isOpen = false;
  const work = (message: ToGrader) => {
    isOpen ||= message.kind === "open";
    if (message.kind === "load") return { kind: "loaded", requirements };
    if (message.kind !== "grade") return "silence";
    return { kind: "graded", record: { ...requirements[message.index], status: isOpen ? "passed" : "error" } };
  };
  const port = {
    onmessage(_: object) {},
    postMessage(message: ToGrader) {
      const data = fault(message, number) || work(message);
      if (data !== "silence") setTimeout(() => port.onmessage({ data }), 10);
    },
  };
  return { port, end() {} };
}

const mocks = {
  "files/experiments.ts": {},
  "grader/own-tests.ts": { acceptsOwnTests: () => false },
  "assets/assets.ts": { loadPrograms, programsProgress },
  "grader/sandbox.ts": { startInSandbox },
};
let openBench: () => Workbench;

beforeAll(async () => {
  for (const [name, mock] of Object.entries(mocks)) vi.doMock(`../src/${name}`, () => mock);
  const { Workbench } = await import("../src/workbench/workbench.ts");
  openBench = () => {
    const bench = new Workbench(exercise);
    bench.start();
    return bench;
  };
});
afterAll(() => {
  for (const name of Object.keys(mocks)) vi.doUnmock(`../src/${name}`);
});

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal("localStorage", {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: stored.set.bind(stored),
  });
  vi.stubGlobal("location", { port: "" });
  vi.stubGlobal("document", { cookie: "" });
  vi.stubGlobal("navigator", { hardwareConcurrency: 2 });
  for (const name of ["dispatchEvent", "addEventListener", "removeEventListener"]) vi.stubGlobal(name, () => true);
  stored.clear();
  workerCount = 0;
  repair();
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

function repair(): void {
  fault = () => false;
  bundle.mockReset();
  loadPrograms.mockReset();
}

async function grade(bench: Workbench, waitMs = 600_000) {
  void bench.grade();
  await vi.advanceTimersByTimeAsync(waitMs);
  const isStored = [...stored.keys()].some((key) => key.endsWith(":grade"));
  return { summary: summarizeGrade(bench), problem: bench.problem.value, isStored };
}

const fullScore = { summary: "All requirements pass: 30 of 30 points.", problem: "", isStored: true };
const noScore = { summary: "Your code couldn't be graded, so there's no new score.", isStored: false };
const crash = { kind: "crashed", message: "boom" };

it("doesn't wait for a worker that never starts", async () => {
  fault = (_, worker) => worker > 1 && "silence";
  expect(await grade(openBench(), 1_000)).toEqual(fullScore);
});

it.each<[string, Fault]>([
  ["the first worker never starts", (_, worker) => worker === 1 && "silence"],
  ["only the first worker can start", (_, worker) => worker > 1 && crash],
  ["a worker crashes in a requirement", ({ kind }, worker) => kind === "grade" && worker === 2 && crash],
  ["both workers go silent in a requirement", ({ kind }, worker) => kind === "grade" && worker <= 2 && "silence"],
])("gives the full score although %s", async (_, injected) => {
  fault = injected;
  expect(await grade(openBench())).toEqual(fullScore);
});

it.each<[string, Fault, string]>([
  ["no worker starts", () => "silence", "The checker couldn't start."],
  ["all workers go silent", ({ kind }) => kind === "grade" && "silence", "The checker stopped responding."],
  [
    "a requirement throws in each worker",
    (message) => message.kind === "grade" && message.index === 2 && { kind: "error", message: "boom" },
    "The checker crashed (boom).",
  ],
  [
    "a worker crashes and can't be replaced",
    ({ kind }, worker) => (worker > 2 || (worker === 2 && kind === "grade")) && crash,
    "The checker couldn't start (boom).",
  ],
])("gives no score when %s, and tries again with the next grade", async (_, injected, problem) => {
  fault = injected;
  const bench = openBench();
  expect(await grade(bench)).toEqual({ ...noScore, problem: expect.stringContaining(problem) });
  repair();
  expect(await grade(bench)).toEqual(fullScore);
});

it.each([
  ["the download", loadPrograms],
  ["the compiler", bundle],
])("gives no score when %s fails, and tries again with the next grade", async (_, part) => {
  part.mockRejectedValue(new Error("boom"));
  const bench = openBench();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(bench.problem.value).toContain("boom");
  expect(await grade(bench)).toEqual({ ...noScore, problem: expect.stringContaining("boom") });
  repair();
  expect(await grade(bench)).toEqual(fullScore);
});

it("doesn't end a grade for the failure of one that was stopped", async () => {
  const bench = openBench();
  await vi.advanceTimersByTimeAsync(1_000);
  bundle.mockImplementationOnce(() => new Promise((_, reject) => setTimeout(reject, 105, new Error("boom"))));
  bench.files.write("shop.ts", "first");
  await grade(bench, 100);
  bench.files.write("shop.ts", "second");
  expect(await grade(bench)).toEqual(fullScore);
});

it.each<[Fault, string]>([
  [({ kind }) => kind === "replay" && "silence", "one of its handlers never finishes"],
  [() => "silence", "The checker couldn't start."],
])("blames a handler for a silent replay only if the worker has started: %#", async (injected, message) => {
  fault = injected;
  const outcome = openBench().replay({ token: "" }).catch(String);
  await vi.advanceTimersByTimeAsync(600_000);
  expect(await outcome).toContain(message);
});

it("gives a replay's worker the citations, so that it can mark the events that break the rule", async () => {
  const loadedByWorker = new Map<number, unknown>();
  let loadedForReplay: unknown;
  fault = (message, worker) => {
    if (message.kind === "load") loadedByWorker.set(worker, message.exercise);
    if (message.kind !== "replay") return false;

    loadedForReplay = loadedByWorker.get(worker);
    return { kind: "replayed" };
  };

  await Promise.all([openBench().replay({ token: "" }), vi.advanceTimersByTimeAsync(1_000)]);
  expect(loadedForReplay).toMatchObject({ citations: exercise.citations });
});

it("names the download's size in a summary that doesn't change as the bytes arrive", () => {
  const bench = openBench();
  for (const loadedBytes of [0, 3e6]) {
    programsProgress.value = { loadedBytes, totalBytes: 5.8e6 };
    expect(summarizeGrade(bench)).toBe("Downloading the checker (6 MB)…");
  }
  programsProgress.value = undefined;
});
