/**
 * A cluster in which a countdown (see lookahead.ts) is a single move, so that a wait costs the same however the code
 * splits it. A firing runs through all its ticks. Resends and polls get further moves, which the move generator offers
 * beside the single firing. Every run is a real one, but the states in the middle of a countdown are left out, so this
 * search complements the ordinary one and doesn't replace it.
 */
import type { Cluster } from "@workbook/harness";
import { ClusterSystem, maxHistoryLength, type SystemOptions } from "../cluster/cluster-system.ts";
import { type Local, noId } from "../cluster/interning.ts";
import type { CountdownOptions } from "../exploration.ts";
import type { Move } from "../search/move.ts";
import type { CountdownWay, Firing, Reaction, ReactionOutcome } from "../search/system.ts";
import { isExempt } from "./find-countdown.ts";
import { Lookahead, listEarlierSteps, listMessages, type Step, stepOf, stopAtSkippedTimer } from "./lookahead.ts";

const noReaction: Reaction = { outcomes: [], crashOutcomes: [] };

export function createSystem(cluster: Cluster, options: SystemOptions, countdowns?: CountdownOptions): ClusterSystem {
  if (countdowns?.mode !== "join") return new ClusterSystem(cluster, options);
  return new CountdownSystem(cluster, options, countdowns);
}

export class CountdownSystem extends ClusterSystem {
  /** True if ticks that never end were left out, so that the search isn't complete. */
  hasSkippedTicks = false;
  private readonly options: CountdownOptions;
  private readonly lookahead: Lookahead;
  /** Reactions by local state, timer and way, and the lookaheads that are due for those that aren't known yet. */
  private readonly reactions = new Map<string, Reaction>();
  private dueLookaheads = new Map<string, () => Promise<Reaction>>();
  /** The local states in the middle of a countdown. */
  private readonly passedStates = new Set<Local>();
  /** The firings that continue a series of polls. */
  private readonly polls = new Set<string>();

  constructor(cluster: Cluster, options: SystemOptions, countdowns: CountdownOptions) {
    super(cluster, options);
    this.options = countdowns;
    this.lookahead = new Lookahead(this, countdowns.endlessTickers);
  }

  override expire(local: number, timer: number): Reaction | undefined {
    const state = this.locals.get(local);
    const firstStep = super.expire(local, timer);
    if (!firstStep || isExempt(state, this, this.options)) return firstStep;
    if (!this.lookahead.beginsTicks(stepOf(state, timer, this))) return firstStep;

    return this.lookUpOrFollow(state, `${timer}`, async () => {
      const steps = await this.lookahead.followTicks(state, timer);
      this.hasSkippedTicks ||= !steps;
      // A goal may depend on a timer that can fire only between two ticks.
      return steps ? this.join(stopAtSkippedTimer(steps), "late") : noReaction;
    });
  }

  countDown(local: number, timer: number, way: CountdownWay): Reaction | undefined {
    const state = this.locals.get(local);
    const { includesResends } = this.options;
    const isOffered = includesResends || way === "late";
    if (!isOffered || isExempt(state, this, this.options)) return noReaction;

    const singleFiring = this.expire(local, timer);
    if (!singleFiring) return undefined;

    return this.lookUpOrFollow(state, `${timer} ${way}`, async () => {
      if (way === "poll") return (await this.continuesPolls(state, timer)) ? singleFiring : noReaction;

      const resends = includesResends ? await this.lookahead.followResends(state, timer) : undefined;
      const steps = resends ?? (way === "late" ? await this.followStoppedTicks(state, timer) : undefined);
      return steps ? this.join(steps, way) : noReaction;
    });
  }

  override async resolve(): Promise<void> {
    await super.resolve();

    const due = this.dueLookaheads;
    this.dueLookaheads = new Map();
    for (const [key, follow] of due) if (!this.endless) this.reactions.set(key, await follow());
  }

  override unfold(move: Move, local: number): readonly Move[] {
    if (move.kind !== "expire") return [move];

    // A move that changes nothing comes without its outcome.
    const firings = (move.outcome ?? this.expire(local, move.operand)?.outcomes[0])?.firings;
    if (!firings) return [move];

    return firings.flatMap(({ timer, outcome, early = move.early, lost }): Move[] => [
      { ...move, operand: timer, outcome, early },
      ...lost.map((operand): Move => ({ kind: "drop", process: 0, operand, early: false, outcome: undefined })),
    ]);
  }

  /** A countdown counts as one input. */
  protected override isHistoryTooLong(local: Local): boolean {
    if (!super.isHistoryTooLong(local)) return false;
    return listEarlierSteps(local, this).filter(({ after }) => !this.passedStates.has(after)).length > maxHistoryLength;
  }

  private lookUpOrFollow(local: Local, input: string, follow: () => Promise<Reaction>): Reaction | undefined {
    const key = `${local.number} ${input}`;
    const reaction = this.reactions.get(key);
    if (reaction) return reaction;

    if (this.isHistoryTooLong(local)) this.endless = true;
    this.dueLookaheads.set(key, follow);
    return undefined;
  }

  /** All ticks of a firing that stops before their end, so that one early timeout still gets through them. */
  private async followStoppedTicks(local: Local, timer: number): Promise<readonly Step[] | undefined> {
    if (!this.lookahead.beginsTicks(stepOf(local, timer, this))) return undefined;

    const steps = await this.lookahead.followTicks(local, timer);
    return steps && stopAtSkippedTimer(steps).length < steps.length ? steps : undefined;
  }

  private async continuesPolls(local: Local, timer: number): Promise<boolean> {
    const key = `${local.number} ${timer}`;
    if (this.polls.has(key)) return true;

    for (const { before, input } of await this.lookahead.followPolls(local))
      this.polls.add(`${before.number} ${input}`);
    return this.polls.has(key);
  }

  /**
   * The reaction that takes these steps in one go. Only the last one can fail, or end in a crash. Of late resends, only
   * the first copy stays in flight: the others would multiply the states, and exceed the cluster's cap on messages.
   */
  private join(steps: readonly Step[], way: "late" | "lost"): Reaction {
    const last = steps.at(-1)!;
    // If every resend is lost, the timers wait for nothing.
    const timing = way === "lost" ? { early: false } : {};

    const firings: Firing[] = [];
    const inFlight = new Set<string>();
    for (const step of steps.slice(0, -1)) {
      const outcome = step.entry.reaction.outcomes[0]!;
      const messages = listMessages(step);
      const lost = outcome.sends.filter((_, index) => way === "lost" || inFlight.has(messages[index]!));
      firings.push({ timer: step.input, outcome, lost, ...timing });

      for (const message of messages) inFlight.add(message);
      this.passedStates.add(step.after);
    }

    const endWith = (outcome: ReactionOutcome) =>
      this.joinFirings([...firings, { timer: last.input, outcome, lost: [], ...timing }]);
    const { outcomes, crashOutcomes } = last.entry.reaction;
    return { outcomes: outcomes.map(endWith), crashOutcomes: crashOutcomes.map(endWith) };
  }

  private joinFirings(firings: readonly Firing[]): ReactionOutcome {
    let sends: number[] = [];
    for (const { outcome, lost } of firings) {
      for (const call of outcome.ends) sends = sends.map((message) => this.retired(message, call));
      sends = [...sends.filter((message) => message !== noId), ...outcome.sends.filter((sent) => !lost.includes(sent))];
    }

    const outcomes = firings.map(({ outcome }) => outcome);
    const ends = [...new Set(outcomes.flatMap((outcome) => outcome.ends))];
    const eventLists = this.monitors.joinEventLists(outcomes.map((outcome) => outcome.eventLists));
    return { ...outcomes.at(-1)!, sends, ends, eventLists, firings };
  }
}
