/** The orchestrator works on all its sagas at once, and not on one after the other, also after a restart. */
import { type Always, always, type Goal, type Monitor, sometimes } from "@workbook/harness";
import { fieldOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import { nameOfSaga } from "#given/fate.ts";
import type { Reply, StatusReport } from "#given/messages.ts";
import { maxAttempts } from "#given/retry.ts";
import { messageOf } from "./chances.ts";

/** The progress since the restart: nothing, a command of the first saga, and then one of another saga while the first one is not over. */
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

/** After a restart, another saga goes on while the first one cannot. */
export const resumesTogether: Goal = sometimes(
  "a saga that goes on after a restart while another one waits",
  resumption,
  (state) => state === "both",
);

/** Moments are counted in commands that the orchestrator has sent. */
interface Turns {
  readonly now: number;
  /** The moment from which a saga has waited for its next command: it was accepted, or its command was answered. */
  readonly ready: PersistentRecord<number>;
  /** The command of each saga since the orchestrator started last, and the moment of its first attempt. */
  readonly busy: PersistentRecord<{ readonly command: string; readonly since: number; readonly count: number }>;
  /** The latest first attempt at a command that has been given up since the orchestrator started last. */
  readonly spent: number;
  readonly stopped?: string | undefined;
}

const turns: Monitor<Turns> = {
  name: "turns of sagas",
  watches: ["restart", "send"],
  initial: () => ({ now: 0, ready: noFields, busy: noFields, spent: -1 }),
  observe: (state, event) => {
    if (event.kind !== "send") return event.node === "orchestrator" ? { ...state, busy: noFields, spent: -1 } : state;
    const { now, ready, busy, spent } = state;
    const message = messageOf(event);
    if (!message) return afterReply(state, event.message as unknown as Reply | StatusReport);
    const { type, saga } = message;
    const before = fieldOf(busy, saga);
    if (type === "deadLetter")
      return before?.count === maxAttempts ? { ...state, spent: Math.max(spent, before.since) } : state;
    if (before?.command === type) {
      const again = withField(busy, saga, { ...before, count: before.count + 1 });
      return { ...state, busy: again, ready: withField(ready, saga, now) };
    }
    // After the last attempt at a command, the saga may have waited in a pause of its own.
    const hasWaited = before?.count !== maxAttempts && (fieldOf(ready, saga) ?? now) <= spent;
    const stopped = hasWaited
      ? `${type} for ${saga} had to wait until another saga had used all its attempts`
      : undefined;
    return {
      ...state,
      now: now + 1,
      ready: withField(ready, saga, now + 1),
      busy: withField(busy, saga, { command: type, since: now, count: 1 }),
      stopped,
    };
  },
};

/** Notes that a saga is ready for its next command. */
function afterReply(state: Turns, reply: Reply | StatusReport): Turns {
  const isReady =
    reply.type === "status"
      ? reply.status !== "unknown" && fieldOf(state.ready, reply.saga) === undefined
      : reply.type === "done" || reply.type === "refused";
  return isReady ? { ...state, ready: withField(state.ready, reply.saga, state.now) } : state;
}

/** No saga waits while another one goes through all attempts at a command. This holds only where replies are quick. */
export const noneIsStopped: Always = always("no saga stops another one", turns, ({ stopped }) => stopped);
