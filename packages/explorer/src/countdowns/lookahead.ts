/**
 * Finds countdowns by lookahead: it follows one node's timers alone, as if no message reached it.
 *
 * A *countdown* is a series of firings that stands for a single timeout. It consists of
 * - *ticks*, which only set or cancel timers,
 * - *resends*, which only send what the node has sent before, until it gives up, or
 * - *polls*, which ask the same question and get the same reply, until it gives up.
 */
import { canonical, type Effect, type Input, isCrashPoint, type Plain, timerKey } from "@workbook/harness";
import type { ClusterSystem } from "../cluster/cluster-system.ts";
import { type Local, type MemoEntry, memoEntryOf } from "../cluster/interning.ts";

/**
 * The longest countdown, in ticks and in resends or polls. Each step replays the node's history, so a lookahead takes
 * quadratic time.
 */
const maxTicks = 256;
const maxResends = 32;
/** A node that has once ticked without end gets this many ticks, or twice as many as the longest countdown has. */
const minTicks = 16;

/** One step of a node. */
export interface Step {
  readonly before: Local;
  readonly input: number;
  readonly entry: MemoEntry;
  readonly after: Local;
}

/** The steps of a lookahead, and the timer that it's waiting for. That one may be behind a shorter timer. */
interface Path {
  readonly steps: Step[];
  target: number | undefined;
}

export class Lookahead {
  private readonly system: ClusterSystem;
  /** The nodes whose ticks have gone on for longer than a countdown can. */
  private readonly endlessTickers: Set<string>;
  private longestTicks = 0;
  /** The kinds of firings whose resends or polls have done so. */
  private readonly endlessRetries = new Set<string>();

  constructor(system: ClusterSystem, endlessTickers = new Set<string>()) {
    this.system = system;
    this.endlessTickers = endlessTickers;
  }

  /**
   * Returns whether a firing is a tick after which the node goes on waiting. One that is never early, such as work that
   * was put off, begins no countdown, or else the whole wait would be free.
   */
  beginsTicks(step: Step): boolean {
    const isFree = this.system.immediates(step.before.number).includes(step.input);
    return isTick(step) && !isFree && chooseTarget(step, step.input, this.system) !== undefined;
  }

  /**
   * Follows a firing through its ticks, up to the first step that does something. A heartbeat that returns to an
   * earlier state ends before it repeats. Returns `undefined` if the ticks don't end.
   */
  async followTicks(local: Local, timer: number): Promise<Step[] | undefined> {
    const path: Path = { steps: [], target: timer };
    const visited = new Set([local]);
    const node = this.system.name(local.node);
    const limit = this.endlessTickers.has(node) ? Math.max(minTicks, 2 * this.longestTicks) : maxTicks;

    while (path.steps.length <= limit) {
      const step = await this.extend(path, local);
      if (!step) return undefined;

      if (isTick(step) && visited.has(step.after)) return path.steps.slice(0, Math.max(1, path.steps.length - 1));
      if (!isTick(step) || path.target === undefined) {
        this.longestTicks = Math.max(this.longestTicks, path.steps.length);
        return path.steps;
      }
      visited.add(step.after);
    }

    this.endlessTickers.add(node);
    return undefined;
  }

  /** Follows a firing through its resends, up to the step in which the node gives up. `undefined` if it never does. */
  async followResends(local: Local, timer: number): Promise<Step[] | undefined> {
    const ownCountdown = await this.resendUntilNews(local, timer, { yields: false });
    // A node may also resend on one timer, and give up on a longer one.
    const hasOtherTimers = local.harness.timers.length > 1;
    return ownCountdown ?? (hasOtherTimers ? this.resendUntilNews(local, timer, { yields: true }) : undefined);
  }

  /** @param yields true to switch to a timer as soon as it no longer has to wait for a shorter one */
  private async resendUntilNews(local: Local, timer: number, { yields }: { yields: boolean }) {
    const path: Path = { steps: [], target: timer };
    const visited = new Set([identifyWait(local)]);
    const sent = new Set(listEarlierSteps(local, this.system).flatMap(listMessages));
    const resends: Step[] = [];
    let isRepeating = false;

    while (resends.length <= maxResends && path.steps.length <= maxTicks) {
      const step = await this.extend(path, local);
      if (!step) return undefined;

      if (yields) path.target = findUnblocked(step, this.system) ?? path.target;
      const messages = listMessages(step);
      const isKnown = messages.every((message) => sent.has(message));
      // The first message may be new, if it's then repeated.
      const isResend = onlySends(step) && !awaitsReplyForever(step) && (isKnown || resends.length === 0);
      if (!isResend || path.target === undefined) return isRepeating ? path.steps : undefined;
      if (visited.has(identifyWait(step.after))) return undefined;

      visited.add(identifyWait(step.after));
      if (messages.length === 0) continue;
      if (this.endlessRetries.has(describeKind(step)) && !yields) return undefined;

      isRepeating ||= isKnown;
      resends.push(step);
      for (const message of messages) sent.add(message);
    }

    if (resends[0]) this.endlessRetries.add(describeKind(resends[0]));
    return undefined;
  }

  /**
   * Follows a node that has polled, has got its reply and is waiting again. It gets the same reply to each further
   * poll. If it then gives up, this returns the firings that begin those polls, and the one in which it gives up.
   */
  async followPolls(local: Local): Promise<Step[]> {
    const [reply, firstPoll] = listEarlierSteps(local, this.system, 2);
    if (!reply || !firstPoll || !isPollAndReply(firstPoll, reply)) return [];
    if (this.endlessRetries.has(describeKind(firstPoll))) return [];

    const firings: Step[] = [];
    const visited = new Set<string>();
    for (let last = reply; !visited.has(identifyWait(last.after)) && firings.length <= maxResends; ) {
      visited.add(identifyWait(last.after));
      const timer = chooseTarget(last, undefined, this.system) ?? last.after.timers[0];
      const ticks = timer === undefined ? undefined : await this.followTicks(last.after, timer);
      const poll = ticks?.at(-1);
      if (!ticks?.[0] || !poll) return [];

      firings.push(ticks[0]);
      const isSamePoll = onlySends(poll) && describeKind(poll) === describeKind(firstPoll);
      if (!isSamePoll) return firings.length > 1 ? firings : [];

      const next = await this.take(poll.after, this.system.inputNumber(repeatReply(reply.entry.input, poll)));
      if (!next) return [];
      if (!keepsWaiting(next)) return firings;
      last = next;
    }

    if (firings.length > maxResends) this.endlessRetries.add(describeKind(firstPoll));
    return [];
  }

  /** Fires the path's target, or else the timer that it has to wait for. */
  private async extend(path: Path, start: Local): Promise<Step | undefined> {
    const local = path.steps.at(-1)?.after ?? start;
    const { target } = path;
    const timer = target !== undefined && local.timers.includes(target) ? target : findShortest(local, this.system);
    const step = await this.take(local, timer);
    if (!step) return undefined;

    path.steps.push(step);
    path.target = chooseTarget(step, target, this.system);
    return step;
  }

  /** Returns `undefined` if the search is at its bound. */
  private async take(before: Local, input: number): Promise<Step | undefined> {
    await this.system.execute(before, input);
    return before.memo.has(input) ? stepOf(before, input, this.system) : undefined;
  }
}

/** The ticks up to the first state that offers a timer which the remaining ones would skip. */
export function stopAtSkippedTimer(steps: readonly Step[]): readonly Step[] {
  const offered = [...steps[0]!.before.timers, ...steps.map(({ input }) => input), ...steps.at(-1)!.after.timers];
  const index = steps.findIndex(({ after }) => after.timers.some((timer) => !offered.includes(timer)));
  return index < 0 ? steps : steps.slice(0, index + 1);
}

/** A step that is already memoized. */
export function stepOf(before: Local, input: number, { locals }: ClusterSystem): Step {
  const entry = memoEntryOf(before, input);
  return { before, input, entry, after: locals.get(entry.reaction.outcomes[0]?.local ?? before.number) };
}

/** The last steps of the incarnation that first led to a local state, newest first. */
export function listEarlierSteps(local: Local, system: ClusterSystem, count = Infinity): Step[] {
  const steps: Step[] = [];
  for (let { origin } = local; origin && steps.length < count; origin = origin.local.origin)
    steps.push(stepOf(origin.local, origin.input, system));
  return steps;
}

/**
 * A key for the states of a node that only resends. Each call gets a new id, so a retry loop never returns to an
 * earlier state. But a node can't see that id, so the key leaves it out if the node waits for only one thing.
 */
function identifyWait({ identity, memory, harness: { timers, calls }, reported }: Local): string {
  const expiry = timers.length === 1 ? timers[0]?.input : undefined;
  const timedCall = expiry?.kind === "expire" ? expiry.call : undefined;
  const hasOtherCalls = calls.some(({ call }) => call !== timedCall);
  if (!expiry || hasOtherCalls || reported.readsClock) return identity;

  return timedCall ? memory.replace(`call ${timedCall}`, "call") : `${memory}|${timerKey(expiry)}`;
}

/** The timer to wait for after a step: the same if it still runs, or else one that the step has set or unblocked. */
function chooseTarget(step: Step, target: number | undefined, system: ClusterSystem): number | undefined {
  const running = listRunning(step.after, system);
  if (target !== undefined && running.includes(target)) return target;
  return step.entry.result.effects.some(startsTimer) ? running.at(-1) : findUnblocked(step, system);
}

/** All timers of a local state, in the order in which they were set. */
function listRunning({ harness }: Local, system: ClusterSystem): number[] {
  return harness.timers.map(({ input }) => system.inputNumber(input));
}

function startsTimer(effect: Effect): boolean {
  if (effect.kind === "call") return effect.timeoutMs !== undefined;
  return effect.kind === "setTimer" || effect.kind === "sleep";
}

/** A timer that had to wait for the one that has just fired. */
function findUnblocked({ before, after }: Step, system: ClusterSystem): number | undefined {
  const running = listRunning(before, system);
  return after.timers.find((timer) => running.includes(timer) && !before.timers.includes(timer));
}

function findShortest({ harness }: Local, system: ClusterSystem): number {
  const shortest = harness.expirable().reduce((best, timer) => (timer.ms < best.ms ? timer : best));
  return system.inputNumber(shortest.input);
}

function hasCompleted({ entry }: Step): boolean {
  return entry.reaction.outcomes.every(({ failure, todo }) => !failure && todo === undefined);
}

function isSilent(step: Step): boolean {
  return hasCompleted(step) && !step.entry.result.effects.some(isCrashPoint);
}

/** A call's timeout is no tick, because it ends the call. */
function isTick(step: Step): boolean {
  const { kind } = step.entry.input;
  return (kind === "timer" || kind === "wake") && isSilent(step);
}

function keepsWaiting(step: Step): boolean {
  return isSilent(step) && step.after.timers.length > 0;
}

/** Returns whether a step does nothing that others can see, apart from sending messages. */
function onlySends(step: Step): boolean {
  const isAllowed = (effect: Effect) => effect.kind === "send" || effect.kind === "call" || !isCrashPoint(effect);
  return hasCompleted(step) && step.entry.result.effects.every(isAllowed);
}

/** A call without a timeout counts on its reply, so it isn't a resend, which may be lost. */
function awaitsReplyForever({ entry }: Step): boolean {
  return entry.result.effects.some((effect) => effect.kind === "call" && effect.timeoutMs === undefined);
}

export function isExpiry({ kind }: Input): boolean {
  return kind === "timer" || kind === "wake" || kind === "expire";
}

function isPollAndReply(poll: Step, reply: Step): boolean {
  const isPoll = isExpiry(poll.entry.input) && onlySends(poll) && listMessages(poll).length > 0;
  const { kind } = reply.entry.input;
  return isPoll && (kind === "reply" || kind === "deliver") && keepsWaiting(reply);
}

/** The same reply, to the call that this poll has made. */
function repeatReply(reply: Input, poll: Step): Input {
  const call = poll.entry.result.effects.find((effect) => effect.kind === "call");
  return reply.kind === "reply" && call ? { ...reply, call: call.call } : reply;
}

/** What a step sends, and to whom, without the ids of calls. */
export function listMessages({ entry }: Step): string[] {
  return entry.result.effects.flatMap((effect) =>
    "to" in effect ? canonical([effect.to, effect.message] as Plain) : [],
  );
}

/** A key that is equal for the steps of a node that send the same. */
export function describeKind(step: Step): string {
  return `${step.before.node} ${listMessages(step)}`;
}
