/**
 * Explains a counterexample in which a short pause looks like a lost message. The nodes of a search share no clock, so
 * a long timeout can fire during another timer's few milliseconds. No rule can prevent that soundly: the short timer
 * may as well be a heartbeat, which would hold up every timeout forever. So the report names the timer instead.
 */
import { type Choice, type Trace, type TraceStep, timerKey } from "@workbook/harness";
import { isProvided } from "@workbook/harness/internal";
import { formatCount } from "../numbers.ts";

/** A timer is only a pause if the timeout that overtakes it is at least this many times as long. */
const minRatio = 5;

interface RunningTimer {
  readonly node: string;
  readonly key: string;
  readonly name: string;
  readonly ms: number;
  /** True if the step that set it sent nothing, so whatever it has to send waits for this timer. */
  readonly holdsBack: boolean;
}

/**
 * A note on the first timeout that fires for free while a much shorter timer holds a reply back, if there is one. The
 * timers of provided nodes don't count, since the learner can't change them.
 *
 * @param trace has the labels that say which nodes are provided
 */
export function describeHeldReply(trace: Trace): string | undefined {
  const isPause = ({ node, ms, holdsBack }: RunningTimer) => holdsBack && ms > 0 && !isProvided(trace, node);

  let running: RunningTimer[] = [];
  for (const step of trace.steps) {
    const { choice, node, effects } = step;
    const fired = running.find((timer) => timer.node === node && timer.key === findFiredKey(choice));
    const isFree = "early" in choice && !choice.early && choice.at === undefined;
    const pause = fired && isFree && running.find((timer) => isPause(timer) && minRatio * timer.ms <= fired.ms);
    if (pause)
      return (
        `${pause.node}'s ${describeTimer(pause)} was still holding back its next messages when ${fired.node}'s ` +
        `${describeTimer(fired)} ran out. A search has no common clock, so any pause can outlast a timeout. ` +
        "To put work off, wait for 0 ms"
      );

    const started = listStarted(step);
    const cancelled = effects.flatMap((effect) =>
      effect.kind === "cancelTimer" ? timerKey({ ...effect, kind: "timer" }) : [],
    );
    const endedKeys = [fired?.key, ...cancelled, ...started.map(({ key }) => key)];
    const hasCrashed = choice.kind === "crash" || ("crash" in choice && choice.crash !== undefined);
    running = [...running.filter((timer) => timer.node !== node || !endedKeys.includes(timer.key)), ...started];
    if (hasCrashed) running = running.filter((timer) => timer.node !== node);
  }
  return undefined;
}

function findFiredKey(choice: Choice): string | undefined {
  return choice.kind === "timer" || choice.kind === "wake" || choice.kind === "expire" ? timerKey(choice) : undefined;
}

function listStarted({ node = "", effects }: TraceStep): RunningTimer[] {
  const holdsBack = !effects.some(({ kind }) => kind === "send" || kind === "call" || kind === "reply");

  return effects.flatMap((effect) => {
    switch (effect.kind) {
      case "setTimer":
        return {
          node,
          key: timerKey({ ...effect, kind: "timer" }),
          name: `timer "${effect.name}"`,
          ms: effect.ms,
          holdsBack,
        };
      case "sleep":
        return { node, key: timerKey({ ...effect, kind: "wake" }), name: "sleep", ms: effect.ms, holdsBack };
      case "call":
        return {
          node,
          key: timerKey({ ...effect, kind: "expire" }),
          name: "timeout",
          ms: effect.timeoutMs ?? Infinity,
          holdsBack,
        };
      default:
        return [];
    }
  });
}

function describeTimer({ name, ms }: RunningTimer): string {
  return `${name} of ${formatCount(ms)} ms`;
}
