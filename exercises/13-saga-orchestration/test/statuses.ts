/**
 * Compares the status that clients receive with the effects at the services. A status must be true when it is sent, and
 * must be consistent with the previous one.
 */
import { type Always, always, type Goal, type Monitor, type Observed, sometimes } from "@workbook/harness";
import type { Status, StatusReport } from "#given/messages.ts";
import { effectOf, sagaSteps } from "./saga-effects.ts";

interface SagaProgress {
  /** The number of actions that have taken effect. */
  readonly done: number;
  /** The number of those that are not undone. */
  readonly standing: number;
  /** The last status that the orchestrator reported. */
  readonly said: Status;
  readonly untrue?: string | undefined;
}

type StatusState = Readonly<Record<string, SagaProgress>>;

const notStarted: SagaProgress = { done: 0, standing: 0, said: "unknown" };

const statuses: Monitor<StatusState> = {
  name: "statuses",
  watches: ["stable", "send"],
  initial: () => ({}),
  observe: (all, event) => {
    const effect = effectOf(event);
    if (effect) {
      const before = all[effect.saga] ?? notStarted;
      const isAction = effect.kind === "action";
      const done = before.done + (isAction ? 1 : 0);
      return { ...all, [effect.saga]: { ...before, done, standing: before.standing + (isAction ? 1 : -1) } };
    }

    const report = findReport(event);
    if (!report) return all;

    const before = all[report.saga] ?? notStarted;
    const { status } = report;
    if (report.saga in all && status === before.said && !findFalseStatus(before, status)) return all;
    return {
      ...all,
      [report.saga]: { ...before, said: status, untrue: before.untrue ?? findFalseStatus(before, status) },
    };
  },
};

function findReport(event: Observed): StatusReport | undefined {
  if (event.kind !== "send" || event.node !== "orchestrator") return undefined;
  const message = event.message as { readonly type?: unknown };
  return message.type === "status" ? (message as unknown as StatusReport) : undefined;
}

/** The statuses that may follow each status. */
const successors: Readonly<Record<Status, readonly Status[]>> = {
  unknown: ["unknown", "running", "compensating", "completed", "compensated", "dead"],
  running: ["running", "compensating", "completed", "compensated", "dead"],
  compensating: ["compensating", "compensated", "dead"],
  completed: ["completed"],
  compensated: ["compensated"],
  dead: ["dead"],
};

function findFalseStatus({ done, standing, said }: SagaProgress, status: Status): string | undefined {
  if (!successors[said].includes(status)) return `the status went from ${said} to ${status}`;
  if (status === "unknown" && done > 0)
    return `the status was unknown, although ${sagaSteps[0]!.action} had taken effect`;
  if (status === "running" && standing < done)
    return `the status was running, although ${sagaSteps[standing]!.compensation} had taken effect`;
  if (status === "compensating" && standing === sagaSteps.length)
    return `the status was compensating, although ${sagaSteps[standing - 1]!.action} had taken effect`;
  if (status === "completed" && standing < sagaSteps.length)
    return `the status was completed, although ${sagaSteps[standing]!.action} had not taken effect`;
  if (status === "compensated" && standing > 0)
    return `the status was compensated, although ${sagaSteps[standing - 1]!.action} had not been compensated`;
  return undefined;
}

/** Each status is true when it is sent, and may follow the one before it. */
export const rightStatus: Always = always("right status", statuses, (all) => {
  const sentence = Object.values(all).find(({ untrue }) => untrue)?.untrue;
  return sentence && { code: "false-status", sentence, subjects: [] };
});

/** The orchestrator reports this status of some saga. */
export function isSaid(status: Status): Goal {
  return sometimes(`a saga that is ${status}`, statuses, (all) =>
    Object.values(all).some(({ said }) => said === status),
  );
}

/** For each saga, the last status that the client (`crowd`) received, and whether the operator has a dead letter. */
type FinalStatuses = Readonly<Record<string, { readonly status?: Status; readonly hasLetter?: boolean }>>;

const finalStatuses: Monitor<FinalStatuses> = {
  name: "told",
  watches: ["emit"],
  initial: () => ({}),
  observe: (all, event) => {
    if (event.kind !== "emit" || (event.node !== "crowd" && event.node !== "operator")) return all;
    const { saga, status } = event.observation as unknown as StatusReport;
    if (event.node === "operator") return { ...all, [saga]: { ...all[saga], hasLetter: true } };
    return all[saga]?.status === status ? all : { ...all, [saga]: { ...all[saga], status } };
  },
};

/**
 * The client has received a final status of this many sagas. A saga is dead if, and only if, the operator has a letter.
 */
export function allAreTold(kind: typeof sometimes, sagas: number): Goal {
  const hasEnded = ({ status, hasLetter }: FinalStatuses[string]) =>
    hasLetter ? status === "dead" : status === "completed" || status === "compensated";
  return kind(
    "a final status for every saga, and a letter for every dead one",
    finalStatuses,
    (all) => Object.values(all).filter(hasEnded).length === sagas,
    (all) => {
      const [saga, { status, hasLetter } = {}] = Object.entries(all).find(([, report]) => !hasEnded(report)) ?? [];
      if (saga === undefined)
        return {
          code: "status-unreported",
          sentence: "the orchestrator never reports the status of some sagas",
          nodes: ["orchestrator"],
        };
      if (hasLetter)
        return {
          code: "not-reported-as-dead",
          sentence: `the orchestrator sends a dead letter for ${saga}, but never reports it as dead`,
          data: { saga },
          nodes: ["orchestrator"],
        };
      if (status === "dead")
        return {
          code: "dead-letter-missing",
          sentence: `the orchestrator reports ${saga} as dead, but never sends its dead letter`,
          data: { saga },
          nodes: ["orchestrator"],
        };
      return {
        code: "saga-stalled",
        sentence: `the orchestrator never finishes ${saga}, whose status stays ${status}`,
        data: { saga },
        nodes: ["orchestrator"],
      };
    },
  );
}
