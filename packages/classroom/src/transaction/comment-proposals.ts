/** Checks a comment on a submission, on lines or on a failure, and plans its write. */
import { randomUUID } from "node:crypto";
import { type ClassFolder, filesOf, unique } from "@workbook/intake/internal";
import { type Cluster, commentOn, findClusters, selectClusters } from "../failures/clusters.ts";
import { listAttempts } from "../grade/make-gradebook.ts";
import { formatCommentPoints, parseCommentPoints } from "../grade/typed-points.ts";
import { identifyComment, type Lines } from "../records/comment-log.ts";
import {
  addComments,
  changeFailureComments,
  indexComments,
  listFailureComments,
  type Register,
  readComments,
} from "../records/comments.ts";
import type { DecisionOf } from "../review/decision.ts";
import { joinComments } from "../review/state.ts";
import { findAudience } from "../standings/audience.ts";
import { listRegisters, toLines, versionOf, versionOfComment } from "../standings/comments.ts";
import { type ClassData, getStanding, worthOf } from "../standings/graded-class.ts";
import { readTexts } from "../storage/read-texts.ts";
import { type Notice, Refusal } from "./notices.ts";
import {
  type Context,
  findWork,
  type Proposal,
  parse,
  quoteLoss,
  requireGrades,
  requireOwnWords,
  requireScale,
  sign,
} from "./proposal.ts";

type CommentDecision = DecisionOf<"comment" | "line-comment">;

/** What a decision changes. */
interface Target {
  readonly id: string;
  /** Absent for a new comment. */
  readonly register: Register | undefined;
  readonly lines?: Lines;
  /** Who gets an entry. */
  readonly students: readonly string[];
}

export function proposeComment(decision: CommentDecision, context: Context): Proposal {
  const { task } = decision;
  const { name, settings } = findWork(decision, context);
  const worth = worthOf({ settings }, task);
  const { text, points, isUndo } = readContent(decision, worth);

  const target = decision.kind === "comment" ? findOnSubmission(decision, context) : findOnLines(decision, context);
  const { id, register, lines, students } = target;
  const old = { text: register?.text ?? "", points: register?.points ?? 0 };
  if (isUndo && old.text === "") throw new Refusal({ code: "no-comment", name, task, text: decision.text });

  const describe = (version: typeof old) => `${formatCommentPoints(version.points, worth)} ${version.text}`.trim();
  const isRemoved = text === "";
  const notice: Notice =
    students.length > 1
      ? { code: "shared-comment", count: students.length, isRemoved }
      : { code: "comment", name, task, isRemoved };
  const yours = describe({ text, points });
  return {
    notices: [
      notice,
      ...quoteLoss("comment", describe(old), yours),
      ...(points === 0 ? [] : explainNoEffect(decision, target, context)),
    ],
    students,
    regrades: points === old.points ? undefined : task,
    compare: () => ({ version: versionOfComment(old), current: describe(old), yours }),
    write() {
      const signature = sign(context, students, register?.entries ?? []);
      const entry = {
        ...signature,
        task,
        id,
        ...lines,
        text,
        points: points || undefined,
        replaces: register?.times ?? [],
      };
      addComments(
        context.folder,
        students.map((student) => ({ ...entry, student })),
      );
    },
  };
}

function readContent({ id, text, points: typed, worth: seen }: CommentDecision, worth: number) {
  requireOwnWords("comment", text);
  if (typed) requireScale(seen, worth);
  const points = typed ? parse(typed, () => parseCommentPoints(typed, worth)) : 0;
  if (points !== 0 && text.trim() === "") throw new Refusal({ code: "no-text" });

  // A comment that is known only by its text and its points goes with them.
  const isUndo = id === undefined && typed !== undefined && points === 0;
  return { text: isUndo ? "" : text, points, isUndo };
}

function findOnSubmission({ student, task, id, text, points }: DecisionOf<"comment">, context: Context): Target {
  const comments = context.data?.comments ?? readComments(context.folder);
  const own = indexComments(comments)(student, task).filter(({ first }) => !("hash" in first));
  const toTarget = (id: string) => ({ id, register: comments.get(id), students: [student] });
  if (id !== undefined) {
    const register = comments.get(id);
    if (register && !own.includes(register)) throw new Refusal({ code: "no-comment", name: student, task, text });
    return toTarget(id);
  }

  const isMeant = (old: Register) => (points === undefined ? old.points === 0 : old.points !== 0 && old.text === text);
  const meant = own.find((old) => old.text !== "" && isMeant(old));
  if (meant) return toTarget(meant.first.id);

  // The comment with the usual id may have become another one by an edit.
  const usualId = points === undefined ? identifyComment(student, task) : identifyComment(student, task, text);
  return toTarget(comments.get(usualId)?.text ? randomUUID() : usualId);
}

function findOnLines(decision: DecisionOf<"line-comment">, context: Context): Target {
  const { student, task, id } = decision;
  const data = requireGrades(context);
  const register = data.comments.get(id);
  const first = register?.first;
  const isTheirs = register && listRegisters(data, student, task).includes(register);
  if (first && !(isTheirs && "hash" in first)) throw new Refusal({ code: "no-lines" });

  const lines = first && "hash" in first ? toLines(first) : quoteLines(decision, data, context.folder);
  const { students } = findAudience(data, student, task, lines.hash);
  return { id, register, lines, students: unique([...students, ...(register?.holders ?? [])]) };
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

/** Says why a comment's points won't change the grade, if they won't. */
function explainNoEffect({ student, task }: CommentDecision, { lines }: Target, { data }: Context): Notice[] {
  const { grade, gap } = data ? getStanding(data, student, task) : { grade: undefined, gap: undefined };
  if (grade?.override) return [{ code: "points-unused", cause: "manual" }];
  if (gap) return [{ code: "points-unused", cause: "empty" }];

  const isOtherAttempt = lines && grade?.attempt && grade.attempt.hash !== lines.hash;
  return isOtherAttempt ? [{ code: "points-unused", cause: "attempt" }] : [];
}

export function proposeFailureComment(
  { clusters: names, text }: DecisionOf<"cluster-comment">,
  context: Context,
): Proposal {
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
}

/** Removes comments that no cluster has, such as those that a regrade has set aside, if all names are of that kind. */
function proposeOrphanRemoval(names: string[], clusters: Cluster[], { folder }: Context): Proposal | undefined {
  const stored = listFailureComments(readComments(folder));
  const isOrphan = (name: string) =>
    Object.hasOwn(stored, name) && !clusters.some(({ commentKeys }) => commentKeys.includes(name));
  if (!names.every(isOrphan)) return undefined;

  const losses = unique(names.map((name) => stored[name])).flatMap((old) => quoteLoss("comment", old, ""));
  return {
    notices: [{ code: "shared-comment", count: 0, isRemoved: true }, ...losses],
    students: [],
    compare: () => ({ version: "", current: "", yours: "" }),
    write: () => changeFailureComments(folder, Object.fromEntries(names.map((name) => [name, ""]))),
  };
}
