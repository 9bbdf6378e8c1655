/**
 * One run of the random-testing fallback, in three phases: random steps with faults, a stall that forces a node to
 * retry many times, and recovery under a fair scheduler. A node that gives up during the stall leaves a goal unreached
 * at the end.
 */
import type { ExploreOptions } from "@workbook/explorer";
import {
  type Choice,
  type Cluster,
  type ClusterView,
  clusterMonitor,
  type Faults,
  type Goal,
  type LiveRun,
  type NodeId,
  neverStopsSending,
} from "@workbook/harness";
import {
  budgetOf,
  budgetsOf,
  describeReason,
  isRepair,
  locateChoice,
  type PropertyFailure,
  type StuckReason,
} from "@workbook/harness/internal";
import { Rng } from "@workbook/simulator";
import { PropertyChecker } from "@workbook/simulator/internal";
import { keepsSending } from "../floods/drain.ts";
import { RandomWalk } from "./random-walk.ts";

/** The conditions and properties of the unfinished search. */
export type SearchSpec = Omit<ExploreOptions, "executor">;

/** What a run does. Equal seeds give the same run up to the end of the shorter stall. */
export interface RunPlan {
  readonly seed: number;
  /** The number of timeouts in the stall. */
  readonly rounds: number;
  /**
   * How many ticks the stall may have besides. A tick only sets a timer, as a periodic sweep does while nothing is due,
   * so it brings the code no closer to a retry limit.
   */
  readonly extraTicks?: number;
  /** Ends the stall early, once a node's clock has passed this time. */
  readonly untilMs?: number | undefined;
  /** Lets messages outlast their receiver's crash. */
  readonly hasLateMessages?: boolean;
}

/** Returns the violation if a goal is not met right now. */
type GoalCheck = () => PropertyFailure | undefined;

/** The chance of a fault in each step of the first phase, by seed. */
const faultRates = [0, 0.1, 0.3];
/** The ticks that a run's early timeouts get for free. Only some runs get many, since a heartbeat uses up all. */
const freeTicks = { usual: 256, long: 1_200, longEvery: 12 };
/** After this many ticks in a row, no retry is expected to follow, and the ticks count as timeouts of the stall. */
const maxTicksInARow = 1_200;
/** How many steps a run continues after all goals are reached, to expose late violations. */
const graceSteps = 40;
/** A stall is identified by its last few timeouts, by which time it has settled into a cycle. */
const describedRounds = 6;
/**
 * A doubled delay becomes `Infinity` after a thousand retries. That says nothing about the protocol, so a stall ends
 * before it.
 */
const maxDelayMs = 1e290;
/** A stall also ends once a node has this many timers running, because each makes every step slower. */
const maxTimers = 50;

export class LongRun {
  readonly walk: RandomWalk;
  /**
   * Describes the stall: the steps that repeat, and what could end it. Runs with equal descriptions test the same
   * thing.
   */
  readonly stallSignature = new Set<string>();
  /** The number of timeouts in the stall. It is below the plan's if the cluster finished anyway. */
  rounds = 0;
  /** The ticks of the stall that didn't count as rounds. */
  extraTicks = 0;
  /** The number of steps before the last recovery, if a goal was missed. */
  stuckAt: number | undefined;
  private readonly spec: SearchSpec;
  private readonly faults: Faults;
  readonly plan: RunPlan;
  private readonly rng: Rng;
  private readonly inFlightCap: number;
  private readonly maxInFlight: number;
  /** The node whose timers don't fire during the stall. */
  private delayedNode: NodeId | undefined;
  /** Why the last recovery ended without a goal. */
  private why: StuckReason = { reason: "quiet" };

  constructor(cluster: Cluster, spec: SearchSpec, plan: RunPlan, liveRun: LiveRun) {
    const { always = [], sometimes = [], possible = [], eventually = [], mayBlock } = spec;
    const view: Goal = { kind: "possible", name: "", monitor: clusterMonitor as Goal["monitor"], reached: () => true };
    const goals = [...possible, ...eventually, ...(mayBlock ? [mayBlock] : []), view];
    const checker = new PropertyChecker({ always, sometimes, eventually: goals }, Object.keys(cluster.nodes));

    this.spec = spec;
    this.faults = multisetFaults(spec);
    this.plan = plan;
    this.rng = new Rng(plan.seed, 1);
    this.inFlightCap = cluster.inFlightCap;
    this.maxInFlight = 4 * cluster.inFlightCap;
    this.walk = new RandomWalk(cluster, this.faults, checker, liveRun);
    this.walk.deliversAfterRestart = plan.hasLateMessages === true;
    this.walk.freeTicks = plan.seed % freeTicks.longEvery === 1 ? freeTicks.long : freeTicks.usual;
  }

  /** Runs all phases. A violation is left in the walk's checker. */
  async run(): Promise<void> {
    const { walk, spec } = this;
    for (const { id } of walk.model.nodes)
      if (walk.enabledChoices.length > 0) await walk.take({ kind: "start", node: id });

    await this.injectFaults();
    await this.stall();
    if (spec.nonBlocking && this.plan.seed % 2 === 0) await this.crashDelayedNode();

    // A forgetless network never loses a message permanently, so a run on a multiset can't check its liveness.
    const checksLiveness = spec.network === "multiset";
    const blockingChecks = checksLiveness && spec.nonBlocking ? [() => this.checkNonBlocking()] : [];
    const goals = checksLiveness ? [...(spec.eventually ?? []), ...(spec.possible ?? [])] : [];
    if (blockingChecks.length > 0) await this.recover(isSpontaneous, blockingChecks);
    const checks = [...blockingChecks, ...goals.map((goal) => () => this.checkGoal(goal))];
    await this.recover((choice) => isSpontaneous(choice) || isRepair(choice), checks);
  }

  /**
   * Takes a random number of random steps. Faults are chosen by kind first, so that the many possible drops don't crowd
   * out crashes.
   */
  private async injectFaults(): Promise<void> {
    const { walk, rng, plan, spec } = this;
    const rate = faultRates[plan.seed % faultRates.length]!;
    const mayCrashMidHandler = spec.crashCuts !== "handlers";

    for (let stepsLeft = rng.below(2 + Math.min(plan.seed, 60)); stepsLeft > 0; stepsLeft--) {
      const { enabledChoices } = walk;
      const spontaneousChoices = enabledChoices.filter(isSpontaneous);
      const faultChoices = enabledChoices.filter((choice) => !isSpontaneous(choice));

      const injectsFault = faultChoices.length > 0 && (spontaneousChoices.length === 0 || rng.happens(rate));
      if (injectsFault) {
        const kind = rng.oneOf([...new Set(faultChoices.map(({ kind }) => kind))]);
        await walk.take(rng.oneOf(faultChoices.filter((choice) => choice.kind === kind)));
      } else if (spontaneousChoices.length > 0) {
        const choice = rng.oneOf(spontaneousChoices);
        const crashesMidHandler = mayCrashMidHandler && rng.happens(rate / 2);
        await walk.take(choice, crashesMidHandler ? (limit) => rng.below(limit) : undefined);
      }
    }
  }

  /**
   * Keeps the cluster from finishing: crashed nodes stay down, one node's timers may be late, and the messages from or
   * to one node are lost where the search allows any number of losses.
   */
  private async stall(): Promise<void> {
    const { walk, rng, plan } = this;
    const ids = walk.model.nodes.map(({ id }) => id);
    const victim = rng.oneOf(ids);
    this.delayedNode = rng.happens(0.5) ? rng.oneOf(ids) : undefined;
    const endpoint = rng.oneOf(["from", "to"] as const);

    const drops = budgetOf(this.faults, "drops");
    const isLost = (choice: Choice) =>
      choice.kind === "drop" &&
      walk.model.flight.find(choice.message)[endpoint] === victim &&
      (typeof drops === "number" ? drops : drops[locateChoice(walk.model, choice).link!]) === Infinity;
    const isDelayed = (choice: Choice) => "node" in choice && choice.node === this.delayedNode;

    const { extraTicks = 0 } = plan;
    const maxSteps = 200 + 50 * plan.rounds + extraTicks;
    for (let step = 0; step < maxSteps && this.rounds < plan.rounds && this.canWait(maxDelayMs); step++) {
      const { enabledChoices } = walk;
      const spontaneousChoices = enabledChoices.filter((choice) => isSpontaneous(choice) && !isDelayed(choice));
      const choice = enabledChoices.find(isLost) ?? rng.oneOf(spontaneousChoices);
      const isPastDeadline = walk.model.nodes.some(({ local }) => local.clock > (plan.untilMs ?? Infinity));
      const hasPiledUp = walk.model.nodes.some(({ local }) => local.timers.length > maxTimers);
      if (!choice || isPastDeadline || hasPiledUp) return;

      const isTimeout = "node" in choice;
      const roundsLeft = plan.rounds - this.rounds - (isTimeout ? 1 : 0);
      if (roundsLeft < describedRounds) this.stallSignature.add(this.describe(choice));
      await walk.take(choice);
      if (!isTimeout) continue;

      const leadsToRetry = walk.ticksInARow > 0 && walk.ticksInARow <= maxTicksInARow;
      if (leadsToRetry && this.extraTicks < extraTicks) this.extraTicks++;
      else this.rounds++;
    }

    for (const { id, status, local } of walk.model.nodes)
      this.stallSignature.add(
        `${id} ${status} ${walk.budgets.has("restarts", { node: id })} ${local.forced} ${local.decided}`,
      );
  }

  /**
   * Crashes the node whose timers were held back. Otherwise a slow leader would finally announce its decision, and hide
   * the bug of a node that has stopped asking for it.
   */
  private async crashDelayedNode(): Promise<void> {
    const { walk, delayedNode } = this;
    const crash = walk.enabledChoices.find((choice) => choice.kind === "crash" && choice.node === delayedNode);
    if (!crash) return;

    this.stallSignature.add(this.describe(crash));
    await walk.take(crash);
  }

  /** False once a delay or the number of messages in flight has grown beyond what a run can hold. */
  private canWait(maxMs: number): boolean {
    const { nodes, flight } = this.walk.model;
    return flight.size <= this.maxInFlight && nodes.every(({ local }) => local.timers.every(({ ms }) => ms < maxMs));
  }

  private describe(choice: Choice): string {
    if (!("message" in choice)) return "node" in choice ? `${choice.node} ${choice.kind}` : choice.kind;
    const { from, to, body } = this.walk.model.flight.find(choice.message);
    return `${choice.kind} ${from} ${to} ${JSON.stringify(body)}`;
  }

  /**
   * Takes random steps without faults. A goal may come and go, as "asks again" does. So the run fails only if a goal is
   * unmet at quiescence, or stays unmet for far more steps than the stall took.
   */
  private async recover(isAllowed: (choice: Choice) => boolean, checks: readonly GoalCheck[]): Promise<void> {
    const { walk, rng } = this;
    const startStep = walk.choices.length;
    let unmetChecks = checks;
    let grace = graceSteps;

    for (let stepsLeft = 2_000 + 2 * startStep; stepsLeft > 0; stepsLeft--) {
      const allowedChoices = walk.calmChoices.filter(isAllowed);
      if (allowedChoices.length === 0 || grace > 0) unmetChecks = checks;
      if (allowedChoices.length === 0) break;

      unmetChecks = unmetChecks.filter((check) => check());
      if (!allowedChoices.some(isRepair)) grace--;
      const hasRecovered = grace < 0 && unmetChecks.length === 0;
      if (hasRecovered) return;

      const isOverflowing = walk.model.flight.size > this.maxInFlight;
      if (isOverflowing) await this.drain();
      if (!this.canWait(1e10 * maxDelayMs)) return;
      if (!isOverflowing) await walk.take(rng.oneOf(allowedChoices));
    }

    if (walk.checker.violation || walk.todo !== undefined) return;
    this.why = { reason: walk.enabledChoices.some(isAllowed) ? "tested" : "quiet" };
    walk.checker.violation = unmetChecks.map((check) => check()).find((failure) => failure);
    if (walk.checker.violation) this.stuckAt = startStep;
  }

  /** Lets a burst of messages end. If it doesn't, the run fails where the network has overflowed. */
  private async drain(): Promise<void> {
    const { walk } = this;
    const overflowStep = walk.choices.length;
    const failure = neverStopsSending(walk.model.flight.size, this.inFlightCap);

    const take = (choice: Choice) => walk.take(choice).then(() => !walk.checker.violation && walk.todo === undefined);
    if (!(await keepsSending(walk.model, take))) return;

    walk.checker.violation = failure;
    walk.choices.length = overflowStep;
  }

  private checkGoal(goal: Goal): PropertyFailure | undefined {
    const { checker } = this.walk;
    return goal.reached(checker.stateOf(goal.monitor)) ? undefined : checker.describeStuck(goal, this.why);
  }

  private checkNonBlocking(): PropertyFailure | undefined {
    const { checker } = this.walk;
    const { nonBlocking, deciders, mayBlock } = this.spec;
    if (!nonBlocking || mayBlock?.reached(checker.stateOf(mayBlock.monitor))) return undefined;

    const { nodes } = checker.stateOf(clusterMonitor) as ClusterView;
    const node = nodes.find(({ id, up, decision, crashes }) => {
      const mustDecide = (deciders?.includes(id) ?? true) && (nonBlocking === "all" || crashes === 0);
      return up && !decision && mustDecide;
    });
    if (!node) return undefined;

    const sentence = `${node.id} is blocked, and never decides: ${describeReason(this.why)}`;
    return { property: "non-blocking", sentence, kind: "stuck", code: "blocked", nodes: [node.id], data: this.why };
  }
}

/** True for a step that the system takes by itself. */
function isSpontaneous(choice: Choice): boolean {
  return budgetsOf(choice).length === 0 && !isRepair(choice);
}

/**
 * A `forgetless` network can deliver any message that was ever sent, any number of times. Random walks use a `multiset`
 * network, where delivery consumes a message, so they imitate it with unlimited duplicates. They also drop messages,
 * but only if early timeouts are unlimited, because otherwise no timer could notice the loss.
 */
function multisetFaults({ network, faults }: SearchSpec): Faults {
  if (network === "multiset") return faults;
  return { ...faults, duplicates: Infinity, drops: faults.timeouts === Infinity ? Infinity : 0 };
}
