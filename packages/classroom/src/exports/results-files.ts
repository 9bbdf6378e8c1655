/**
 * The results of one submission as its student may see them, in the forms of Gradescope, PrairieLearn and GitHub. The exports of a class write the
 * bare forms. An autograder adds explanations, and holds back more before the deadline.
 */
import type { RequirementRecord } from "@workbook/grading";
import { type ClassSettings, type CollectedSubmission, lastMoment } from "@workbook/intake";
import type { Grade } from "../grade/gradebook.ts";
import { rounded } from "../grade/make-gradebook.ts";
import type { Result } from "../grade/results.ts";

/** The part of a record that platforms show. */
export type ToldRecord = Pick<
  RequirementRecord,
  "id" | "title" | "points" | "outOf" | "status" | "message" | "coverage" | "visibility"
>;

/** Tells whether students may see only the points of a requirement. */
export function isConcealed(settings: ClassSettings, record: ToldRecord): boolean {
  return record.visibility === "hidden" && settings.showHiddenRequirements === false;
}

/** The records for a student. One record stands for all concealed ones. It has the sum of their points, so that all points add up to the grade. */
export function toldRecords(settings: ClassSettings, records: readonly RequirementRecord[]): ToldRecord[] {
  const concealed = records.filter((record) => isConcealed(settings, record));
  const shown = records.filter((record) => !isConcealed(settings, record));
  if (concealed.length === 0) return shown;
  const sum = (key: "points" | "outOf") => concealed.reduce((total, record) => total + record[key], 0);
  const passed = concealed.filter(({ status }) => status === "passed").length;
  const hidden: ToldRecord = {
    id: "hidden",
    title: "hidden requirements",
    points: sum("points"),
    outOf: sum("outOf"),
    status: passed === concealed.length ? "passed" : "failed",
    message: `${passed} of ${concealed.length} passed`,
    coverage: "",
    visibility: "hidden",
  };
  return [...shown, hidden];
}

/** Joins the parts that apply, and leaves out the others. */
export function joined(separator: string, ...parts: readonly (string | false | undefined)[]): string {
  return parts.filter((part) => part).join(separator);
}

/** Removes the instructor's folders, and the advice after a semicolon, which is for the instructor. */
export function forStudent(problem: string): string {
  return problem
    .replace(/^[^:]*\/(?=[^/:]+(:| holds ))/, "")
    .replace(/;.*$/s, "")
    .replace("which this command cannot read", "which cannot be read");
}

/** `results.json` for Gradescope. `score` is the grade that counts, with lateness and points by hand. */
export function gradescopeResults(grade: Grade, result: Result | undefined, settings: ClassSettings) {
  const { status, penalty, override, final, worth } = grade;
  const late = penalty > 0 && `${penalty} of 100 points were taken off for lateness.`;
  const remark = override ? `${override.points} of 100 points were given by hand: ${override.reason}` : late;
  return {
    score: (final / worth) * 100,
    execution_time: Math.round((result?.elapsedMs ?? 0) / 1000),
    output: joined("\n", status !== "graded" && status, remark),
    visibility: "visible",
    stdout_visibility: "hidden",
    tests: toldRecords(settings, result?.records ?? []).map((record) => ({
      number: record.id,
      name: record.title,
      score: record.points,
      max_score: record.outOf,
      status: record.status === "passed" ? "passed" : "failed",
      output: joined("\n", record.message, record.coverage),
      visibility: record.visibility === "public" ? "visible" : "after_published",
    })),
  };
}

/** `results.json` for PrairieLearn. `score` is from 0 to 1. */
export function prairieLearnResults(grade: Grade, result: Result | undefined, settings: ClassSettings) {
  return {
    // PrairieLearn's manual, "Grading results": the score of a submission that is not gradable does not count.
    gradable: grade.status !== "refused" || grade.override !== undefined,
    score: grade.final / grade.worth,
    message: grade.override?.reason ?? "",
    tests: toldRecords(settings, result?.records ?? []).map(({ id, title, points, outOf, message, coverage }) => ({
      name: id,
      description: title,
      points,
      max_points: outOf,
      message,
      output: coverage,
    })),
  };
}

/** An autograder's outcome; `undefined` if it has failed. Without a result, nothing was graded: `submission` says why. */
export interface Graded {
  readonly submission: CollectedSubmission;
  readonly grade: Grade;
  readonly result: Result | undefined;
}

/** For work that the grader could not judge. The details are for the instructor. */
const noVerdict =
  "Your work was received, but could not be graded. This says nothing about your work, and costs no points. Your instructor can grade it again.";

/** Writes `results.json` for Gradescope, which hides and reveals requirements by its own clock. */
export function gradescopeFile(graded: Graded | undefined, settings: ClassSettings): object {
  // Without a score, Gradescope reports an error of the autograder, and records no 0.
  if (!graded || graded.grade.status === "fault")
    return { output: noVerdict, output_format: "text", stdout_visibility: "hidden" };
  const { grade, result } = graded;
  const shown = settings.showBeforeDeadline ?? "visible";
  const { tests, output, score: exact, ...results } = gradescopeResults(grade, result, settings);
  const score = rounded(exact);
  const isShown = (visibility: string) => shown === "all" || (shown === "visible" && visibility === "visible");
  return {
    ...results,
    score,
    // Gradescope shows no total while any requirement is hidden.
    output: joined("\n", shown === "points" && `${score} of 100 points`, explained(graded), result && output),
    // The text can quote code such as `Node<Order>`, which other formats take for HTML.
    output_format: "text",
    tests: tests.map((test) => ({ ...test, visibility: isShown(test.visibility) ? "visible" : "after_due_date" })),
  };
}

/** Characters of one text for PrairieLearn, which takes at most 1 MB of results. */
const mostForPrairieLearn = 10_000;

/** Writes `results.json` for PrairieLearn, which shows all that it is given. */
export function prairieLearnFile(graded: Graded | undefined, settings: ClassSettings, now: number): object {
  const short = (text: string) => shortened(text, mostForPrairieLearn);
  // This costs neither points nor an attempt. As an error of the format, PrairieLearn would show the reason a second time, without its lines.
  if (graded?.grade.status !== "graded")
    return { gradable: false, message: graded ? short(explained(graded)) : noVerdict };
  const told = visibleAt(now, graded, settings);
  const { tests, ...results } = prairieLearnResults(graded.grade, told.result, told.settings);
  return {
    ...results,
    output: short(explained(graded)),
    tests: tests.map((test) => ({ ...test, message: short(test.message), output: short(test.output) })),
  };
}

/** Characters of a comment, of which GitHub takes 65,536. */
const mostCharacters = 60_000;
/** Characters of one cell or paragraph. In Markdown, each can take up to eight. */
const mostOfText = 2_000;

/**
 * Writes the texts for GitHub, by the names of their files: a comment in Markdown for the student's commit, the state of the commit with one
 * line that describes it, and the cells after the repository's name in the instructor's table.
 */
export function githubFiles(graded: Graded | undefined, settings: ClassSettings, now: number) {
  if (!graded || graded.grade.status === "fault") {
    const row = `no verdict | ${graded ? cell(graded.result?.sentence ?? "") : "see the log"}`;
    return { "comment.md": noVerdict, state: "error", description: "not graded; this is not your fault", row };
  }
  const { grade, result } = graded;
  const points = `${Math.round((grade.final / grade.worth) * 10_000) / 100} of 100 points`;
  const told = visibleAt(now, graded, settings);
  const rows = toldRecords(told.settings, told.result?.records ?? []).map(
    ({ title, points, outOf, message }) => `| ${cell(title)} | ${points} of ${outOf} | ${cell(message)} |`,
  );
  const table = rows.length === 0 ? [] : ["| requirement | points | |\n| --- | --- | --- |", ...rows];
  const isFull = grade.final >= grade.worth;
  const missed = result?.records.filter(({ status }) => status !== "passed").map(({ id }) => id);
  return {
    "comment.md": fitting([`**${grade.task}: ${points}**\n`, plain(explained(graded)), "", ...table]),
    state: isFull ? "success" : "failure",
    // `grade.sh` reads this time, and grades the commit again when it has come.
    description: isFull || !told.moreAfter ? points : `${points}, more after ${told.moreAfter.replace(/\.\d+/, "")}`,
    row: `${points} | ${missed?.join(", ") ?? cell(explained(graded))}`,
  };
}

/** Joins as many lines as a comment can have. */
function fitting(lines: readonly string[]): string {
  let length = 0;
  const fit = lines.filter((line) => (length += line.length + 1) <= mostCharacters);
  return joined("\n", fit.join("\n"), fit.length < lines.length && "\nThe rest is too long for a comment.");
}

/** A text in one cell of a table. */
function cell(text: string): string {
  return plain(text).replaceAll("|", "\\|").replace(/\s+/g, " ");
}

/**
 * A text without effect in Markdown: no mention of people, no links, no tags. Parts of it come from submissions. GitHub looks for people,
 * issues and addresses after it has read character references, so only a character without width keeps it from finding them.
 */
function plain(text: string): string {
  return shortened(text, mostOfText).replace(/[\\`*_{}[\]<>&~]|[@#]|:(?=\/\/)|\bwww(?=\.)/gi, (found) =>
    /[@#:w]/i.test(found) ? `${found}&#8203;` : `&#${found.charCodeAt(0)};`,
  );
}

/** Cuts a text that is longer than a platform takes. */
function shortened(text: string, most: number): string {
  return text.length <= most ? text : `${text.slice(0, most - 1)}…`;
}

/** Explains the outcome to the student in full sentences; empty if the requirements say everything. */
function explained({ submission, result }: Graded): string {
  const { task, status, problems, lacks = [], leftOut } = submission;
  if (result && result.verdict !== "graded") return noVerdict;
  const notTaken = leftOut.length > 0 && `Not taken: ${leftOut.map(({ path, why }) => `${path} (${why})`).join(", ")}`;
  const missing = lacks.length > 0 && `Missing, and part of the starter: ${lacks.join(", ")}`;
  if (result) return joined("\n", unloadable(result.records), missing, notTaken);
  const reasons =
    status === "missing" ? ["Nothing was handed in."] : ["The files could not be graded.", ...problems.map(forStudent)];
  const next = `Next step: type npm run pack -- ${task.split("-")[0]} in the folder of the course, and hand in the archive that this command writes.`;
  return joined("\n", ...reasons, notTaken, next);
}

/** The reason why no requirement could run the code. Students need it even where they see points alone. */
export function unloadable([first, ...others]: readonly RequirementRecord[]): string {
  if (first?.status !== "failed" || first.states + first.transitions > 0) return "";
  const isShared = others.length > 0 && others.every(({ message }) => message === first.message);
  return isShared ? `Your code could not be run. ${first.message}` : "";
}

/**
 * Leaves out what students may not see now: before the last deadline of any student, platforms show the part that the class has chosen.
 * `moreAfter` is the time from which they may see more, if there is one.
 */
function visibleAt(now: number, { grade, result }: Graded, settings: ClassSettings) {
  const { due, extensions = {} } = settings.tasks[grade.task] ?? {};
  const last = Math.max(
    ...[due, ...Object.values(extensions)].map((at) => (at ? Date.parse(lastMoment(at)) : Infinity)),
  );
  const shown = now > last ? "all" : (settings.showBeforeDeadline ?? "visible");
  if (shown === "all" || (shown === "visible" && settings.showHiddenRequirements === false))
    return { settings, result };
  const moreAfter = last === Infinity ? undefined : new Date(last).toISOString();
  if (shown === "visible") return { settings: { ...settings, showHiddenRequirements: false }, result, moreAfter };
  return { settings, result: result && { ...result, records: [] }, moreAfter };
}
