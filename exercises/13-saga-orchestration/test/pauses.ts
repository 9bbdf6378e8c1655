/**
 * The pauses after an attempt without a definite reply. Each is longer than the last one, and the dead letter waits as
 * well.
 */
import { type Always, always, type Monitor, type Observed } from "@workbook/harness";
import { fieldOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import type { Reply } from "#given/messages.ts";
import { maxAttempts, pauseMs } from "#given/retry.ts";
import { messageOf } from "./chances.ts";

/**
 * An attempt or a dead letter with its time. A watched service, the operator, or the orchestrator's stopwatch emits it.
 */
export interface Stamp {
  readonly type: "attempt" | "stumbled" | "deadLetter";
  readonly saga: string;
  readonly command?: string;
  readonly atMs: number;
}

/** The stamp in an event, if there is one. */
export function stampOf(event: Observed): Stamp | undefined {
  const stamp = event.kind === "emit" ? (event.observation as unknown as Stamp | null) : undefined;
  return stamp?.atMs !== undefined && ["attempt", "stumbled", "deadLetter"].includes(stamp.type) ? stamp : undefined;
}

/** The last attempt at a command of a saga. */
interface Attempt extends Stamp {
  /** Counted from 1. */
  readonly count: number;
}

interface Attempts {
  /** By saga, since the orchestrator started last. */
  readonly last: PersistentRecord<Attempt>;
  /** The commands to which a service has sent a definite reply. */
  readonly answered: PersistentRecord<true>;
  /** Describes the first pause that was too short. */
  readonly hasty?: string | undefined;
}

const attempts: Monitor<Attempts> = {
  name: "attempts",
  watches: ["emit", "restart", "send"],
  initial: () => ({ last: noFields, answered: noFields }),
  observe: (state, event) => {
    // After a restart, the orchestrator may retry immediately, and count from one again.
    if (event.kind === "restart") return event.node === "orchestrator" ? { ...state, last: noFields } : state;
    if (event.kind === "send") {
      const { type, saga, command } = event.message as unknown as Reply;
      if (type !== "done" && type !== "refused") return state;
      return { ...state, answered: withField(state.answered, `${command} ${saga}`, true) };
    }

    const next = stampOf(event);
    if (!next) return state;

    const before = fieldOf(state.last, next.saga);
    const count = before && before.command === next.command ? before.count + 1 : 1;
    const last = withField(state.last, next.saga, next.type === "deadLetter" ? undefined : { ...next, count });
    return { ...state, last, hasty: state.hasty ?? (before && describeShortPause(state, before, next)) };
  },
};

function describeShortPause(
  { answered }: Attempts,
  last: Attempt,
  { type, saga, command, atMs }: Stamp,
): string | undefined {
  const isNextCommand =
    type !== "deadLetter" && command !== last.command && fieldOf(answered, `${last.command} ${saga}`);
  // The number of attempts is checked elsewhere.
  if (isNextCommand || last.count > maxAttempts) return undefined;

  const minPauseMs = pauseMs(last.count);
  // Round to 0.1 ms, because timestamps have floating-point errors after years of virtual time.
  const elapsedMs = Math.round(10 * (atMs - last.atMs)) / 10;
  if (elapsedMs >= minPauseMs) return undefined;

  const next = type === "deadLetter" ? "the dead letter" : "the next attempt";
  return `${next} came ${elapsedMs} ms after attempt ${last.count} at ${last.command} for ${saga}, but the pause must last at least ${minPauseMs} ms`;
}

/** Each pause is at least as long as `pauseMs` says. */
export const backsOff: Always = always(
  "back-off",
  attempts,
  ({ hasty }) => hasty && { code: "pause-too-short", sentence: hasty, subjects: [] },
);

interface Retries {
  /** The `stumbled` reply that the orchestrator is handling. */
  readonly stumbled?: Reply;
  /** A `stumbled` reply that it answered with a retry. */
  readonly hasty?: Reply;
}

const retries: Monitor<Retries> = {
  name: "immediate retries",
  watches: ["deliver", "timer", "wake", "send"],
  initial: () => ({}),
  observe: (before, event) => {
    if (event.node !== "orchestrator" || before.hasty) return before;
    if (event.kind !== "send") {
      const reply = event.kind === "deliver" ? (event.message as unknown as Reply) : undefined;
      return reply?.type === "stumbled" ? { stumbled: reply } : {};
    }

    const { stumbled } = before;
    const sent = messageOf(event);
    const isRetry = stumbled && sent?.type === stumbled.command && sent.saga === stumbled.saga;
    return isRetry ? { hasty: stumbled } : before;
  },
};

/** The orchestrator pauses before it retries, for however long. For searches of one saga without faults. */
export const pausesBeforeRetry: Always = always("a pause before each retry", retries, ({ hasty }) => {
  if (!hasty) return undefined;

  return {
    code: "retry-without-pause",
    sentence: `the orchestrator sent ${hasty.command} for ${hasty.saga} again as soon as the service had stumbled`,
    subjects: ["orchestrator"],
  };
});
