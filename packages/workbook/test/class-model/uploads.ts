/**
 * An instructor changes grades in two tasks, uploads them and downloads the table again, while a colleague edits cells
 * on the platform. After an upload, the platform has our grade or the student is listed for a cause, and no other cell
 * has changed. The one exception is an edit to one of our cells since the download.
 */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { lookAt, readClass } from "@workbook/classroom";
import fc from "fast-check";
import { expect, onTestFinished, vi } from "vitest";
import { code, course, day, first, names, onCanvas, onMoodle, second, secondTask, zip } from "../class-course.ts";
import { dateOf, type } from "./actions.ts";
import { type Cell, createCells, downloadTables, findCell, hasSubmitted, students } from "./gradebooks.ts";
import { type Form, importTable, type Position, type Write } from "./importers.ts";

/** What the instructor has decided about a grade, and knows of its cell. */
interface Grade extends Position {
  manualPoints?: number | undefined;
  /** The points of its one comment. */
  adjustment?: number | undefined;
  hasExtension?: boolean;
  /** The cell in the last download. */
  downloaded: Cell;
  /** Every value that the grade has had since that download. */
  values: Set<string>;
  /** A colleague has edited the cell since that download. */
  isEdited?: boolean;
}

interface Term {
  readonly form: Form;
  readonly files: ReturnType<typeof course>;
  readonly cells: readonly Cell[];
  readonly grades: readonly Grade[];
  minutes: number;
  hasUploaded: boolean;
  /** What the last command printed, and the students that it listed. */
  output: string;
  /** The output since all files last came with their steps, which aren't repeated for an unchanged file. */
  advice: string;
  listed: (Position & { readonly code: string })[];
}

/** The first task is over, and the second isn't due. An empty grade is "". */
function gradeOf(grade: Grade): string {
  const isMissing = grade.column === first && !grade.hasExtension;
  const earned = hasSubmitted(grade) ? 20 : isMissing ? 0 : "";
  const adjusted = earned === "" ? "" : Math.max(0, earned + (grade.adjustment ?? 0));
  return `${grade.manualPoints ?? adjusted}`;
}

/** A colleague's values differ from ours, because nobody can tell who wrote an equal one. */
const colleagueValues = (column: string) => ["3.5", "", column === first ? "12.5" : "0"];
const isColleagues = ({ column, text }: Write) =>
  text === "EX" || (text !== "" && colleagueValues(column).includes(text));

function passTime(term: Term): number {
  term.minutes += 2;
  vi.setSystemTime(day(14).getTime() + term.minutes * 60_000);
  return Date.now() / 1000;
}

async function run(term: Term, ...args: string[]): Promise<void> {
  passTime(term);
  term.output = stripVTControlCharacters(await type("class", term.files, ...args));
  term.advice = term.output.includes("(unchanged)") ? term.advice + term.output : term.output;
  for (const grade of term.grades) grade.values.add(gradeOf(grade));

  const data = readClass(term.files.dir);
  term.listed = lookAt(data).map(({ student, task = "", reason }) => {
    return { student: data.students.findIndex(({ id }) => id === student), column: task, code: reason.code };
  });
}

async function downloadAgain(term: Term, ...args: string[]): Promise<void> {
  passTime(term);
  const tables = Object.entries(downloadTables(term.form, term.cells));
  const files = Object.fromEntries(tables.map(([name, text]) => [`${name} (${term.minutes}).csv`, text]));
  term.files.download(14, files, term.minutes);

  for (const grade of term.grades)
    Object.assign(grade, { downloaded: { ...findCell(term.cells, grade)! }, values: new Set(), isEdited: false });
  term.hasUploaded = false;
  await run(term, ...Object.keys(files).map((name) => join(term.files.downloads, name)), ...args);
}

/** The instructor does what the command says, and no more. */
const says = ({ advice }: Term, step: string) => advice.replace(/\s+/g, " ").includes(step);
const mustDownloadFirst = (term: Term) => term.hasUploaded && says(term, "if you've uploaded since, download");

/** Imports every table that the command names into these cells, and checks the invariants. */
function uploadInto(cells: readonly Cell[], term: Term): void {
  const now = passTime(term);
  const announcements = [...term.output.matchAll(/^Upload +(\S+\.csv), with (\d+) grade/gm)];
  const hasUnknownEdit = term.grades.some((grade) => grade.isEdited && isOurs(grade));
  const ignoresTimes = says(term, "check Allow updating records");
  const stateOf = (position: Position) => ({ ...findCell(cells, position)!, ...(ignoresTimes && { modifiedAt: 0 }) });

  for (const [, file = "", count] of announcements) {
    const table = readFileSync(resolve(file), "utf8");
    // Only the import tells of a lock in Moodle's gradebook.
    if (says(term, "unlock that grade"))
      for (const write of importTable(term.form, table)) findCell(cells, write)!.isLocked = false;

    const writes = importTable(term.form, table, stateOf);
    if (!hasUnknownEdit) expect(writes.length, `the number of grades that arrive from ${file}`).toBe(Number(count));

    for (const write of writes) {
      const grade = findCell(term.grades, write);
      expect(grade !== undefined && isOurs(grade), `no other cell changes, but ${describe(write)} does`).toBe(true);
      Object.assign(findCell(cells, write)!, { text: write.text, modifiedAt: now });
    }
  }

  // Moodle's gradebook tells the instructor of such an edit, and imports nothing.
  if (hasUnknownEdit && term.form === "moodle") return;
  for (const grade of term.grades.filter(({ isEdited }) => !isEdited))
    expectGradeOrCause(grade, findCell(cells, grade)!, term);
}

const isMoodle = (form: Form) => form === "worksheet" || form === "moodle";
const describe = ({ student, column }: Position) => `the cell of ${names[student]} in ${column}`;

/** Without a grade of ours, a cell should have what a colleague has entered. An excuse always stays. */
function expectedText({ downloaded }: Grade, value: string): string {
  return downloaded.text === "EX" || (value === "" && isColleagues(downloaded)) ? downloaded.text : value;
}

/** Whether the cell differs from the download, or did in an export since. */
function isOurs(grade: Grade): boolean {
  return [...grade.values].some((value) => expectedText(grade, value) !== grade.downloaded.text);
}

function expectGradeOrCause(grade: Grade, cell: Cell, { form, listed }: Term): void {
  const codes = listed.filter((one) => findCell([one], grade)).map(({ code }) => code);
  const expected = expectedText(grade, gradeOf(grade));
  const causes = {
    "upload-locked": cell.isLocked,
    "upload-cannot-clear": form === "worksheet" && expected === "",
    "upload-capped": isMoodle(form) && Number(expected) > 20 && cell.text === "20",
  };
  const hasCause = Object.entries(causes).some(([code, applies]) => applies && codes.includes(code));
  if (!hasCause) expect(cell.text, `${describe(grade)}, listed for [${codes}]`).toBe(expected);

  // An empty cell may or may not be a colleague's work.
  const { downloaded } = grade;
  const replacesEdit = isColleagues(downloaded) && cell.text !== downloaded.text;
  if (downloaded.text !== "" || downloaded.modifiedAt === 0)
    expect(codes.includes("upload-replaces"), `${describe(grade)} is listed as replaced`).toBe(replacesEdit);
}

/** `where` chooses a grade or a cell, and `what` a value. */
type Command = (term: Term, where: number, what: number) => Promise<void> | void;

const pick = <One>(items: readonly One[], choice: number) => items[choice % items.length]!;
const decide = (term: Term, { student, column }: Position, ...options: string[]) =>
  run(term, "--task", column, "--student", names[student]!, ...options);

const commands = {
  async upload(term) {
    if (mustDownloadFirst(term)) await downloadAgain(term);
    uploadInto(term.cells, term);
    term.hasUploaded = true;
  },

  downloadAgain: (term) => downloadAgain(term),

  colleagueEditsCell(term, where, what) {
    const cell = pick(term.cells, where);
    cell.text = pick([...colleagueValues(cell.column), ...(term.form === "canvas" ? ["EX"] : [])], what);
    cell.modifiedAt = passTime(term);
    // In Moodle's gradebook, an edit overrides the assignment's grade, and the colleague can lock it too.
    cell.isLocked = isMoodle(term.form) && what % 2 === 0;

    const grade = findCell(term.grades, cell);
    if (grade) grade.isEdited = true;
  },

  giveGrade(term, where, what) {
    const grade = pick(term.grades, where);
    grade.manualPoints = pick([7, 20, 22], what);
    return decide(term, grade, "--points", `${grade.manualPoints}/20`, "--reason", "seen");
  },

  async withdrawGrade(term, where) {
    const manualGrades = term.grades.filter(({ manualPoints }) => manualPoints !== undefined);
    if (manualGrades.length === 0) return;

    const grade = pick(manualGrades, where);
    grade.manualPoints = undefined;
    await decide(term, grade, "--points", "");
  },

  /** Sets the points of a comment in the first task, or removes it. */
  adjust(term, where, what) {
    const grade = pick(
      term.grades.filter(({ column }) => column === first),
      where,
    );
    grade.adjustment = grade.adjustment !== undefined && what % 2 === 0 ? undefined : pick([-2, -5, 2], what);
    const points = grade.adjustment === undefined ? "" : `${grade.adjustment < 0 ? "" : "+"}${grade.adjustment}`;
    return decide(term, grade, "--adjust", points, "--reason", "The oral check");
  },

  /** An extension withdraws the 0 for missing work. */
  toggleExtension(term) {
    const grade = findCell(term.grades, { student: 2, column: first })!;
    grade.hasExtension = !grade.hasExtension;
    return decide(term, grade, "--due", grade.hasExtension ? dateOf(30) : "");
  },
} satisfies Record<string, Command>;

const counts = {
  upload: 6,
  downloadAgain: 4,
  colleagueEditsCell: 7,
  giveGrade: 5,
  withdrawGrade: 3,
  adjust: 5,
  toggleExtension: 2,
};
const kinds = Object.entries(counts).flatMap(([kind, count]) => Array(count).fill(kind) as (keyof typeof commands)[]);
const termLength = { minLength: kinds.length, maxLength: kinds.length };

async function startTerm(form: Form): Promise<Term> {
  const cells = createCells();
  const ownCells = cells.filter(({ column }) => column === first || column === second);
  const grades = ownCells.map((cell) => ({
    student: cell.student,
    column: cell.column,
    downloaded: cell,
    values: new Set<string>(),
  }));
  const nothingSaid = { output: "", advice: "", listed: [] };
  const term: Term = { form, files: course(), cells, grades, minutes: 0, hasUploaded: false, ...nothingSaid };

  const nameOf = form === "canvas" ? onCanvas : onMoodle;
  const work = await zip(code(100));
  const authors = students.filter((student) => hasSubmitted({ student, column: first }));
  const archive = await zip(Object.fromEntries(authors.map((student) => [nameOf(student, "work.zip"), work])));
  term.files.download(14, { "Warm-up.zip": archive });
  await downloadAgain(term, join(term.files.downloads, "Warm-up.zip"), ...secondTask);
  return term;
}

export async function checkUploads(form: Form, runs: { seed: number; numRuns: number }): Promise<void> {
  onTestFinished(() => {
    vi.useRealTimers();
  });

  const anyOrder = fc.noBias(fc.shuffledSubarray(kinds, termLength));
  const anyChoices = fc.noBias(fc.array(fc.tuple(fc.nat(17), fc.nat(11)), termLength));

  const property = fc.asyncProperty(anyOrder, anyChoices, async (order, choices) => {
    const term = await startTerm(form);

    for (const [step, kind] of order.entries()) {
      try {
        await (commands[kind] as Command)(term, ...choices[step]!);
        // The instructor could upload after any command, so try that on a copy of the platform.
        if (!mustDownloadFirst(term)) uploadInto(structuredClone(term.cells), term);
      } catch (cause) {
        throw new Error(`after command ${step + 1}, ${kind}: ${(cause as Error).message}`, { cause });
      }
    }
  });

  await fc.assert(property, { ...runs, endOnFailure: true });
}
