/** The pause that a sender makes after a `conflict`. */
import { type Always, always, type Monitor } from "@workbook/harness";
import type { Answer } from "#given/messages.ts";

interface Paused {
  /** The last event at the sender was a `conflict`. */
  readonly told: boolean;
  /** The sender has sent a request right after a `conflict`. */
  readonly hasty: boolean;
}

const pauses: Monitor<Paused> = {
  name: "pauses",
  watches: ["deliver", "timer", "wake", "restart", "send"],
  initial: () => ({ told: false, hasty: false }),
  observe: (before, event) => {
    if (event.node !== "sender") return before;
    if (event.kind === "deliver") return { ...before, told: (event.message as unknown as Answer).type === "conflict" };
    if (event.kind !== "send") return { ...before, told: false };
    return before.told ? { ...before, hasty: true } : before;
  },
};

/** A timer or a sleep ends between a `conflict` and the next request. */
export const pausesAfterConflict: Always = always("a pause after a conflict", pauses, ({ hasty }) => {
  if (!hasty) return undefined;

  return {
    code: "retry-without-pause",
    sentence: "the sender received a conflict and sent its next request without a pause",
    subjects: ["sender"],
  };
});
