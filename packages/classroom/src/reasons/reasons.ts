/**
 * The reasons why a grade needs the instructor's attention: each is a code with data, from which this file makes the
 * sentence and the next step. Codes and the names of their data are stored in `notes.json`, so they never change. The
 * wording may.
 */
import { isDeepStrictEqual } from "node:util";
import { plural } from "@workbook/harness/internal";
import { type ClassSettings, describeProblem, type Problem, shortNameOf, toMessage } from "@workbook/intake/internal";
import * as z from "zod";
import { formatTime } from "./times.ts";

type Text = readonly [why: string, next: string];

/** A failure of the work with this hash. `detail` is the grader's own message, which is shown but never compared. */
type Failure = { hash: string; detail: string };

type Change = {
  from: number;
  /** The new grade, or the reason why it is empty. */
  to: number | string;
  by: keyof typeof causes;
  /** Present if a manual grade was removed rather than set. */
  isRemoved?: boolean;
  /** Present if the grader has changed. It names the two versions, if they differ. */
  detail?: string;
  /** The requirements that cost more points under the new grader. Present only if `--keep-grades` applies. */
  requirements?: readonly string[];
};

/** `from` is the grade that stays, and `to` what the changed grader would make of it. */
type PendingFall = Required<Pick<Change, "from" | "to" | "detail" | "requirements">>;

/**
 * Visible requirements on which a student loses points. `detail` is the version of the student's edition, if it's
 * known.
 */
type EditionLoss = { requirements: readonly string[]; detail: string };

/**
 * Lateness that may be understated. The grade uses `days`. If the download made on `absent.on` didn't have the upload
 * yet, the work was really at least `absent.days` late.
 */
type LowerBound = { days: number; absent?: { on: string; days: number } };

/** An entry of the log of decisions. */
type Decided = { at: string; by: string; kind: string; value: string };

/** One version of a comment. `points` are as the instructor would read them, and an empty text is a deletion. */
type CommentVersion = { at: string; by: string; text: string; points: string };

/** What a sentence needs to know about the class. */
interface Wording {
  /** The class's folder, as commands should name it. */
  readonly classPath: string;
  readonly formatTime: (iso: string) => string;
}

/** A comment that is stored under `names`, which no cluster has. Its failures are in `clusters`, as far as we know. */
type StrandedComment = { text: string; names: readonly string[]; clusters: readonly string[] };

/** The attempt that looks copied. */
type Suspect = { hash: string; isUncounted?: boolean };

/** The public solution that a submission matches. */
export interface Original {
  /** The variant's name. Absent for the reference. */
  readonly variant?: string;
  /** The step, if it's a checkpoint that matches. */
  readonly checkpoint?: number;
  /** The file, if only that matches. */
  readonly file?: string;
  /** How much of its code the submission has. */
  readonly percent: number;
}

const causes = {
  override: "graded manually",
  submission: "a new submission arrived",
  withdrawal: "emailed work was withdrawn",
  settings: "a deadline, a time or a setting changed",
  comments: "the points of its comments changed",
  regrade: "it was graded again",
  other: "it is lower than when it was last published",
  edit: "gradebook.json was edited, but each run computes it anew; set a grade with --points instead",
};

const checkPage = "check the student's page before you upload";
const checkFiles = "check the files on the student's page; ask for a new upload, or grade it manually";
const enterTime = "look up the time on your platform, and enter it with --handed-in";
const downloadAgain = "download the worksheet and the submissions again, or give an extension with --due";
const makeUpForEdition =
  "if the student couldn't have seen the failure, accept a new upload, set the grade with --points, or give the requirement the weight 0 in class.json";

const texts = {
  changed: describeChange,
  "would-fall": describePendingFall,
  "now-zero": ({ isMissing }: { isMissing: boolean }) => [
    `changed from empty to 0${isMissing ? ": no download has a submission" : ""}`,
    isMissing
      ? "if the student has submitted, download the submissions again; or give an extension with --due"
      : checkPage,
  ],
  "edition-differs": ({ requirements, detail }: EditionLoss) => [
    `loses points on ${requirements.join(", ")}, which differed in the student's edition${detail && `, version ${detail}`}`,
    makeUpForEdition,
  ],
  "passed-in-edition": ({ requirements, detail }: EditionLoss) => [
    `loses points on ${requirements.join(", ")}, but the archive says that the code passed in the student's edition${detail && `, version ${detail}`}`,
    makeUpForEdition,
  ],
  "edition-unrecorded": ({ requirements }: EditionLoss) => [
    `loses points on ${requirements.join(", ")}, which may have differed in the student's edition: the work seems to come from version 0.1.0, and this grader is stricter`,
    makeUpForEdition,
  ],
  /** A change that is stored as a sentence. */
  "changed-earlier": ({ text }: { text: string }) => [text, checkPage],
  "new-work-after-override": () => [
    "a new submission arrived after you set the grade manually, and your grade still counts",
    checkPage,
  ],
  "decisions-met": ({ decisions }: { decisions: readonly Decided[] }, wording: Wording) => [
    `decisions from different copies met in a Git merge: ${decisions.map((decision) => describeDecision(decision, wording)).join(", then ")}`,
    "the later one of each kind counts, and manual points outrank the rest; if that's wrong, decide again",
  ],
  /** `value` is the last extension in the log, and `current` the one in `class.json`. Either can be empty. */
  "extension-differs": ({ current, ...decision }: Omit<Decided, "kind"> & { current: string }, wording: Wording) => [
    `${describeDecision({ ...decision, kind: "due" }, wording)} doesn't count, because class.json has ${current ? `the extension ${wording.formatTime(current)}` : "no extension"} after a Git merge or an edit`,
    "to let it count, give the extension again with --due",
  ],
  /** `source` is the id of a task or a student. */
  "decisions-orphaned": ({ source, file }: { source: string; file: string }) => [
    `the decisions on ${source} don't count, because it's missing from ${file} after a Git merge or an edit`,
    `to let them count, add ${source} to ${file} again`,
  ],
  "comment-stranded": describeStrandedComment,
  /** Only a comment on a failure has a `cluster`. */
  "comments-met": (
    { versions, cluster }: { versions: readonly CommentVersion[]; cluster?: string },
    wording: Wording,
  ) => [
    `versions of one comment${cluster ? ` on failure group ${cluster}` : ""} met in a Git merge: ${versions.map((version) => describeVersion(version, wording)).join(", then ")}`,
    "the page has each text, and only the later points count; edit the comment to settle it",
  ],
  "comment-unread": ({ text }: { text: string }) => [
    `your comment "${text}" reaches nobody and counts for nothing, because its code is no longer this student's`,
    "if the work is another student's, comment on it there",
  ],
  "points-lapsed": ({ text, points }: Pick<CommentVersion, "text" | "points">) => [
    `${points} for "${text}" no longer counts, because it's about an attempt that doesn't`,
    "if it still applies, comment on the attempt that counts",
  ],
  "work-lost": (_: { hash: string }) => [
    "a Git merge dropped a submission from collected.json, and forget has emptied the download that had it",
    "download the submissions again, and pass them to the command",
  ],
  /** `at` is the time of a manual grade, so that accepting one doesn't hide the next. */
  "excused-with-points": ({ points, mark, at }: { points: number; mark: string; at?: string }) => [
    `is excused on the platform (${mark}), so the upload leaves out the ${plural(points, "point")} ${at ? "given manually" : "that the submission earns"}`,
    "to let the points count, remove the excuse there, and pass a new download of the table",
  ],
  "group-differs": ({ points }: { points: readonly number[] }) => [
    `the group has different grades for one file: ${points.join(", ")}`,
    "give all members the same extension, submission time or points",
  ],
  "upload-replaces": ({ before, after }: { before: string; after: string }) => [
    `the upload replaces ${before || "the grade that was cleared"} on the platform with ${after || "no grade"}`,
    "to keep the platform's grade, set it manually with --points",
  ],
  "upload-leaves": ({ before }: { before: string }) => [
    `has no grade any more, but keeps the ${before} that someone entered on the platform`,
    "if that shouldn't count, delete it there",
  ],
  "upload-locked": ({ after }: { after: string }) => [
    `${after ? `doesn't get the grade ${after}` : "keeps a withdrawn grade"}, because the grade is locked or overridden in Moodle's gradebook`,
    "change it there by hand, or remove the lock or the override and pass a new download of the worksheet",
  ],
  "upload-cannot-clear": () => [
    "has no grade any more, but Moodle's worksheet can't remove the one from an earlier upload",
    "delete the grade in Moodle by hand, and pass a new download of the worksheet",
  ],
  "upload-capped": ({ points, max }: { points: number; max: number }) => [
    `the upload has ${max} instead of ${points}, because Moodle's import accepts no grade above the maximum`,
    "add the extra credit in Moodle's gradebook",
  ],
  "not-in-upload": () => ["is not in the upload", "if the student is in the course, download the table again"],
  resubmitted: () => ["resubmitted since grading: grade the class again", ""],
  refused: describeRefusal,
  "no-verdict": ({ detail }: Failure) => [
    `no verdict: ${detail}`,
    "try again with --retry, or read the code and grade it manually",
  ],
  "missing-files": ({ files }: { files: readonly string[] }) => [
    `the submission is missing ${files.join(" and ")}`,
    checkFiles,
  ],
  "unchanged-starter": () => ["submitted the unchanged starter", checkFiles],
  "does-not-run": ({ detail }: Failure) => [`the submission does not run: ${detail}`, checkFiles],
  "left-out": ({ path, problem }: { path: string; problem: Problem }) => [
    `${path} was left out: ${describeProblem(problem)}`,
    checkFiles,
  ],
  remark: describeRemark,
  copy: describeCopy,
  /** It names nobody, so that forgetting a student leaves no trace in a classmate's note. */
  identical: ({ others, ...attempt }: Suspect & { others: number }) => [
    `handed in exactly the same files (${attempt.hash.slice(0, 8)}) as ${plural(others, "other student")}${describeAttempt(attempt)}`,
    "see Similar submissions in the report, and ask the students about it",
  ],
  "missing-disputed": ({ status }: { status: string }) => [
    `gets 0 for missing work, but Moodle says "${status}"`,
    downloadAgain,
  ],
  "maybe-in-group": () => [
    "gets 0 for missing work, but may be in a group whose upload was not collected",
    "download the group list and pass it to the command",
  ],
  draft: ({ status }: { status: string }) => [
    `was graded, but Moodle says "${status}"`,
    "if the draft should not count, set the grade manually",
  ],
  "due-earlier": ({ due }: { due: string }) => [
    `is due on ${due.slice(0, 10)} at ${due.slice(11, 16)} in Moodle, but the class's later deadline counts`,
    "check the deadline and the time zone in class.json; if Moodle is right about this student, grade late work manually",
  ],
  "due-doubtful": ({ due, isCounted }: { due: string; isCounted: boolean }) => [
    `is due on ${due.slice(0, 10)} at ${due.slice(11, 16)} in Moodle, which ${isCounted ? "counts as an override, but may be the assignment's ordinary date" : "counts as the assignment's ordinary date, but may be an override"}`,
    `see Overrides in Moodle's assignment; if the student has ${isCounted ? "none, set the grade with --points" : "one, give the extension with --due"}`,
  ],
  "attempts-differ": () => ["the worksheet and the submissions show different attempts", downloadAgain],
  "timely-work-unused": (_: { hash: string }) => [
    "a late attempt counts, although an earlier one was on time",
    'to let the earlier one count, set "attempt" in class.json to "best" or "last on time", or grade it manually',
  ],
  "unknown-time": () => ["the submission time is unknown, so it does not count as late", enterTime],
  "lateness-disputed": ({ isLate, status }: { isLate: boolean; status: string }) => [
    `counts as ${isLate ? "late" : "on time"}, but Moodle says "${status}"`,
    "check the deadline and the time zone in class.json, or give an extension with --due",
  ],
  "lateness-guessed": ({ isLate }: { isLate: boolean }) => [
    `Canvas does not say how late the submission is, so it counts as ${isLate ? "1 day late" : "on time"}`,
    enterTime,
  ],
  "lateness-lower-bound": describeLowerBound,
  "lateness-unconfirmed": ({ platform }: { platform: string }) => [
    `is late according to its file dates, which ${platform} does not confirm`,
    enterTime,
  ],
  "emailed-time": ({ isLate }: { isLate: boolean; hash: string }) => [
    `the emailed work ${isLate ? "is late according to its file dates" : "has no date, so it does not count as late"}`,
    "to let another time count, enter it with --handed-in",
  ],
  unmatched: ({ source, problem }: { source: string; problem: Problem }) => {
    const [fact, advice = ""] = toMessage(problem);
    return [`${source}: ${fact}`, advice];
  },
} satisfies Record<string, (data: never, wording: Wording) => Text>;

function describeChange({ from, to, by, isRemoved, detail, requirements }: Change, { classPath }: Wording): Text {
  const cause = detail === undefined ? causes[by] : `the grader changed${detail && ` from ${detail}`}`;
  const change = `from ${from} to ${typeof to === "number" ? to : `empty (${to})`}`;
  if (isRemoved) return [`changed ${change}: the manual grade was removed`, checkPage];
  if (!requirements) return [`changed ${change}: ${cause}`, checkPage];

  const amount = typeof to === "number" ? ` by ${Number((from - to).toFixed(2))},` : "";
  const losses = requirements.length === 0 ? "" : `, on ${requirements.join(", ")}`;
  return [
    `falls${amount} ${change}${losses}: ${cause}`,
    `to keep the earlier grades: npm run class -- ${classPath} --keep-grades`,
  ];
}

function describePendingFall({ from, to, detail, requirements }: PendingFall, { classPath }: Wording): Text {
  const outcome = typeof to === "number" ? `gives ${to}` : `reaches ${to}`;
  const losses = requirements.length === 0 ? "" : `, with fewer points on ${requirements.join(", ")}`;
  return [
    `keeps ${from} for now: the grader changed${detail && ` from ${detail}`}, and ${outcome}${losses}`,
    `to keep the earlier grades for good, pass --keep-grades; to publish the lower ones: npm run class -- ${classPath} --no-keep-grades`,
  ];
}

function describeStrandedComment({ text, names, clusters }: StrandedComment, { classPath }: Wording): Text {
  const command = `npm run class -- ${classPath} --cluster`;
  const place =
    clusters.length > 0
      ? `its failures are now in ${clusters.join(", ")}, so check who else is, and comment there again`
      : "if it still applies, comment again on a failure group of the report's first page";
  return [
    `a regrade changed the failing runs, so this comment no longer reaches all of its students: "${text}"`,
    `${place}: ${command} ${clusters.join() || "NAME"} --comment TEXT; then take it off this list: ${command} ${names.join()} --comment ""`,
  ];
}

function describeDecision({ at, by, kind, value }: Decided, { formatTime }: Wording): string {
  const phrases: Readonly<Record<string, string>> = {
    email: `emailed work ${value}`,
    "keep-grades": value ? "--keep-grades" : "--no-keep-grades",
  };
  const isTime = kind === "due" || kind === "handed-in";
  return `${phrases[kind] ?? `--${kind} "${isTime ? formatTime(value) : value}"`} (${by}, ${formatTime(at)})`;
}

function describeVersion({ at, by, text, points }: CommentVersion, { formatTime }: Wording): string {
  const content = text === "" ? "its deletion" : `${points && `${points} `}"${text}"`;
  return by === "" ? content : `${content} (${by}, ${formatTime(at)})`;
}

function describeAttempt({ isUncounted }: Suspect): string {
  return isUncounted ? ", in an attempt that doesn't count" : "";
}

function describeCopy(original: Original & Suspect): Text {
  if (original.checkpoint !== undefined)
    return [
      `matches ${describeOriginal(original)} (${original.percent}% of its code), which the full course offers to learners who are stuck${describeAttempt(original)}`,
      "if your class may not use checkpoints, ask the student about it; a learner's edition has none",
    ];

  return [
    `has ${original.percent}% of the code of ${describeOriginal(original)}, which is public${describeAttempt(original)}`,
    "compare the code on the student's page, and ask the student about it; hints and checkpoints reveal code of the reference too",
  ];
}

export function describeOriginal({ variant, checkpoint, file }: Original): string {
  if (checkpoint !== undefined) return `the checkpoint of step ${checkpoint}`;

  const solution = variant === undefined ? "the reference" : `the alternative solution ${variant}`;
  return file === undefined ? solution : `${file} in ${solution}`;
}

function describeRemark({ problem, isKept }: { problem: Problem; isKept: boolean }): Text {
  const [fact, advice = ""] = toMessage(problem);
  if (problem.code === "newer-branch") return [fact, advice];
  return [`${describeProblem(problem)}${isKept ? ", so the earlier submission counts" : ""}`, checkFiles];
}

function describeLowerBound({ days, absent }: LowerBound): Text {
  const lateText = (count: number) => (count === 0 ? "on time" : `${plural(count, "day")} late`);
  const evidence = absent
    ? `the upload is not in your download of ${absent.on}, so it was at least ${lateText(absent.days)}`
    : "that is when it was packed, and Canvas does not say when it was uploaded";
  return [`counts as ${lateText(days)}, which is only a lower bound: ${evidence}`, enterTime];
}

function describeRefusal({ task, problems }: { task: string; problems: readonly Problem[] }): Text {
  const last = problems.at(-1);
  // Don't ask for a new upload if only the instructor can fix it, by identifying the student or installing Git.
  const ownAdvice = last?.code === "maybe-theirs" || last?.code === "no-git" ? toMessage(last)[1] : undefined;
  const advice = ownAdvice ?? `ask the student to run npm run pack -- ${shortNameOf(task)} and upload the archive`;
  return [problems.map(describeProblem).join("; ") || "nothing could be collected", `${advice}; or grade it manually`];
}

type Code = keyof typeof texts;
type Data<One extends Code> = Parameters<(typeof texts)[One]> extends [infer First, ...unknown[]] ? First : unknown;

/** A reason to look at a student, or at work that matches none. */
export type Reason = { [One in Code]: { readonly code: One } & Readonly<Data<One>> }[Code];

export const reasonSchema = z.custom<Reason>((value) => Object.hasOwn(texts, (value as Reason | null)?.code ?? ""));

/** Without the class's settings, times are as they're stored. */
export function describeReason(reason: Reason, classPath = "CLASS", settings?: ClassSettings) {
  const wording = { classPath, formatTime: (iso: string) => (settings ? formatTime(iso, settings) : iso) };
  const [why, next] = (texts[reason.code] as (data: Reason, wording: Wording) => Text)(reason, wording);
  return { why, next };
}

export function isSameReason(left: Reason, right: Reason): boolean {
  // An update of the course can change what the same work resembles most.
  if (left.code === "copy" && right.code === "copy") return left.hash === right.hash;
  if (left.code === "identical" && right.code === "identical")
    return left.hash === right.hash && left.others === right.others;
  return isDeepStrictEqual({ ...left, detail: "" }, { ...right, detail: "" });
}
