/** What a change to a class reports, and why one is refused: codes with data, and their wording for every caller. */
import { relative } from "node:path";
import { plural } from "@workbook/harness/internal";
import { quotePath } from "@workbook/launcher/internal/paths";
import { abbreviateTask } from "../downloads/store-download.ts";
import { describeEditedTable } from "../publish/uploads.ts";
import { maxCommentLength } from "../review/decision.ts";
import { describeHolder, type Holder } from "../storage/lock-class.ts";

/** A grade, with its student's name. */
type Whose = { name: string; task: string };
type TextKind = "comment" | "reason";

const whose = ({ name, task }: Whose) => `${name}, task ${abbreviateTask(task)}`;
const saved = (isRemoved: boolean) => (isRemoved ? "removed" : "saved");
const displayPath = (path: string) => quotePath(relative(process.cwd(), path));

/** Shortens a deadline to its minute and its offset. */
const formatSetting = (value = "none") => value.replace(/^([\d-]{10})T(\d\d:\d\d)[\d:.]*Z?/, "$1 $2 UTC");

const notices = {
  comment: (change: Whose & { isRemoved: boolean }) => `comment ${saved(change.isRemoved)} for ${whose(change)}`,
  "shared-comment": ({ count, isRemoved }: { count: number; isRemoved: boolean }) =>
    `comment ${saved(isRemoved)} for ${plural(count, "student")}`,
  points: (change: Whose & { points: string }) => `manual grade for ${whose(change)}: ${change.points || "none"}`,
  due: (change: Whose & { due: string }) => `extension for ${whose(change)}: ${change.due || "none"}`,
  "handed-in": (change: Whose & { time: string }) =>
    `submission time for ${whose(change)}: ${change.time || "as collected"}`,
  accept: ({ count, isAccepted }: { count: number; isAccepted: boolean }) =>
    `${count} ${count === 1 ? "entry" : "entries"} ${isAccepted ? "taken off" : "back on"} the list`,
  reviewed: (change: Whose & { isReviewed: boolean }) =>
    `${whose(change)}: ${change.isReviewed ? "reviewed" : "not reviewed"}`,
  "grade-changed": ({ from, to }: { from: number | null; to: number | null }) =>
    `the grade changed from ${from ?? "empty"} to ${to ?? "empty"}`,
  "points-warning": ({ warning }: { warning: string }) => warning,
  replaced: ({ what, old, isRemoved }: { what: TextKind; old: string; isRemoved: boolean }) =>
    `${isRemoved ? "removed" : "replaced"} the earlier ${what}: "${old}"`,

  waiting: (holder: Holder) => describeHolder(holder),
  setting: ({ path, from, to }: { path: string; from: string | undefined; to: string | undefined }) =>
    `setting ${path}: ${formatSetting(from)} → ${formatSetting(to)}`,
  roster: ({ note }: { note: string }) => note,
  "results-merged": ({ count }: { count: number }) =>
    `Resolved ${plural(count, "Git conflict")} in results/, where both sides graded the same work. Commit that folder.`,
  "forgotten-again": ({ names }: { names: readonly string[] }) =>
    `Removed a forgotten student's data, which a Git merge can bring back, from ${names.join(", ")}.\n` +
    "To enroll that student again, pass a new download of the class list.",
  "edited-table": describeEditedTable,
  "edited-submission": ({ student, task, copy }: { student: string; task: string; copy: string }) =>
    `The files of ${student} for ${task} were edited in the class's folder, but only what was handed in is graded.\n` +
    `The edited version is saved in ${displayPath(copy)}.\n` +
    `To see its score: npm run review -- ${task.replace(/-tests$/, "")} ${displayPath(copy)}\n` +
    "To let that count, set the grade with --points.",
};

const problems = {
  /** To replace the current value after all, repeat the decision with this version. */
  conflict: ({ current, yours }: { current: string; yours: string; version: string }) =>
    `this has changed since it was shown, so nothing was saved.\nNow: ${current || "none"}\nYours: ${yours || "none"}`,
  "too-long": ({ what, length }: { what: TextKind; length: number }) =>
    `the ${what} has ${length} characters, and the limit is ${maxCommentLength}; shorten it`,
  placeholder: ({ what, text }: { what: TextKind; text: string }) =>
    `the ${what} "${text}" is a placeholder, so nothing was changed; write what the student should read`,
  "no-reason": () => "a manual grade needs a reason, which the student can read",
  "no-lines": () => "the student's code doesn't have these lines any more; reload the page, and choose them again",
  "no-submission": ({ name, task }: Whose) => `${name} has no submission for ${task}; pass its download first`,
  "no-grade": ({ student, task }: { student: string; task: string }) =>
    `the class has no ${student} with ${task}; if it has this task, pass its submissions first`,
  invalid: ({ text, advice }: { text: string; advice: string }) => `"${text}" is invalid: ${advice}`,
};

type Coded<Texts extends Record<string, (data: never) => string>> = {
  [Code in keyof Texts]: { readonly code: Code } & (Parameters<Texts[Code]> extends [infer Data] ? Data : unknown);
}[keyof Texts];

export type Notice = Coded<typeof notices>;
export type Problem = Coded<typeof problems>;

export function describeNotice(notice: Notice): string {
  return (notices[notice.code] as (data: Notice) => string)(notice);
}

/** A decision that was not recorded. */
export class Refusal extends Error {
  readonly problem: Problem;

  constructor(problem: Problem) {
    super((problems[problem.code] as (data: Problem) => string)(problem));
    this.problem = problem;
  }
}
