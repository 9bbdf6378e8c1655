/** Checks each kind of decision, and plans its writes. */
import { userInfo } from "node:os";
import {
  type ClassFolder,
  filesOf,
  parseClassTime,
  readClassSettings,
  readRoster,
  unique,
} from "@workbook/intake/internal";
import { readSubmissions } from "../downloads/submission-times.ts";
import { type Cluster, commentOn, findClusters, selectClusters } from "../failures/clusters.ts";
import { addOverride, pointsGiven, readOverrides } from "../grade/gradebook.ts";
import { listAttempts, roundPoints } from "../grade/make-gradebook.ts";
import { isSameReason } from "../reasons/reasons.ts";
import { changeComments, readComments } from "../records/cluster-comments.ts";
import { logDecision } from "../records/decisions.ts";
import { findTombstones } from "../records/forgotten.ts";
import {
  acceptUnmatched,
  readAcceptedUnmatched,
  removeAcceptedUnmatched,
  updateNotes,
  withManualTime,
} from "../records/notes.ts";
import { type LineEntry, type Mark, readMarks } from "../records/review-logs.ts";
import { type Decision, type DecisionOf, maxCommentLength } from "../review/decision.ts";
import { joinComments, readReviewState } from "../review/state.ts";
import type { ClassData } from "../standings/graded-class.ts";
import { listRecipients, readRegister, versionOf } from "../standings/line-comments.ts";
import { changeSettings } from "../storage/change-settings.ts";
import { appendToLog, timeAfter } from "../storage/log-file.ts";
import { readTexts } from "../storage/read-texts.ts";
import { type Notice, Refusal } from "./notices.ts";

export interface Context {
  readonly folder: ClassFolder;
  /** Absent before the class is first graded. */
  readonly data: ClassData | undefined;
}

export interface Proposal {
  /** The first says what is recorded. */
  readonly notices: readonly Notice[];
  /** The students whose own pages will change. */
  readonly students: readonly string[];
  /** The value now and the decision's, as the instructor would read them. Equal ones are no conflict. */
  readonly compare: (data: ClassData) => { version: string; current: string; yours: string };
  readonly write: () => void;
}

type GradeKey = Readonly<Record<"student" | "task", string>>;

/** @throws Refusal */
export function propose(decision: Decision, context: Context): Proposal {
  return (proposers[decision.kind] as (decision: Decision, context: Context) => Proposal)(decision, context);
}

const proposers: { [Kind in Decision["kind"]]: (decision: DecisionOf<Kind>, context: Context) => Proposal } = {
  comment({ student, task, text }, context) {
    requireOwnWords("comment", text);
    const { name, note } = findWork({ student, task }, context);

    return {
      notices: [{ code: "comment", name, task, isRemoved: text === "" }, ...quoteLoss("comment", note.comment, text)],
      students: [student],
      compare: () => ({ version: versionOf(note.comment ?? ""), current: note.comment ?? "", yours: text }),
      write() {
        logDecision(context.folder, { student, task, kind: "comment", value: text });
        updateNotes(context.folder, [{ student, task, comment: text }]);
      },
    };
  },

  "line-comment"(decision, context) {
    const { student, task, id, text } = decision;
    requireOwnWords("comment", text);
    const { name } = findWork(decision, context);
    const data = requireGrades(context);

    const { latest, text: current, holders } = readRegister(data, id);
    const { hash, file, from, to, quote } = latest[0] ?? quoteLines(decision, data, context.folder);
    const recipients = listRecipients(data, student, task, hash);
    const isForeign = latest[0] && (latest[0].task !== task || !holders.some((holder) => recipients.includes(holder)));
    if (isForeign) throw new Refusal({ code: "no-lines" });

    const students = unique([...recipients, ...holders]);
    const isRemoved = text === "";
    const notice: Notice =
      students.length > 1
        ? { code: "shared-comment", count: students.length, isRemoved }
        : { code: "comment", name, task, isRemoved };
    return {
      notices: [notice, ...quoteLoss("comment", current, text)],
      students,
      compare: () => ({ version: versionOf(current), current, yours: text }),
      write() {
        const replaces = unique(latest.map(({ at }) => at));
        const entry = { ...sign(context, students, latest), task, hash, id, file, from, to, quote, text, replaces };
        appendToLog(context.folder.lineComments, ...students.map((student): LineEntry => ({ ...entry, student })));
      },
    };
  },

  "cluster-comment"({ clusters: names, text }, context) {
    requireOwnWords("comment", text);
    const all = findClusters(requireGrades(context));
    const removal = text === "" && proposeOrphanRemoval(names.join().split(/\s*,\s*/), all, context);
    if (removal) return removal;

    const clusters = selectClusters(all, names.join());
    const students = unique(clusters.flatMap((cluster) => cluster.students));
    const current = joinComments(clusters);

    const losses = unique(clusters.map(({ comment }) => comment)).flatMap((old) => quoteLoss("comment", old, text));
    return {
      notices: [{ code: "shared-comment", count: students.length, isRemoved: text === "" }, ...losses],
      students,
      compare: () => ({ version: versionOf(current), current, yours: text }),
      write: () => commentOn(context.folder.dir, names.join(), text, all),
    };
  },

  points({ student, task, points: typed, reason: typedReason }, context) {
    const { folder } = context;
    const reason = typedReason.trim() || "taken back";
    if (typed !== "" && typedReason.trim() === "") throw new Refusal({ code: "no-reason" });
    requireOwnWords("reason", typedReason);

    const { name, settings } = findWork({ student, task }, context);
    const worth = settings.tasks[task]?.worth ?? 100;
    const warnings: Notice[] = [];
    const warn = (warning: string) => warnings.push({ code: "points-warning", warning });
    const share = typed === "" ? null : parse(typed, () => pointsGiven(typed, worth, warn));
    const points = share === null ? "" : `${roundPoints((share / 100) * worth)}/${worth}`;

    const earlier = readOverrides(folder.overrides).filter(
      (override) => override.student === student && override.task === task,
    );
    const last = earlier.at(-1);
    const loss = last?.points === null ? [] : quoteLoss("reason", last?.reason, points && reason);
    return {
      notices: [{ code: "points", name, task, points }, ...warnings, ...loss],
      students: [student],
      compare(data) {
        const { points: manual, version } = readReviewState(data, student, task).points;
        const isUndone = manual === "" && points === "";
        const current = isUndone ? "" : describeGrade({ student, task }, data);
        return { version, current, yours: points && `${points}: ${reason}` };
      },
      write() {
        addOverride(folder.overrides, { ...sign(context, [student], earlier), student, task, points: share, reason });
        logDecision(folder, { student, task, kind: "points", value: typed });
      },
    };
  },

  /** An extension can be given before there are any submissions. */
  due({ student, task, due }, context) {
    const { folder, data } = context;
    const name = readRoster(folder.roster, () => {}).find(({ id }) => id === student)?.name ?? student;
    const readDue = () => readClassSettings(folder.settings, () => {}).tasks[task]?.extensions?.[student] ?? "";
    const yours = due && data ? parse(due, () => parseClassTime(due, data.settings)) : due;

    return {
      notices: [{ code: "due", name, task, due }],
      students: [student],
      compare: () => ({ version: versionOf(readDue()), current: readDue(), yours }),
      write() {
        parse(due, () => changeSettings(folder, { task, student, due }));
        logDecision(folder, { student, task, kind: "due", value: readDue() });
      },
    };
  },

  "handed-in"({ student, task, time: typed }, context) {
    const { name, note, hash, settings } = findWork({ student, task }, context);
    if (typed && !hash) throw new Refusal({ code: "no-submission", name, task });
    const yours = typed && parse(typed, () => parseClassTime(typed, settings));

    return {
      notices: [{ code: "handed-in", name, task, time: typed }],
      students: [student],
      compare(data) {
        const { time, version } = readReviewState(data, student, task).handedIn;
        return { version, current: time, yours };
      },
      write() {
        const { handedIn, otherTimes } = withManualTime(note, hash, yours);
        logDecision(context.folder, { student, task, kind: "handed-in", value: yours, hash });
        updateNotes(context.folder, [{ student, task, handedIn, otherTimes }]);
      },
    };
  },

  accept({ student, task, reasons, isAccepted }, context) {
    const { note } = findWork({ student, task }, context);
    const others = (note.acceptedReasons ?? []).filter((old) => !reasons.some((reason) => isSameReason(old, reason)));
    const acceptedReasons = isAccepted ? [...others, ...reasons] : others;

    return {
      notices: [{ code: "accept", count: reasons.length, isAccepted }],
      students: [],
      compare: (data) => ({
        version: readReviewState(data, student, task).points.version,
        current: describeGrade({ student, task }, data),
        yours: `${isAccepted ? "accept" : "look again at"} the grade that was shown`,
      }),
      write: () => updateNotes(context.folder, [{ student, task, acceptedReasons }]),
    };
  },

  "accept-unmatched"({ sources, isAccepted }, { folder }) {
    const fresh = sources.filter((source) => !readAcceptedUnmatched(folder).includes(source));
    return {
      notices: [{ code: "accept", count: sources.length, isAccepted }],
      students: [],
      compare: () => ({ version: "", current: "", yours: "" }),
      write: () =>
        isAccepted
          ? acceptUnmatched(folder, fresh)
          : removeAcceptedUnmatched(folder, (source) => sources.includes(source)),
    };
  },

  reviewed({ student, task, isReviewed }, context) {
    const { name, hash } = findWork({ student, task }, context);
    return {
      notices: [{ code: "reviewed", name, task, isReviewed }],
      students: [],
      compare: () => ({ version: versionOf(hash), current: "other work", yours: "a mark for the work that was shown" }),
      write() {
        const mark: Mark = { ...sign(context, [student], readMarks(context.folder)), student, task, hash, isReviewed };
        appendToLog(context.folder.reviewed, mark);
      },
    };
  },
};

/** Removes comments that no cluster has, such as those that a regrade has set aside, if all names are of that kind. */
function proposeOrphanRemoval(names: string[], clusters: Cluster[], { folder }: Context): Proposal | undefined {
  const stored = readComments(folder);
  const isOrphan = (name: string) =>
    Object.hasOwn(stored, name) && !clusters.some(({ commentKeys }) => commentKeys.includes(name));
  if (!names.every(isOrphan)) return undefined;

  const losses = unique(names.map((name) => stored[name])).flatMap((old) => quoteLoss("comment", old, ""));
  return {
    notices: [{ code: "shared-comment", count: 0, isRemoved: true }, ...losses],
    students: [],
    compare: () => ({ version: "", current: "", yours: "" }),
    write: () => changeComments(folder, Object.fromEntries(names.map((name) => [name, ""]))),
  };
}

/** Rejects a text that is too long, and what is left if a command is copied from the report and not filled in. */
export function requireOwnWords(what: "comment" | "reason", text: string): void {
  const { length } = [...text];
  if (length > maxCommentLength) throw new Refusal({ code: "too-long", what, length });

  // An emoji or a smiley says something, but dots, dashes and question marks alone don't.
  const words = text.replace(/^[\s"'“”‘’<>[\]{}()]+|[\s"'“”‘’<>[\]{}()]+$/g, "");
  const isPlaceholder =
    /^[\s.…⋯?_\p{Pd}]*$/u.test(words) || ["text", "comment", "reason", "todo"].includes(words.toLowerCase());
  if (text !== "" && isPlaceholder) throw new Refusal({ code: "placeholder", what, text });
}

/** The student may have left the class since the work was collected. */
function findWork({ student, task }: GradeKey, { folder, data }: Context) {
  const { collection, students, settings, noteFor } = data ?? readSubmissions(folder);
  const submission = collection.submissions.find((entry) => entry.student === student && entry.task === task);
  if (!submission) throw new Refusal({ code: "no-grade", student, task });

  const name = students.find(({ id }) => id === student)?.name ?? student;
  return { name, hash: submission.hash, settings, note: noteFor(student, task) ?? { student, task } };
}

function requireGrades({ data }: Context): ClassData {
  if (!data) throw new Error("there are no grades yet, so this was not saved; grade the class first");
  return data;
}

function quoteLines({ student, task, place }: DecisionOf<"line-comment">, data: ClassData, folder: ClassFolder) {
  const submission = data.submissionOf(student, task);
  const hasAttempt = submission && listAttempts(submission).some(({ hash }) => hash !== "" && hash === place?.hash);
  if (!place || !hasAttempt) throw new Refusal({ code: "no-lines" });

  const files = new Map(Object.entries(readTexts(filesOf(folder, submission, place.hash))));
  const lines = files.get(place.file)?.split("\n") ?? [];
  if (place.from < 1 || place.to < place.from || place.to > lines.length) throw new Refusal({ code: "no-lines" });
  return { ...place, quote: lines.slice(place.from - 1, place.to).join("\n") };
}

/** Dates a new entry after those that it replaces, and after the tombstones of students who have returned. */
function sign({ folder }: Context, students: readonly string[], earlier: readonly { readonly at: string }[]) {
  const tombstones = students.flatMap((student) => findTombstones(folder, student));
  return { at: timeAfter([...earlier, ...tombstones]), by: userInfo().username };
}

function describeGrade({ student, task }: GradeKey, data: ClassData): string {
  const grade = data.gradeOf(student, task);
  return grade ? `${grade.final}/${grade.worth}: ${grade.override?.reason ?? "the grader's points"}` : "no grade";
}

/** Quotes a text that the instructor is about to lose. */
function quoteLoss(what: "comment" | "reason", old: string | undefined, text: string): Notice[] {
  return !old || old === text ? [] : [{ code: "replaced", what, old, isRemoved: text === "" }];
}

/** Turns an error about something that the instructor typed into a refusal. */
function parse<Value>(text: string, read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    if ((error as { code?: string }).code === "unwritable") throw error;
    throw new Refusal({ code: "invalid", text, advice: (error as Error).message });
  }
}
