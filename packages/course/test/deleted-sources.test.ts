/** A checkout can delete `src/` during a grade. An error in a reporter would then end Vitest and the dashboard. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import * as target from "@workbook/compiler/target";
import type { RequirementRecord } from "@workbook/grading";
import { describeTodo, locateTodos } from "@workbook/grading/report-text";
import { folderWith } from "@workbook/test-kit";
import { afterEach, describe, expect, it, vi } from "vitest";
import { readVersion } from "../src/graded-files.ts";
import { PassingRemarks } from "../src/passing-remarks.ts";
import { readWorkCode } from "../src/starter-code.ts";

const exercise = "00-warm-up";
const record = { exercise, status: "passed", message: "1: who ships?" } as RequirementRecord;
const { sourcesIn } = target;

afterEach(() => vi.restoreAllMocks());

describe.each(["before", "after"])("if src/ is deleted just %s it's listed", (moment) => {
  function createWork() {
    const root = folderWith({ [`exercises/${exercise}/src/shop.ts`]: 'console.log(todo("1: who ships?"));' });
    const dir = join(root, "exercises", exercise, "src");
    const deleteWork = () => rmSync(dir, { recursive: true });

    vi.spyOn(target, "sourcesIn").mockImplementationOnce((folder) => {
      if (moment === "before") deleteWork();
      const paths = sourcesIn(folder);
      if (moment === "after") deleteWork();
      return paths;
    });
    return { root, submission: { kind: "submission", dir } as const };
  }

  it("a passing grade has no remarks", async () => {
    expect(await new PassingRemarks().describe([record], createWork().submission)).toEqual([]);
  });

  it("the code has the version of an empty folder", () => {
    expect(readVersion(createWork().root, exercise)).toBe(readVersion(folderWith({}), exercise));
  });

  it("there is no code to compare with the starter", () => {
    expect(readWorkCode(createWork().root, exercise)).toEqual(new Map());
  });

  it("a todo is described without its file and line", () => {
    const { root, submission } = createWork();
    expect(describeTodo(root, record, submission)).toBe("1: who ships?");
  });

  it("no remaining todos are listed", () => {
    expect(locateTodos(createWork().root, exercise)).toEqual([]);
  });
});
