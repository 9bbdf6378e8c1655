/** The orchestrator sends each command `maxAttempts` times before it gives up on the saga, and never more. */
import {
  type Always,
  always,
  type Diagnosis,
  type Goal,
  type Monitor,
  type Observed,
  sometimes,
} from "@workbook/harness";
import { fieldOf, fieldsOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import type { Ask, Command, DeadLetter, StatusReport } from "#given/messages.ts";
import { maxAttempts } from "#given/retry.ts";

interface AttemptCounts {
  /** The number of times that the orchestrator sent each command, by saga. */
  readonly sent: PersistentRecord<number>;
  /** The same since its last restart. */
  readonly lately: PersistentRecord<number>;
  readonly wrong?: Diagnosis;
}

const attemptCounts: Monitor<AttemptCounts> = {
  name: "chances",
  watches: ["send", "restart"],
  initial: () => ({ sent: noFields, lately: noFields }),
  observe: (state, event) => {
    if (event.kind === "restart") return event.node === "orchestrator" ? { ...state, lately: noFields } : state;

    const message = messageOf(event);
    if (!message) return state;
    if (message.type === "deadLetter") return { ...state, ...describeEarlyGiveUp(state, message) };

    const name = `${message.type} for ${message.saga}`;
    return { ...state, sent: withOneMore(state.sent, name), lately: withOneMore(state.lately, name) };
  },
};

/** Counting stops at one more than allowed: a higher count says nothing new. */
function withOneMore(counts: PersistentRecord<number>, name: string): PersistentRecord<number> {
  return withField(counts, name, Math.min(maxAttempts, fieldOf(counts, name) ?? 0) + 1);
}

/** The command or dead letter in an event, if the orchestrator sent one. */
export function messageOf(event: Observed): Command | DeadLetter | undefined {
  if (event.kind !== "send" || event.node !== "orchestrator") return undefined;
  const message = event.message as unknown as Command | DeadLetter | Ask | StatusReport;
  if (message.type === "status") return undefined;
  return message.type === "ask" ? message.command : message;
}

/** The message for a command that was given up before its last attempt. */
function describeEarlyGiveUp({ sent }: AttemptCounts, { saga, history }: DeadLetter): Pick<AttemptCounts, "wrong"> {
  for (const [index, { command, outcome }] of history.entries()) {
    const count = fieldOf(sent, `${command} for ${saga}`) ?? 0;
    if (outcome !== "unanswered" || count >= maxAttempts) continue;

    // Only the last entry is the one that the orchestrator gave up on. An earlier one may just be recorded wrongly.
    const code = index === history.length - 1 ? "gave-up-early" : "unanswered-too-early";
    const sentence = `the dead letter for ${saga} calls ${command} unanswered after ${count} of ${maxAttempts} attempts`;
    return { wrong: { code, sentence, subjects: ["orchestrator"], fields: ["deadLetter.history"] } };
  }
  return {};
}

/** The orchestrator makes every attempt at an unanswered command before it gives up on a saga. */
export const everyChance: Always = always("every attempt is made", attemptCounts, ({ wrong }) => wrong);

/** No command is sent more than `maxAttempts` times. After a restart the orchestrator may count from one again. */
export const capped: Always = always("a cap on attempts", attemptCounts, ({ lately }) => {
  const [name] = fieldsOf(lately, (count) => count > maxAttempts)[0] ?? [];
  return (
    name && { code: "too-many-attempts", sentence: `${name} was sent more than ${maxAttempts} times`, subjects: [] }
  );
});

/** Some command was sent `maxAttempts` times. */
export const triesAll: Goal = sometimes(
  "every allowed attempt at a command",
  attemptCounts,
  ({ sent }) => fieldsOf(sent, (count) => count === maxAttempts).length > 0,
);
