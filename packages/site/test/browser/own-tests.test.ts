/** A reader writes tests on a lesson's page, and sees which mistakes they catch. */
import { readFileSync } from "node:fs";
import { readBlackBoxes } from "@workbook/grading";
import { root } from "@workbook/workbook";
import { expect, it } from "vitest";
import { extractSources, extractTests } from "../../src/files/archive.ts";
import { findRun, openFileMenu, openLesson, replaceLine } from "./one-lesson.ts";
import { keep } from "./screenshots.ts";
import { longWait } from "./waits.ts";
import { type Visit, visitSite } from "./whole-site.ts";

const exercise = "00-warm-up";
let visit: Visit;
visitSite((begun) => {
  visit = begun;
});

it("a reader's tests catch more bugs with more faults, and are included in the archive", async () => {
  const { page, bench, summary, complaints } = await openLesson(visit.browser, visit.site, { width: 1440 });
  const loaded = () => page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
  expect((await loaded()).filter((name) => name.includes("tests"))).toEqual([]);
  await openFileMenu(bench);
  await bench.getByRole("button", { name: "Write tests" }).click();
  const right = readBlackBoxes(root, exercise).filter(({ isRight }) => isRight).length;
  const wrong = readBlackBoxes(root, exercise).length - right;
  await bench.getByRole("button", { name: "Grade tests" }).click();
  await summary.filter({ hasText: new RegExp(`catch 0 of ${wrong} bugs.*unchanged copy.*"mine"`) }).waitFor(longWait);
  await findRun(bench).waitFor();
  await keep(page, "own-tests-copy");

  await replaceLine(
    bench,
    "@workbook/harness",
    `import { none } from "@workbook/harness"; import "@workbook/checker"; import "./visible.test.ts";`,
  );
  const caughtWith = async (faults: string) => {
    await replaceLine(bench, "toHold()", `expect(await explore(warmUp({ orders: 1 }), rules(1, ${faults}))).toHold();`);
    await bench.getByRole("button", { name: "Grade tests" }).click();
    // The note on changed tests goes together with the earlier verdict.
    await bench.getByText("You've changed your tests").waitFor({ ...longWait, state: "detached" });
    await summary.filter({ hasNotText: /Grading|should pass/ }).waitFor(longWait);
    const sentence = `^Your tests catch (\\d+) of ${wrong} bugs, and accept ${right} of ${right} correct implementations.$`;
    expect(await summary.textContent()).toMatch(new RegExp(sentence));
    return Number(new RegExp(sentence).exec((await summary.textContent())!)![1]);
  };
  const few = await caughtWith("none");
  await bench.getByRole("heading", { name: "The shortest counterexample for a bug they miss" }).waitFor(longWait);
  await findRun(bench).waitFor();
  await keep(page, "own-tests");
  expect(await caughtWith("{ ...none, duplicates: 1 }")).toBeGreaterThan(few);
  await openFileMenu(bench);
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    bench.getByRole("button", { name: "Download", exact: true }).click(),
  ]);
  const archive = [{ name: "work.zip", content: readFileSync(await download.path()) }];
  expect(extractTests(exercise, archive).get("mine.test.ts")).toContain("duplicates: 1");
  expect([...extractSources(exercise, archive).keys()]).toEqual(["customer.ts", "shop.ts"]);
  expect(complaints).toEqual([]);
  await page.close();
});
