/** One run of the coordinator with its participants: a transfer, at most one crash, and everything that follows. */
import type { CrashPoint, Decision, LiveRun, Message, NodeId } from "@workbook/harness";
import type { LogFile } from "@workbook/runtime/internal";
import { CoordinatorFault, CoordinatorHost } from "./coordinator-host.ts";
import type { Database, TransactionId } from "./database.ts";
import { DatabaseParticipant, ImpossibleRequest } from "./participant.ts";

/** The coordinator's id in its exercise's cluster. */
export const coordinatorId: NodeId = "coordinator";

/**
 * When the coordinator restarts: before the messages in flight arrive, or afterwards, so that replies to it are lost.
 */
export type Restart = "at once" | "later";

/** Two accounts, and the change that a transfer makes to each. */
export interface Scenario {
  readonly title: string;
  readonly balances: readonly number[];
  readonly changes: readonly number[];
  /** The outcome if nothing fails. */
  readonly outcome: Decision;
}

/** The crash of a run, and the restart after it. */
export interface CrashPlan {
  /** The number of the coordinator's effects before the crash; 0 is before the first. Left out: no crash. */
  readonly crashAfter?: number | undefined;
  readonly restart: Restart;
}

/** The environment of a run. */
export interface RunEnvironment {
  /** A run of the cluster's nodes, of which only the coordinator is started. */
  readonly run: LiveRun;
  readonly log: LogFile;
  readonly databases: readonly Database[];
  readonly transaction: TransactionId;
  /** Aborts the run before its next message. */
  readonly signal?: AbortSignal | undefined;
}

/** The final state, once the run is quiescent. */
export interface FinalState {
  readonly effects: readonly CrashPoint[];
  readonly decisions: readonly Decision[];
  readonly balances: readonly number[];
  /** The transactions in doubt, for each database. */
  readonly inDoubt: readonly (readonly TransactionId[])[];
  /** Messages about the coordinator's bugs: broken rules, and requests that no participant could carry out. */
  readonly faults: readonly string[];
  /** True if the run reached the bound on messages. Its state is then not final, and the last fault says why. */
  readonly isCutOff?: boolean;
}

/** A run ends after this many timeouts and restarts, because a coordinator may retransmit forever. */
const maxQuietRounds = 20;
/** A run is cut off after this many messages. Even retransmitting everything in every round takes fewer than half. */
const maxMessages = 500;
/** How many of the last messages the report describes when a run is cut off. */
const reportedMessageCount = 20;

/** A participant's name: p1, p2, … */
export function participantId(index: number): NodeId {
  return `p${index + 1}`;
}

/**
 * Executes one run. Messages arrive in FIFO order, and timers fire only when none is in flight, so two runs are
 * identical up to their crashes on a machine of any speed.
 *
 * @throws NotStarted when the coordinator reaches a `todo`
 * @throws the signal's reason when the run is aborted
 */
export async function runWithCrash(
  scenario: Scenario,
  plan: CrashPlan,
  environment: RunEnvironment,
): Promise<FinalState> {
  const { databases, log } = environment;
  log.reset();
  for (const [index, database] of databases.entries()) await database.reset(scenario.balances[index] ?? 0);
  const crashRun = new CrashRun(scenario, plan, environment);
  await crashRun.runUntilQuiescent();
  return {
    effects: crashRun.host.effects,
    decisions: crashRun.host.decisions,
    balances: await Promise.all(databases.map((database) => database.balance())),
    inDoubt: await Promise.all(databases.map((database) => database.inDoubt())),
    faults: [...crashRun.bugReports],
    isCutOff: crashRun.isCutOff,
  };
}

interface InFlightMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
}

/** The messages in flight, and the nodes that receive them. */
class CrashRun {
  readonly host: CoordinatorHost;
  readonly bugReports = new Set<string>();
  isCutOff = false;
  private readonly participants: readonly DatabaseParticipant[];
  private readonly inFlight: InFlightMessage[] = [];
  /** The type of each message that has been delivered. */
  private readonly deliveredTypes: string[] = [];
  private readonly plan: CrashPlan;
  private readonly signal: AbortSignal | undefined;

  constructor(scenario: Scenario, plan: CrashPlan, { run, log, databases, transaction, signal }: RunEnvironment) {
    this.plan = plan;
    this.signal = signal;
    this.participants = databases.map(
      (database, index) =>
        new DatabaseParticipant(participantId(index), database, transaction, scenario.changes[index] ?? 0),
    );
    const send = (to: NodeId, message: Message) => this.inFlight.push({ from: coordinatorId, to, message });
    this.host = new CoordinatorHost({ run, id: coordinatorId, log, send, crashAfter: plan.crashAfter });
  }

  /** Runs until the system is quiescent, or the coordinator has broken a rule and can't continue. */
  async runUntilQuiescent(): Promise<void> {
    try {
      await this.host.start();
      for (let round = 0; round < maxQuietRounds; round++) {
        await this.deliverAll();
        if (!this.host.isUp) await this.host.start();
        else if (!(await this.advanceTime())) return;
      }
    } catch (error) {
      if (!(error instanceof CoordinatorFault)) throw error;
      this.bugReports.add(error.message);
    }
  }

  private async deliverAll(): Promise<void> {
    for (;;) {
      this.signal?.throwIfAborted();
      if (!this.host.isUp && this.plan.restart === "at once") await this.host.start();
      const next = this.inFlight.shift();
      if (!next) return;
      if (this.deliveredTypes.length === maxMessages) this.cutOff();
      this.deliveredTypes.push(next.message.type);
      await this.deliver(next);
    }
  }

  private cutOff(): never {
    this.isCutOff = true;
    const types = [...new Set(this.deliveredTypes.slice(-reportedMessageCount))].sort().map((type) => `"${type}"`);
    const noCrashNote = this.plan.crashAfter === undefined ? " No crash was tried for this transfer." : "";
    throw new CoordinatorFault(
      `The run was stopped after ${maxMessages} messages, with more in flight. The last ${reportedMessageCount} were all ${types.join(" and ")} messages. Participants reply to each prepare and each decision, so a coordinator that answers every reply never finishes: retransmit only when a timer fires.${noCrashNote}`,
    );
  }

  private async deliver({ from, to, message }: InFlightMessage): Promise<void> {
    if (to === coordinatorId) return this.host.deliver(from, message);
    const participant = this.participants.find(({ id }) => id === to);
    try {
      const reply = await participant?.receive(message);
      if (reply) this.inFlight.push({ from: to, to: from, message: reply });
    } catch (error) {
      // The participant keeps its state, and the other participants must still get their messages.
      if (!(error instanceof ImpossibleRequest)) throw error;
      this.bugReports.add(error.message);
    }
  }

  /**
   * Sends the inquiries of participants in doubt, and fires the coordinator's next timer. Returns false if nothing is
   * left to wait for.
   */
  private async advanceTime(): Promise<boolean> {
    for (const participant of this.participants) {
      const inquiry = await participant.inquiry();
      if (inquiry) this.inFlight.push({ from: participant.id, to: coordinatorId, message: inquiry });
    }
    return (await this.host.expire()) || this.inFlight.length > 0;
  }
}
