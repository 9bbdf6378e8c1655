/** The orchestrator works on all its sagas concurrently rather than one after another, even after a restart. */
import { type Always, always, type Goal, type Monitor, sometimes } from "@workbook/harness";
import { fieldOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import { nameOfSaga } from "#given/fate.ts";
import type { Command, DeadLetter, Reply, StatusReport } from "#given/messages.ts";
import { maxAttempts } from "#given/retry.ts";
import { messageOf } from "./chances.ts";

/**
 * The progress since the restart: nothing, a command of the first saga, and then one of another saga while the first
 * one is not over.
 */
type Resumed = "never restarted" | "restarted" | "first" | "both";

const resumption: Monitor<Resumed> = {
  name: "sagas after a restart",
  watches: ["restart", "send"],
  initial: () => "never restarted",
  observe: (state, event) => {
    if (event.kind === "restart") return event.node === "orchestrator" && state !== "both" ? "restarted" : state;

    const message = state === "restarted" || state === "first" ? messageOf(event) : undefined;
    if (!message) return state;
    if (message.saga !== nameOfSaga(0)) return state === "first" ? "both" : state;
    return message.type === "deadLetter" ? "restarted" : "first";
  },
};

/** After a restart, another saga makes progress while the first one can't. */
export const resumesTogether: Goal = sometimes(
  "a saga that goes on after a restart while another one waits",
  resumption,
  (state) => state === "both",
);

/** A saga's current command, and its attempts since the orchestrator last started. */
interface Turn {
  readonly command: string;
  /** The moment of its first attempt. */
  readonly since: number;
  readonly count: number;
}

/** Detects head-of-line blocking. Time is a logical clock, which ticks at the first attempt at each command. */
interface Turns {
  readonly now: number;
  /**
   * The moment from which a saga could proceed: it was accepted, or its reply arrived. `null` while a command is
   * outstanding.
   */
  readonly ready: PersistentRecord<number | null>;
  readonly busy: PersistentRecord<Turn>;
  /** The latest first attempt at a command that has been given up since the orchestrator started last. */
  readonly spent: number;
  /** Describes the command that was blocked. */
  readonly stopped?: string | undefined;
}

const turns: Monitor<Turns> = {
  name: "turns of sagas",
  watches: ["restart", "send", "deliver"],
  initial: () => ({ now: 0, ready: noFields, busy: noFields, spent: -1 }),
  observe: (state, event) => {
    if (event.node !== "orchestrator") return state;
    if (event.kind !== "send" && event.kind !== "deliver") return { ...state, busy: noFields, spent: -1 };

    const message = messageOf(event);
    if (message) return afterSending(state, message);
    const reply = event.message as unknown as Reply | StatusReport;
    return makesReady(state, reply) ? { ...state, ready: withField(state.ready, reply.saga, state.now) } : state;
  },
};

function makesReady({ ready, busy }: Turns, reply: Reply | StatusReport): boolean {
  if (reply.type === "status") return reply.status !== "unknown" && fieldOf(ready, reply.saga) === undefined;
  return (reply.type === "done" || reply.type === "refused") && fieldOf(busy, reply.saga)?.command === reply.command;
}

function afterSending(state: Turns, { type, saga }: Command | DeadLetter): Turns {
  const { now, ready, busy, spent } = state;
  const before = fieldOf(busy, saga);
  if (type === "deadLetter")
    return before?.count === maxAttempts ? { ...state, spent: Math.max(spent, before.since) } : state;
  if (before?.command === type)
    return { ...state, busy: withField(busy, saga, { ...before, count: before.count + 1 }) };

  // A command that was outstanding at a crash is ready at the restart.
  const wasInterrupted = fieldOf(ready, saga) === null && !before;
  const readyAt = wasInterrupted ? 0 : (fieldOf(ready, saga) ?? now);
  return {
    now: now + 1,
    ready: withField(ready, saga, null),
    busy: withField(busy, saga, { command: type, since: now, count: 1 }),
    spent,
    stopped:
      readyAt <= spent ? `${type} for ${saga} had to wait until another saga had used all its attempts` : undefined,
  };
}

/** No saga that could proceed waits while another one goes through all attempts at a command. */
export const noneIsStopped: Always = always(
  "no saga stops another one",
  turns,
  ({ stopped }) => stopped && { code: "head-of-line-blocking", sentence: stopped, subjects: [] },
);
