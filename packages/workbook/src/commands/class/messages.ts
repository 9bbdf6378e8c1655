/**
 * Formatting for messages to instructors. Students appear with both name and id: an id alone means little, but commands
 * take it.
 */

import { relative } from "node:path";
import type { ClassData, Look, Notice, Undelivered } from "@workbook/classroom/internal";
import { printable } from "@workbook/diagram";
import { quotePath } from "@workbook/launcher/internal/paths";
import { bold, dim, yellow } from "../../output/colours.ts";
import { indented } from "../../output/print.ts";

/** Formats a student's id with the name, such as `20417 (Baker, Tom)`. */
export function withName(id: string, name: string | undefined): string {
  return name === undefined || name === id ? id : `${id} (${printable(name)})`;
}

export async function attentionText(items: readonly Look[], data: ClassData): Promise<string> {
  if (items.length === 0) return "\nNo submissions need your attention.\n";

  const list = `\n${bold("Look at these students:")}\n${await reasonsText(items, data)}\n`;
  // `--accept` doesn't apply to a comment on a failure.
  const isAboutFailure = ({ reason, student }: Look) =>
    student === undefined && (reason?.code === "comment-stranded" || reason?.code === "comments-met");
  if (items.every(isAboutFailure)) return list;

  const advice = items[0]?.student
    ? "If a grade is correct as it is, --student NAME --accept takes it off this list."
    : "If this work should not be graded, --accept takes it off this list.";
  return `${list}${advice}\n`;
}

/** Lists each grade that needs attention once, grouped by next steps and then by reasons. */
export async function reasonsText(items: readonly Look[], { students }: ClassData): Promise<string> {
  const { groupByGrade, grouped } = await import("@workbook/classroom/internal");
  const names = new Map(students.map(({ id, name }) => [id, name]));
  const entries = groupByGrade(items).map((reasons) => ({
    ...reasons[0]!,
    why: reasons.map(({ why }) => why).join("; also, "),
    steps: [...new Set(reasons.map(({ next }) => next))].filter(Boolean),
  }));

  const lines = [...grouped(entries, ({ steps }) => steps.join()).values()].flatMap((group) => {
    const reasons = [...grouped(group, ({ task, why }) => (task ? `${task}: ${why}` : why))].map(
      ([why, itemsWithReason]) => {
        const studentList = itemsWithReason
          .flatMap(({ student }) => (student ? `${names.get(student) ?? "?"} (${student})` : []))
          .join("; ");
        return indented(`${studentList && `${yellow(printable(studentList))}, `}${printable(why)}`, 2);
      },
    );
    return [...reasons, ...group[0]!.steps.map((step) => indented(`→ ${printable(step)}`, 4))];
  });

  return lines.join("\n");
}

/** Says that Moodle shows the students another deadline than the one that counts. */
export async function otherDueDatesText(
  dates: readonly Record<"task" | "deadline" | "ordinary", string>[],
): Promise<string> {
  const { describeNotice } = await import("@workbook/classroom/internal");
  return dates
    .map((entry) => `\n${yellow(indented(describeNotice({ code: "other-due-date", ...entry }), 0))}\n`)
    .join("");
}

/** On a platform without archives of feedback, the list can have the whole class. */
const maxListedPages = 20;

/** Says where to find what no archive of feedback has. */
export async function undeliveredText(pages: readonly Undelivered[]): Promise<string> {
  const { grouped, undeliveredAdvice } = await import("@workbook/classroom/internal");

  const sections = [...grouped(pages, ({ cause }) => cause)].map(([cause, all]) => {
    const lines = all
      .slice(0, maxListedPages)
      .map(({ student, name, task, file }) => `  ${withName(student, name)}  ${task}: ${displayPath(file)}`);
    if (all.length > lines.length) lines.push(`  and ${all.length - lines.length} more; npm run review lists them all`);
    return `\n${indented(undeliveredAdvice[cause], 0)}\n${formatLines(...lines)}`;
  });
  return sections.join("");
}

export async function noticesText(notices: readonly Notice[]): Promise<string> {
  const { describeNotice } = await import("@workbook/classroom/internal");
  return notices.map((notice) => formatNotice(notice, describeNotice(notice))).join("");
}

const warnings = new Set<Notice["code"]>([
  "points-warning",
  "points-unused",
  "waiting",
  "forgotten-again",
  "edited-submission",
]);

export function formatNotice({ code }: Notice, text: string): string {
  return warnings.has(code) ? yellow(formatLines(text)) : formatLines(text);
}

export type Print = (text: string) => void;

/** The class commands print through this. Messages go to stderr when stdout carries JSON. */
export function createPrinter({ json }: { readonly json?: boolean }): Print {
  return (text) => {
    const stream = json ? process.stderr : process.stdout;
    stream.write(escapeControls(text));
  };
}

export const print = createPrinter({});

/** The codes that turn these styles on and off. There are none where colours aren't supported. */
const styleCodes = new Set([bold, dim, yellow].flatMap((style) => style(" ").split(" ")));

/** Any text may quote a download, so only line breaks and our own styles reach the terminal as they are. */
function escapeControls(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: a style's code starts with one.
  const parts = text.split(/(\n|\x1b\[\d+m)/);
  return parts.map((part) => (part === "\n" || styleCodes.has(part) ? part : printable(part))).join("");
}

/** A path as the instructor would type it: relative, and quoted if needed. */
export function displayPath(path: string): string {
  return quotePath(relative(process.cwd(), path));
}

/** Joins lines, escaping the control characters that untrusted names may contain. */
export function formatLines(...lines: readonly string[]): string {
  return lines.map((line) => `${line.split("\n").map(printable).join("\n")}\n`).join("");
}
