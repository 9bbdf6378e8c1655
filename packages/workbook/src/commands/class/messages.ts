/**
 * Formatting for messages to instructors. Students appear with both name and id: an id alone means little, but commands
 * take it.
 */

import { relative } from "node:path";
import type { ClassData, Look, Notice } from "@workbook/classroom/internal";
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
  // `--accept` doesn't apply to a comment.
  if (items.every(({ reason }) => reason?.code === "comment-stranded")) return list;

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
export function otherDueDatesText(dates: readonly Record<"task" | "deadline" | "ordinary", string>[]): string {
  const toMinute = (time: string) => `${time.slice(0, 10)} ${time.slice(11, 16)}`;
  const texts = dates.map(
    ({ task, deadline, ordinary }) =>
      `In Moodle, ${task} seems to be due on ${toMinute(ordinary)}, but the class's deadline counts: ${toMinute(deadline)}. ` +
      `If Moodle is right, pass --task ${task} --due ${toMinute(ordinary).replace(" ", "T")}, or correct the time zone in class.json.`,
  );
  return texts.map((text) => `\n${yellow(indented(text, 0))}\n`).join("");
}

/** Says where to find what a group's feedback leaves out. */
export function personalPagesText(pages: readonly Record<"student" | "name" | "task" | "file", string>[]): string {
  if (pages.length === 0) return "";

  const advice =
    "A whole group reads its feedback, so that leaves out a member's own comment, manual grade, extension and emailed work. Send these students their own pages:";
  const lines = pages.map(
    ({ student, name, task, file }) => `  ${withName(student, name)}  ${task}: ${displayPath(file)}`,
  );
  return `\n${indented(advice, 0)}\n${formatLines(...lines)}`;
}

export async function noticesText(notices: readonly Notice[]): Promise<string> {
  const { describeNotice } = await import("@workbook/classroom/internal");
  return notices.map((notice) => formatNotice(notice, describeNotice(notice))).join("");
}

const warnings = new Set<Notice["code"]>(["points-warning", "waiting", "forgotten-again", "edited-submission"]);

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
