/** A story's effect on its figure and its lesson, and what an author reads when it doesn't fit the run. */
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { splitDecision } from "@workbook/diagram/internal/test/support/runs";
import { writeFiles } from "@workbook/test-kit";
import { expect, it } from "vitest";
import { Project } from "../../src/check/rule.ts";
import { checkLessons, writeLessons } from "../../src/lessons/lessons.ts";
import { buildStoryFigure } from "../../src/lessons/stories/story-figure.ts";
import { parseStoryboard } from "../../src/lessons/stories/storyboard.ts";
import { read } from "../support/folder.ts";
import { lesson, records, toy, toyWorkbook } from "../support/toy-lesson.ts";

const run = await splitDecision();
const scenes = { "0 coordinator starts": "**It asks.**" };
const build = (story: object) =>
  buildStoryFigure(run, parseStoryboard({ title: "A split", scenes, ...story }, "split"));

it.each([
  [{ scenes: { ...scenes, "1 p2 receives": "**Yes.**" } }, /scene "1 p2 receives": .* event 1, which is: p1 receives/],
  [{ scenes: { ...scenes, "99 p1 votes": "**Yes.**" } }, /scene "99 p1 votes": the run has no event 99/],
  [{ scenes: { "1 p1 receives": "**Yes.**" } }, /first scene must start at event 0/],
  [{ scenes: { 0: "**Yes.**" } }, /split, scenes, 0: write this key like/],
  [{ scenes: undefined }, /at least one scene/],
  [{ span: {} }, /"span"/],
  [{ spans: { "p9 1-2": "waits" } }, /no lane "p9"; available: coordinator, p1/],
  [{ groups: { odd: ["p1", "p3"] } }, /must be neighbors/],
  [{ labels: { prepare: "ready?" } }, /only be shortened/],
  [{ skip: ["1-9"] }, /is a fault/],
  [{ values: { "p1 nothing": "x" } }, /p1 has no such value/],
])("rejects %j", (story, message) => {
  expect(() => build(story)).toThrow(message);
});

it("accepts a scene's key in which an earlier version calls a message a duplicate", () => {
  const figure = build({ scenes: { ...scenes, "1 p1 receives a duplicate of “prepare”": "**Yes.**" } });
  expect(figure.scenes).toHaveLength(2);
});

it("shows only the values that the story names", () => {
  const steps = run.steps.map((step, index) => ({ ...step, fields: `Node { count: ${index}, secret: ${index} }` }));
  const story = parseStoryboard({ title: "A split", scenes, values: { "p1 1 count": "{} so far" } }, "split");
  const notes = buildStoryFigure({ ...run, steps }, story).marks.flatMap(({ notes }) => notes);
  expect(notes).toEqual([{ text: "4 so far", style: "value" }]);
});

it("admits what it leaves out", () => {
  expect(build({ lanes: ["coordinator", "p1", "p2"], skip: [1] }).footnotes).toEqual([
    "Not shown: p3, 1 of the run's 9 events.",
  ]);
});

const pictures = `exercises/${toy}/pictures`;
const options = { grade: async () => records };

function workbookWithStory(name: string): string {
  return toyWorkbook({
    [lesson]: `<!-- counterexample: ${toy} mutant=counts-twice --><!-- /counterexample -->\n![States](pictures/states.svg)\n`,
    [`${pictures}/states.svg`]: "<svg/>",
    [`${pictures}/stories.yaml`]: `${name}:\n  title: Twice\n  scenes:\n    0 a starts: >\n      **It counts** again.\n`,
  });
}

it("writes the story's words into the lesson, and keeps the author's own files", async () => {
  const root = workbookWithStory("counts-twice");
  await writeLessons(root, options);

  expect(read(root, lesson)).toMatch(/!\[Twice\].*\n1\. \*\*It counts\*\* again\.\n/s);
  expect(["states.svg", "stories.yaml"].filter((file) => !existsSync(join(root, pictures, file)))).toEqual([]);
  expect(await checkLessons(root, options)).toEqual([expect.objectContaining({ ok: true })]);
});

it("names the scene if any of its events has changed, and doesn't draw the story over the new run", async () => {
  const root = workbookWithStory("counts-twice");
  await writeLessons(root, options);
  const text = `${pictures}/counts-twice.txt`;
  writeFileSync(join(root, text), read(root, text).replace(/^1\. .*/m, "1. a sleeps."));

  for (const command of [writeLessons, checkLessons])
    expect((await command(root, options))[0]?.detail).toMatch(
      /scene "0 a starts": the run has changed\s+was: 1. a sleeps/,
    );
});

it("redraws a story whose events only differ in how they word a repeated message", async () => {
  const root = workbookWithStory("counts-twice");
  await writeLessons(root, options);
  const text = `${pictures}/counts-twice.txt`;
  const current = read(root, text);
  writeFileSync(join(root, text), current.replace(/^(1\. .*)\.$/m, "$1 again."));

  await writeLessons(root, options);
  expect(read(root, text)).toBe(current);
});

it("reports a story whose name is misspelled", async () => {
  const results = await writeLessons(workbookWithStory("count-twice"), options);
  expect(results.at(-1)?.detail).toMatch(/no picture is called "count-twice".*counts-twice/);
});

it("neither checks nor removes the backups that an update has left", async () => {
  const root = workbookWithStory("counts-twice");
  const backups = { "README.mine.md": "<!-- unknown: x --><!-- /unknown -->", [`${pictures}/states.svg.mine-2`]: "" };
  await writeLessons(writeFiles(root, backups), options);

  expect(await checkLessons(root, options)).toEqual([expect.objectContaining({ ok: true })]);
  expect(new Project(root).matching(/\.mine/)).toEqual([]);
  expect(Object.keys(backups).filter((path) => !existsSync(join(root, path)))).toEqual([]);
});
