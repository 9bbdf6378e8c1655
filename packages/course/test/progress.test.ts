/** The stored progress of a learner. */

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { createTempFolder } from "@workbook/test-kit";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { progressFile, readProgress, recordGrade, recordHint, recordReferenceShown } from "../src/progress.ts";
import { verdict, warmUp } from "./verdict.ts";

let folder: string;

beforeEach(() => {
  folder = createTempFolder("progress-");
});

describe("progress", () => {
  it("starts out empty", () => {
    expect(readProgress(folder).exercises).toEqual({});
  });

  it("keeps each requirement's last verdict, and a full grade replaces them all", () => {
    recordGrade(folder, [verdict("a", "failed"), verdict("gone", "passed")], true);
    recordGrade(folder, [verdict("a", "passed"), verdict("b", "failed")], true);
    recordGrade(folder, [verdict("b", "passed")], false);
    const { requirements, whole } = readProgress(folder).exercises[warmUp]!;
    expect(Object.entries(requirements).map(([id, { status }]) => [id, status])).toEqual([
      ["a", "passed"],
      ["b", "passed"],
    ]);
    expect(whole).toBe(true);
  });

  it("records the highest hint level, and whether the reference was shown", () => {
    recordHint(folder, warmUp, "voters", 2);
    recordHint(folder, warmUp, "voters", 1);
    recordReferenceShown(folder, warmUp);
    expect(readProgress(folder).exercises[warmUp]).toMatchObject({ hints: { voters: 2 }, shown: true });
  });

  it("doesn't fail a command when it can't be saved", () => {
    writeFileSync(join(folder, dirname(progressFile)), "a file in the place of the folder");
    const stderr = vi.spyOn(process.stderr, "write").mockReturnValue(true);
    const before = process.exitCode;
    recordGrade(folder, [verdict("a", "passed")], true);
    expect([stderr.mock.calls.join(), process.exitCode]).toEqual([
      expect.stringMatching(/^Your progress was not saved\. /),
      1,
    ]);
    process.exitCode = before;
    stderr.mockRestore();
  });

  it("reads a newer version's file, and preserves unknown fields", () => {
    recordGrade(folder, [verdict("a", "passed")], true);
    const file = join(folder, progressFile);
    const { exercises, ...rest } = JSON.parse(readFileSync(file, "utf8"));
    const requirements = { a: { ...exercises[warmUp].requirements.a, seconds: 3 } };
    const newer = {
      ...rest,
      language: "en",
      exercises: { [warmUp]: { ...exercises[warmUp], requirements, stars: 5 } },
    };
    writeFileSync(file, JSON.stringify(newer));
    recordHint(folder, warmUp, "voters", 1);
    expect(JSON.parse(readFileSync(file, "utf8"))).toMatchObject({
      language: "en",
      exercises: { [warmUp]: { stars: 5, requirements, hints: { voters: 1 } } },
    });
  });

  it("loses nothing when its file cannot be read", () => {
    const file = join(folder, progressFile);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, "{ half a fi");
    expect(readProgress(folder).exercises).toEqual({});
    recordHint(folder, warmUp, "voters", 1);
    const kept = readdirSync(dirname(file)).filter((name) => name.includes("unreadable"));
    expect(kept).toHaveLength(1);
    expect(readFileSync(join(dirname(file), kept[0]!), "utf8")).toBe("{ half a fi");
  });
});
