/**
 * A grade prints its failing run early. Ctrl-C keeps that failure without a score, and a save leaves nothing behind.
 * Moments are counted in the grade's own events.
 *
 * @module-tag thorough
 */

import { createHash } from "node:crypto";
import { EventEmitter } from "node:events";
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { root } from "@workbook/course/internal/installation";
import { type RequirementRecord, readMutants, reportSchema } from "@workbook/grading";
import { createTempFolder, waitUntil } from "@workbook/test-kit";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { inThisProcess, stateDir } from "./command.ts";

const warmUp = "00-warm-up";
const scratch = createTempFolder("cancelled-");
const dir = join(scratch, "src");
const json = join(scratch, "report.json");

/** Stands in for the file watcher, so that a save is noticed at an exact moment. */
const files = Object.assign(new EventEmitter(), { close: async () => {} });
/** Called when a grade starts, and after each requirement with its id. */
let onEvent: (event: string) => void;
/** Called after each grade that ran to its end. */
let onFinished: () => void;
/** What the real grader has reported, in order: "failure", or the visibility of a requirement that has ended. */
let reported: string[];
/** If set, the command gets no record from the first hidden requirement on, until this resolves. */
let stall: (() => Promise<void>) | undefined;
/** If set, the grade doesn't end after its last record until this resolves. */
let onEnd: (() => Promise<void>) | undefined;

vi.mock("@workbook/course/internal/watch-sources", () => ({
  watchSources: (_: unknown, onChange: (changes: []) => void) => files.on("all", () => onChange([])),
}));
vi.mock("../src/processes/shutdown.ts", async (importOriginal) => ({
  ...(await importOriginal<object>()),
  closeAndExit: (...closing: Promise<void>[]) => Promise.all(closing),
}));
vi.mock("@workbook/grading/run", async (importOriginal) => {
  const original = await importOriginal<typeof import("@workbook/grading/run")>();
  const runRequirements: typeof original.runRequirements = async (settings, onRecord, signal, early, ...rest) => {
    if (typeof early !== "object") throw new Error("the command must listen for early failures");
    const heldRecords: RequirementRecord[] = [];
    const countRecord: typeof onRecord = (record) => {
      onRecord?.(record);
      if (!signal?.aborted) onEvent(record.id);
    };
    const holdOrCount: typeof onRecord = (record) => {
      reported.push(record.visibility);
      const isHeld = stall && (record.visibility === "hidden" || heldRecords.length > 0);
      if (isHeld) heldRecords.push(record);
      else countRecord(record);
    };
    const onFailure: typeof early.onFailure = (...args) => {
      reported.push("failure");
      early.onFailure?.(...args);
    };

    const running = original.runRequirements(settings, holdOrCount, signal, { ...early, onFailure }, ...rest);
    onEvent("start");
    const run = await running;

    await stall?.();
    for (const record of heldRecords) countRecord(record);
    await onEnd?.();
    return run;
  };
  return { ...original, runRequirements };
});
vi.mock("../src/grade/grade-once.ts", async (importOriginal) => {
  const original = await importOriginal<typeof import("../src/grade/grade-once.ts")>();
  const gradeOnce: typeof original.gradeOnce = async (...args) => {
    const grade = await original.gradeOnce(...args);
    if (grade) setImmediate(onFinished);
    return grade;
  };
  return { ...original, gradeOnce };
});

beforeEach(() => {
  files.removeAllListeners();
  onEvent = () => {};
  onFinished = () => {};
  reported = [];
  stall = undefined;
  onEnd = undefined;
  rmSync(json, { force: true });
});

/** Writes the reference or a mutant. A new `edit` keeps the watch from reusing cached records. */
function write(version: string, edit = 0, folder = dir): void {
  cpSync(join(root, "solutions", warmUp, "src"), folder, { recursive: true });
  const { texts = {} } = readMutants(root, warmUp).find(({ name }) => name === version) ?? {};
  for (const [path, text] of Object.entries(texts)) writeFileSync(join(folder, path), text);
  writeFileSync(join(folder, "shop.ts"), `\nglobalThis.Math.abs(${edit});\n`, { flag: "a" });
}

function readOutput(): string {
  const { calls } = vi.mocked(process.stdout.write).mock;
  return stripVTControlCharacters(calls.map(([text]) => text).join(""));
}

function readReport(): string {
  if (!existsSync(json)) return "none";
  const [exercise] = reportSchema.parse(JSON.parse(readFileSync(json, "utf8"))).exercises;
  return exercise!.requirements.map(({ id, status, message }) => `${id} ${status} ${message}`).join("\n");
}

/** Presses Ctrl-C for the command, without reaching Vitest's own handlers. */
function interrupt(): void {
  process.listeners("SIGINT").at(-1)!("SIGINT");
}

function clearState(): void {
  for (const name of readdirSync(stateDir)) rmSync(join(stateDir, name), { recursive: true });
}

const grade = (...more: string[]) => inThisProcess("grade", "00", "--submission", dir, "--json", json, ...more);
/** What a watch says about the last failing run, and a run that the full grade has replaced. */
const preview = /(?<=^\n.*\n)([\s\S]*The full grade has found.*|.*last failing run.*(\n +(?!Steps:)\w.*)*)/;
const toWords = (text: string) => text.replace(preview, "").trim().split(/\s+/).join(" ");

it("saves at random moments never mix two grades", async () => {
  const versions = ["reference", "forgets-what-it-shipped", "answers-only-once"];
  const fresh = new Map<string, { words: string; report: string }>();
  for (const version of versions) {
    write(version);
    fresh.set(version, { words: toWords((await grade()).out), report: readReport() });
  }
  const randomBytes = [...createHash("sha512").update("seed 1").digest()];
  const pick = <T>(choices: readonly T[]) => choices[randomBytes.pop()! % choices.length]!;
  const saves = Array.from({ length: 14 }, (_, index) => ({
    version: pick(versions),
    edit: pick([0, 0, index]),
    // A grade has five events, so some saves come after its end.
    after: pick([1, 2, 3, 4, 5, 6, 6]),
  }));
  let version = versions.at(-1)!;
  let eventCount = 0;
  const expected: { words: string; report: string }[] = [];
  const actual: typeof expected = [];
  const save = () => {
    const next = saves.shift();
    if (!next) return interrupt();
    version = next.version;
    write(version, next.edit);
    files.emit("all");
  };
  let lastReport = readReport();
  const leftovers: string[] = [];
  onEvent = (event) => {
    eventCount = event === "start" ? 1 : eventCount + 1;
    if (readReport() !== lastReport) leftovers.push(readReport());
    if (eventCount === saves[0]?.after) save();
  };
  onFinished = () => {
    const output = readOutput();
    const text = output.slice(output.lastIndexOf(`\n${warmUp}  `)).replace(/cached: .*|Watching\..*/g, "");
    lastReport = readReport();
    actual.push({ words: toWords(text), report: lastReport });
    expected.push(fresh.get(version)!);
    save();
  };
  const { out } = await grade("--watch");
  expect(actual).toEqual(expected);
  expect(leftovers).toEqual([]);
  expect(out.match(/ of \d+ points/g)).toEqual(expected.map(() => " of 100 points"));
  expect(expected.length).toBeGreaterThan(2);
  expect(expected.length).toBeLessThan(10);
});

it("watch mode says whether the last failing run still fails before any requirement has finished", async () => {
  const versions = ["forgets-what-it-shipped", "reference"];
  const readGrade = () => readOutput().split(`\n${warmUp}  `).at(-1)!;
  const grades: string[] = [];
  write("forgets-what-it-shipped", 100);
  onFinished = () => {
    grades.push(readGrade());
    const next = versions.shift();
    if (!next) return interrupt();
    write(next, 101);
    files.emit("all");
  };

  // A single requirement has a single worker, so no search can overtake the replay.
  await grade("--watch", "--requirement", "once");

  expect(grades[1]).toMatch(/^.*\n {2}The last failing run still fails\./);
  expect(grades[1]!.match(/✗ The shop shipped order 1 twice/g)).toHaveLength(1);
  expect(grades[2]).toMatch(/^.*\n {2}The last failing run passes now\./);
});

it("a slip is named above the run, and below a full score", async () => {
  const gradeWithSlip = async (version: string) => {
    write(version);
    const source = readFileSync(join(dir, "shop.ts"), "utf8");
    writeFileSync(join(dir, "shop.ts"), source.replace("onOrder(", "onstart() {}\n  onOrder("));
    return (await grade()).out;
  };

  expect(await gradeWithSlip("forgets-what-it-shipped")).toMatch(
    /shop\.ts:\d+: `onstart` is never called[\s\S]*order 1/,
  );
  expect(await gradeWithSlip("reference")).toMatch(/100 of 100 points[\s\S]*Likely slip: .*`onstart`/);
});

it.each(["start", "once", "hasty"])("Ctrl-C after %s, with no failure shown, leaves no file", async (moment) => {
  write("reference");
  clearState();
  onEvent = (event) => event === moment && interrupt();
  const { out, code } = await grade();
  expect(out).toContain("stopped: ");
  expect(out).not.toMatch(/ points|replay:|page:/);
  expect([code, readReport(), readdirSync(stateDir)]).toEqual([130, "none", []]);
});

it("a grade survives the duplicate of Ctrl-C that npm forwards", async () => {
  write("forgets-what-it-shipped");
  let isStillHandled = false;
  onEvent = (event) => {
    if (event !== "start") return;
    // Unlike `listeners`, this includes the wrapper with which a `once` listener removes itself.
    const listener = process.rawListeners("SIGINT").at(-1)!;
    listener("SIGINT");
    isStillHandled = process.rawListeners("SIGINT").includes(listener);
  };

  const { code } = await grade();
  expect({ code, isStillHandled }).toEqual({ code: 130, isStillHandled: true });
});

it("the failing run of step 1 is known before a hidden result, and printed once without it", async () => {
  write("forgets-what-it-shipped");
  let earlyOutput = "";
  stall = async () => {
    await waitUntil("the failing run and its hint", () => readOutput().includes("hint:"), { readOutput });
    earlyOutput = readOutput();
  };
  const { out } = await grade();
  expect(reported.find((event) => event !== "public")).toBe("failure");
  expect(reported).toContain("hidden");
  expect(earlyOutput).toMatch(
    /Step 1 doesn't pass yet \(once\)\s+✗ The shop shipped order 1 twice\s+What must hold: .*\(rule 1[\s\S]*order 1[\s\S]*hint:/,
  );
  expect(out.match(/Step \d.*\(once\)/g)).toHaveLength(1);
  expect(out.split("\n").slice(-20).join("\n")).toMatch(/#rule-1\s+hint:[\s\S]* of 100 points.*\n$/);
});

describe("stopping a grade of the learner's own code", () => {
  // Tests in other processes share the usual home, and expect a learner who hasn't started.
  const home = join(scratch, "home");
  const ownFolder = join(home, "exercises", warmUp, "src");
  const page = join(stateDir, "run-00.html");
  const run = async (...words: string[]) => (await inThisProcess(...words)).out;
  const readStored = () => JSON.parse(readFileSync(join(stateDir, "progress.json"), "utf8")).exercises[warmUp];

  /** Holds the grade back until it has shown a failure, and then acts. */
  function onFailureShown(act: () => void): void {
    stall = async () => {
      await waitUntil("a failure", () => readOutput().includes("hint:"), { readOutput });
      stall = undefined;
      act();
    };
  }

  beforeEach(() => {
    clearState();
    cpSync(process.env["WORKBOOK_TEST_HOME"]!, home, { recursive: true });
    vi.stubEnv("WORKBOOK_TEST_HOME", home);
    write("forgets-what-it-shipped", 0, ownFolder);
  });
  afterEach(() => vi.unstubAllEnvs());

  it.each([
    { mode: "a grade", options: [] },
    { mode: "a watch", options: ["--watch"] },
  ])("$mode keeps the shown failure in place of an older one, and no score", async ({ options }) => {
    write("answers-only-once", 0, ownFolder);
    await run("grade", "00");
    const before = readStored();
    write("forgets-what-it-shipped", 0, ownFolder);

    onFailureShown(interrupt);
    const { out, code } = await inThisProcess("grade", "00", "--json", json, ...options);

    const { stopped, ...after } = readStored();
    expect([code, readReport(), after]).toEqual([130, "none", before]);
    expect(out).toMatch(/replay -- 00 once\s+page: .*run-00\.html\s+stopped: /);
    expect(await run("replay", "00")).toContain("shipped order 1 twice");
    expect(await run("replay", "00", "once")).toContain("shipped order 1 twice");
    expect(readFileSync(page, "utf8")).toContain("shipped order 1 twice");
    expect(stopped.step).toBe(1);
  });

  it("hint goes by the step that the stopped grade showed", async () => {
    const exercise = { requirements: {}, whole: false, hints: {}, shown: false, stopped: { step: 3, failures: [] } };
    const progress = { schema: "workbook.progress/1", exercises: { "01-two-phase-commit": exercise } };
    writeFileSync(join(stateDir, "progress.json"), JSON.stringify(progress));

    expect(await run("hint", "01", "voters", "--level", "3")).toContain("--checkpoint 3");
  });

  it("--all keeps each failure that it has listed, until a grade finishes", async () => {
    onFailureShown(interrupt);
    await run("grade", "00", "--all");
    expect(await run("replay", "00", "once")).toContain("shipped order 1 twice");

    write("reference", 0, ownFolder);
    await run("grade", "00");
    expect((await inThisProcess("replay", "00")).code).toBe(1);
  });

  it("keeps the failure of an exercise that has finished, while the next one is being graded", async () => {
    onEnd = async () => {
      await waitUntil("the next exercise", () => readOutput().includes("\n01-"), { readOutput });
      interrupt();
    };
    await run("grade", "00", "01");

    expect(readStored().requirements).toEqual({});
    expect(await run("replay", "00")).toContain("shipped order 1 twice");
  });

  it("keeps nothing of a grade that a save has cancelled", async () => {
    onFailureShown(() => {
      files.emit("all");
      interrupt();
    });
    await run("grade", "00", "--watch");
    expect([existsSync(join(stateDir, "progress.json")), existsSync(page)]).toEqual([false, false]);
  });
});
