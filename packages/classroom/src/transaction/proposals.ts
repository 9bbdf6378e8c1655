/** Checks each kind of decision, and plans its writes. */
import { parseClassTime, readClassSettings, readRoster } from "@workbook/intake/internal";
import { addOverride, readOverrides } from "../grade/gradebook.ts";
import { pointsGiven, scalePoints } from "../grade/typed-points.ts";
import { isSameReason } from "../reasons/reasons.ts";
import { formatTime } from "../reasons/times.ts";
import { logDecision } from "../records/decisions.ts";
import { type Mark, readMarks } from "../records/marks.ts";
import {
  acceptUnmatched,
  readAcceptedUnmatched,
  removeAcceptedUnmatched,
  updateNotes,
  withManualTime,
} from "../records/notes.ts";
import type { Decision, DecisionOf } from "../review/decision.ts";
import { readReviewState } from "../review/state.ts";
import { versionOf } from "../standings/comments.ts";
import { type ClassData, worthOf } from "../standings/graded-class.ts";
import { changeSettings } from "../storage/change-settings.ts";
import { appendToLog } from "../storage/log-file.ts";
import { proposeComment, proposeFailureComment } from "./comment-proposals.ts";
import { type Notice, Refusal } from "./notices.ts";
import {
  type Context,
  findWork,
  type GradeKey,
  type Proposal,
  parse,
  quoteLoss,
  requireOwnWords,
  requireScale,
  sign,
} from "./proposal.ts";

/** @throws Refusal */
export function propose(decision: Decision, context: Context): Proposal {
  return (proposers[decision.kind] as (decision: Decision, context: Context) => Proposal)(decision, context);
}

const proposers: { [Kind in Decision["kind"]]: (decision: DecisionOf<Kind>, context: Context) => Proposal } = {
  comment: proposeComment,
  "line-comment": proposeComment,
  "cluster-comment": proposeFailureComment,

  points({ student, task, points: typed, reason: typedReason, worth: seenWorth }, context) {
    const { folder } = context;
    const reason = typedReason.trim() || "taken back";
    if (typed !== "" && typedReason.trim() === "") throw new Refusal({ code: "no-reason" });
    requireOwnWords("reason", typedReason);

    const { name, settings } = findWork({ student, task }, context);
    const worth = worthOf({ settings }, task);
    if (typed !== "") requireScale(seenWorth, worth);
    const warnings: Notice[] = [];
    const warn = (warning: string) => warnings.push({ code: "points-warning", warning });
    const share = typed === "" ? null : parse(typed, () => pointsGiven(typed, worth, warn));
    const points = share === null ? "" : `${scalePoints(share, worth)}/${worth}`;
    const replacesComments = share !== null && context.data?.gradeOf(student, task)?.commentPoints !== undefined;
    if (replacesComments) warnings.push({ code: "points-unused", cause: "manual" });

    const earlier = readOverrides(folder.overrides).filter(
      (override) => override.student === student && override.task === task,
    );
    const last = earlier.at(-1);
    const loss = last?.points === null ? [] : quoteLoss("reason", last?.reason, points && reason);
    return {
      notices: [{ code: "points", name, task, points }, ...warnings, ...loss],
      students: [student],
      regrades: task,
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
      regrades: task,
      compare: ({ settings }) => ({
        version: versionOf(readDue()),
        current: formatTime(readDue(), settings),
        yours: formatTime(yours, settings),
      }),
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
      regrades: task,
      compare(data) {
        const { time, version } = readReviewState(data, student, task).handedIn;
        return { version, current: formatTime(time, settings), yours: formatTime(yours, settings) };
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

function describeGrade({ student, task }: GradeKey, data: ClassData): string {
  const grade = data.gradeOf(student, task);
  return grade ? `${grade.final}/${grade.worth}: ${grade.override?.reason ?? "the grader's points"}` : "no grade";
}
