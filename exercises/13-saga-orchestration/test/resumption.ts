/** The orchestrator works on all its sagas concurrently rather than one after another, even after a restart. */
import { type Always, always, type Goal, type Monitor, sometimes } from "@workbook/harness";
import { fieldOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import { nameOfSaga } from "#given/fate.ts";
import type { Command, DeadLetter, Reply, StatusReport } from "#given/messages.ts";
import { maxAttempts } from "#given/retry.ts";
import { messageOf as sentCommandOrDeadLetter } from "./chances.ts";

/**
 * Which sagas the orchestrator has resumed since it restarted:
 *
 * - "never restarted": there has been no restart yet.
 * - "restarted": it isn't working on the first saga, either not yet or because it has given up on it.
 * - "first": it has sent a command for the first saga.
 * - "both": it has then sent something for another saga, without giving up on the first one.
 */
type Resumed = "never restarted" | "restarted" | "first" | "both";

const resumption: Monitor<Resumed> = {
  name: "sagas after a restart",
  watches: ["restart", "send"],
  initial: () => "never restarted",
  observe: (state, event) => {
    if (event.kind === "restart") return event.node === "orchestrator" && state !== "both" ? "restarted" : state;

    const message = state === "restarted" || state === "first" ? sentCommandOrDeadLetter(event) : undefined;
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

/**
 * Detects head-of-line blocking. Suppose saga B is ready for its next command at time 3. Saga A starts a command at
 * time 4, uses all its attempts, and ends as a dead letter. If B's command is sent only then, B was waiting for A.
 *
 * Times come from a logical clock, `now`, which ticks whenever a command is sent for the first time.
 */
interface Turns {
  readonly now: number;
  /**
   * For each saga, the time since which it has been ready for its next command. It's `null` while the saga waits for a
   * reply, and missing for a saga that hasn't been seen yet.
   */
  readonly ready: PersistentRecord<number | null>;
  /** Each saga's current command. A restart clears this. */
  readonly busy: PersistentRecord<Turn>;
  /**
   * The time at which a command started that went on to use all its attempts and end in a dead letter: 4 in the
   * example. With several such commands it's the latest time, and with none since the last restart it's -1.
   */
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

    const message = sentCommandOrDeadLetter(event);
    if (message) return afterSending(state, message);
    const reply = event.message as unknown as Reply | StatusReport;
    return makesReady(state, reply) ? { ...state, ready: withField(state.ready, reply.saga, state.now) } : state;
  },
};

function makesReady({ ready, busy }: Turns, reply: Reply | StatusReport): boolean {
  // A new saga is ready once the orchestrator shows that it has accepted it, by reporting any status but "unknown".
  // After that, a saga becomes ready whenever its current command gets a definite reply.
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

  // A command that a crash interrupted could have been resent right at the restart. `spent` only covers commands sent
  // since then, so time 0 gives the same result below as the real time of the restart.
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
