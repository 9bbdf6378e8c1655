/** @module-tag course */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { createTempFolder, writeFiles } from "@workbook/test-kit";
import { expect, test } from "vitest";
import { classFolder, instructorSite, readClassSettings, writeReport } from "../src/index.ts";
import { gradedClass, task } from "./graded-class.ts";

const instructorPages = ["index.html", "instructor/ann.html"];

/** A course without a built site, and a class in which Ann fails the requirement `heard`. */
function course() {
  const root = createTempFolder("course-");
  const dir = gradedClass();
  const textOf = (path: string) => readFileSync(join(dir, "report", path), "utf8");
  const report = () => {
    writeReport(root, dir);
    const pages = new Map([...instructorPages, "students/ann.html"].map((path) => [path, textOf(path)]));
    return (path: string) => pages.get(path)!;
  };
  const set = (more: object) => {
    const { settings } = classFolder(dir);
    writeFileSync(settings, JSON.stringify({ ...JSON.parse(readFileSync(settings, "utf8")), ...more }));
    return settings;
  };
  return { root, report, set };
}

test("the instructor's pages link a failed requirement to its known mistakes once the site is built", () => {
  const { root, report } = course();
  const before = report();
  for (const path of instructorPages) expect(before(path)).not.toContain("review/");
  const page = join(instructorSite(root), "review", `${task}.html`);
  writeFiles(root, { [page.slice(root.length)]: "" });
  const after = report();
  for (const path of instructorPages) expect(after(path)).toContain(`<a href="${pathToFileURL(page)}#heard">`);
  expect(after("students/ann.html")).toBe(before("students/ann.html"));
});

test("links use the site's URL from the settings, which must be a web URL", () => {
  const { report, set } = course();
  const before = report();
  set({ instructorSite: "https://example.org/site/" });
  const after = report();
  for (const path of instructorPages)
    expect(after(path)).toContain(`<a href="https://example.org/site/review/${task}.html#heard">`);
  expect(after("students/ann.html")).toBe(before("students/ann.html"));
  const settings = set({ instructorSite: "javascript:alert(1)" });
  expect(() => readClassSettings(settings)).toThrow(
    expect.objectContaining({ code: "invalid-settings", fields: ["instructorSite"] }),
  );
});
