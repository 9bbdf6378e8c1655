/**
 * A property of generated classes: a student is listed if, and only if, the grade depends on more than code that was
 * plainly on time, plainly late or plainly missing. Each student lives through one scenario over two downloads, and the
 * scenario knows the points and whether they need a look.
 *
 * @module-tag thorough
 */
import fc from "fast-check";
import { expect, test } from "vitest";
import {
  code,
  course,
  first,
  gradebook,
  moodleDay,
  names,
  onCanvas,
  onMoodle,
  type Row,
  stubCourse,
  worksheet,
  zip,
} from "./class-course.ts";

stubCourse();

/** What the platform has of a student at one download. */
interface State extends Row {
  readonly files?: Readonly<Record<string, string | Buffer>>;
  /** The day on which the files were packed. */
  readonly packed?: number;
  readonly isLate?: boolean;
}

interface Scenario {
  readonly name: string;
  readonly only?: "canvas" | "moodle";
  readonly before: State;
  /** The state at the second download, if it has changed. */
  readonly after?: State;
  /** Options that the instructor types for this student between the downloads. */
  readonly options?: readonly string[];
  /** The points out of 100 that count in the end; `null` for an empty grade. */
  readonly points: number | null;
  readonly isListed: boolean;
}

/** All scenarios for a student whose code earns `earned` points, and who is `days` late where that applies. */
function scenarios(earned: number, days: number): Scenario[] {
  const files = code(earned);
  const on = 10 + days;
  const reduced = (earned * (10 - days)) / 10;
  const late = { files, packed: on, on, isLate: true, status: `Submitted for grading - ${days} days late` };
  const missing = { status: "No submission - Assignment is overdue by: 6 days", on: 0 };
  const extended = `Submitted for grading - Extension granted until: ${moodleDay(on)}`;
  const byHand = ["--points", "35%", "--reason", "shown in person"];
  const routine = [
    { name: "on time", before: { files }, points: earned },
    { name: "plainly late", only: "moodle", before: late, points: reduced },
    { name: "plainly missing", before: missing, points: 0 },
    { name: "only the file to change", before: { files: { "shop.ts": `// earns ${earned}` } }, points: earned },
    { name: "the same grade on the platform", before: { files, grade: `${earned / 5}` }, points: earned },
    { name: "graded manually", before: { files: code(undefined) }, options: byHand, points: 35 },
    { name: "an extension in the class", before: late, options: ["--due", `2020-03-${on}`], points: earned },
    { name: "packed in time, uploaded late", only: "moodle", before: { ...late, packed: 9 }, points: reduced },
    { name: "an extension in Moodle", only: "moodle", before: { ...late, status: extended }, points: earned },
  ] as const;
  const listed = [
    { name: "does not load", before: { files: code(undefined) }, points: 0 },
    { name: "lacks a file", before: { files: { "customer.ts": `// earns ${earned}` } }, points: earned },
    { name: "two copies", before: { files: { ...files, ...code(5, first, "backup/old/") } }, points: earned },
    { name: "another task", before: { files: code(earned, "01-two-phase-commit") }, points: null },
    { name: "another grade on the platform", before: { files, grade: "19.5" }, points: earned },
    { name: "a grade on the platform and no work", before: { ...missing, grade: "18" }, points: 0 },
    { name: "worse work later", before: { files }, after: { files: code(5) }, points: 5 },
    { name: "work after a 0", before: missing, after: late, points: reduced },
    { name: "a useless upload later", before: { files }, after: { files: { "customer.ts": "//" } }, points: earned },
    { name: "work after points by hand", before: missing, options: byHand, after: { files }, points: 35 },
    { name: "marked late, packed in time", only: "canvas", before: { ...late, packed: 9 }, points: earned * 0.9 },
    { name: "uploaded at any time after it was packed", only: "canvas", before: late, points: reduced },
    { name: "a draft", only: "moodle", before: { files, status: "Draft (not submitted)" }, points: earned },
    { name: "submitted, but not downloaded", only: "moodle", before: {}, points: 0 },
    { name: "late without Moodle's mark", only: "moodle", before: { files, on }, points: reduced },
  ] as const;
  return [...routine.map((one) => ({ ...one, isListed: false })), ...listed.map((one) => ({ ...one, isListed: true }))];
}

async function downloadsOf(platform: string, students: readonly Scenario[], round: number) {
  const states = students.map(({ before, after }) => (round === 1 && after ? after : before));
  const uploads: Record<string, Buffer> = {};
  for (const [at, { files, packed, isLate }] of states.entries()) {
    const number = round === 1 && students[at]!.after ? 9100 : 9000;
    const name = platform === "canvas" ? onCanvas(at, "work.zip", number, isLate) : onMoodle(at, "work.zip");
    if (files) uploads[name] = await zip(files, packed);
  }
  const table = platform === "canvas" ? gradebook(states.map(({ grade = "" }) => grade)) : worksheet(states);
  return { [`Grades-DS-Warm-up (${round}).csv`]: table, [`submissions (${round}).zip`]: await zip(uploads) };
}

test.each(["canvas", "moodle"] as const)(
  "on %s, exactly the students with a doubtful grade are listed",
  async (platform) => {
    const kinds = scenarios(100, 1).flatMap(({ only = platform }, kind) => (only === platform ? kind : []));
    const facts = fc.record({ earned: fc.constantFrom(40, 70, 100), days: fc.integer({ min: 1, max: 5 }) });
    const seen = new Set<number>();
    const classes = fc.shuffledSubarray(kinds, { minLength: 15 });
    const property = fc.asyncProperty(classes, fc.infiniteStream(facts), async (drawn, stream) => {
      for (const kind of drawn) seen.add(kind);
      const students = drawn.map((kind) => {
        const { earned, days } = stream.next().value;
        return scenarios(earned, days)[kind]!;
      });
      const { download, update } = course();
      download(16, await downloadsOf(platform, students, 0));
      await update();
      for (const [at, { options }] of students.entries())
        if (options) await update("--student", names[at]!, ...options);
      download(17, await downloadsOf(platform, students, 1));
      const { points, reasons, look } = await update();
      const found = students.map(({ name }, at) => [name, points()[at], reasons()[at]!.length > 0]);
      expect(found).toEqual(
        students.map(({ name, points, isListed }) => [name, points && Math.round(points * 20) / 100, isListed]),
      );
      expect(look.filter(({ why, next }) => !why || !next)).toEqual([]);
    });
    await fc.assert(property, { seed: 1, numRuns: 3, endOnFailure: true });
    expect(seen.size).toBe(kinds.length);
  },
);
