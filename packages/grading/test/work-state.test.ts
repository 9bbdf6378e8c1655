import { expect, it } from "vitest";
import { isSolved, isStarterCode } from "../src/work-state.ts";

const passed = { status: "passed", outOf: 50 };

it.each([
  { grade: "a complete pass", records: [passed, passed], isComplete: true, solves: true },
  { grade: "a pass of one selected requirement", records: [passed], isComplete: false, solves: false },
  { grade: "an empty grade", records: [], isComplete: true, solves: false },
  { grade: "a todo", records: [passed, { status: "not-started", outOf: 50 }], isComplete: true, solves: false },
  {
    grade: "a failure without points",
    records: [passed, { status: "failed", outOf: 0 }],
    isComplete: true,
    solves: true,
  },
])("decides whether $grade solves an exercise", ({ solves, ...outcome }) => {
  expect(isSolved(outcome)).toBe(solves);
});

it.each([
  { change: "Windows' line endings and byte order mark", files: { "a.ts": "\uFEFFtodo\r\n" }, isStarter: true },
  { change: "an edit", files: { "a.ts": "done\n" }, isStarter: false },
  { change: "an added file", files: { "a.ts": "todo\n", "b.ts": "" }, isStarter: false },
  { change: "a deleted file", files: {}, isStarter: false },
])("decides whether code with $change is the starter", ({ files, isStarter }) => {
  expect(isStarterCode(new Map(Object.entries(files)), new Map([["a.ts", "todo\n"]]))).toBe(isStarter);
});
