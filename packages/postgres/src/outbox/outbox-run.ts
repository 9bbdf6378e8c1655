/**
 * One run of a relay and a consumer against a real outbox. The schedule is fixed and adversarial: the shop (the
 * application that writes to the outbox) runs its next burst of statements right after each of the relay's reads, and
 * the newest message arrives first. Timers fire, and a crashed node restarts, only when no message is in flight.
 */
import { join } from "node:path";
import type { Statement } from "@workbook/17-outbox/given/messages.ts";
import { type Action, type Scenario, scriptOf } from "@workbook/17-outbox/given/scripts.ts";
import { type OutboxProperties, outboxProperties } from "@workbook/17-outbox/test/properties.ts";
import type { CrashPoint, Envelope, LiveRun, Monitor, Observed, Plain } from "@workbook/harness";
import { LogFile } from "@workbook/runtime/internal";
import { CoordinatorFault, CoordinatorHost } from "../coordinator-host.ts";
import type { SqlOutbox } from "./sql-outbox.ts";

/** The learner's nodes. */
export const nodes = ["relay", "consumer"] as const;
type NodeName = (typeof nodes)[number];

/** A crash of a node, right after this number of effects. */
export interface Crash {
  readonly node: NodeName;
  readonly after: number;
}

export interface OutboxEnvironment {
  readonly outbox: SqlOutbox;
  readonly scenario: Scenario;
  /** Starts a run of the learner's code. */
  readonly begin: () => LiveRun;
  /** A folder for the logs of the nodes. */
  readonly folder: string;
}

export interface OutboxFinalState {
  /** The ids of the rows that took effect, in this order. */
  readonly applied: readonly number[];
  /** The ids of the rows that the relay published, including duplicates. */
  readonly published: readonly number[];
  readonly violations: readonly string[];
  readonly effects: Readonly<Record<NodeName, readonly CrashPoint[]>>;
}

/** Limits on a run, far above what a few rows need. */
const maxTimers = 100;
const maxMessages = 2_000;

/**
 * Runs a scenario until all its properties hold, or a bound is reached.
 * @throws NotStarted when a node reaches a `todo`
 */
export async function runOutbox(environment: OutboxEnvironment, crash?: Crash): Promise<OutboxFinalState> {
  await environment.outbox.reset();
  const liveRun = environment.begin();
  try {
    return await new OutboxRun(environment, liveRun, crash).runToEnd();
  } finally {
    liveRun.close();
  }
}

class OutboxRun {
  private readonly outbox: SqlOutbox;
  private readonly properties: OutboxProperties;
  private readonly hosts: Readonly<Record<NodeName, CoordinatorHost>>;
  private readonly bursts: (readonly Action[])[];
  private readonly inFlight: Envelope[] = [];
  private readonly events: Observed[] = [];
  private messageCount = 0;

  constructor({ outbox, scenario, folder }: OutboxEnvironment, run: LiveRun, crash: Crash | undefined) {
    const createHost = (id: NodeName) => {
      const log = new LogFile(join(folder, `${id}.log`));
      log.reset();
      return new CoordinatorHost({
        run,
        id,
        log,
        crashAfter: crash?.node === id ? crash.after : undefined,
        send: (to, message) => this.inFlight.push({ from: id, to, kind: "message", body: { ...message } }),
        post: (envelope) => this.inFlight.push(envelope),
        see: (event) => this.events.push(event),
      });
    };
    this.outbox = outbox;
    this.properties = outboxProperties({ scenario });
    this.hosts = { relay: createHost("relay"), consumer: createHost("consumer") };
    this.bursts = [...scriptOf({ scenario })];
  }

  async runToEnd(): Promise<OutboxFinalState> {
    const { relay, consumer } = this.hosts;
    const violations = await this.runSchedule().catch((error: unknown) => {
      if (error instanceof CoordinatorFault) return [error.message];
      throw error;
    });
    const stableRecords = this.events.flatMap((event) => (event.kind === "stable" ? [event.record] : []));
    const compactedRecords = this.events.flatMap((event) => (event.kind === "compact" ? event.records : []));
    const sentMessages = this.events.flatMap((event) => (event.kind === "send" ? [event.message] : []));
    const forcedIds = collectIds("applied", stableRecords);
    const compactedIds = collectIds("applied", compactedRecords).filter((id) => !forcedIds.includes(id));
    const applied = [...forcedIds, ...new Set(compactedIds)];
    const effects = { relay: relay.effects, consumer: consumer.effects };
    return { applied, published: collectIds("publish", sentMessages), violations, effects };
  }

  private async runSchedule(): Promise<string[]> {
    const { relay, consumer } = this.hosts;
    await this.runNextBurst();
    await consumer.start();
    await relay.start();
    for (let timers = 0; timers < maxTimers; timers++) {
      await this.deliverAll();
      const crashedHost = [relay, consumer].find(({ isUp }) => !isUp);
      if (crashedHost) await crashedHost.start();
      else if (this.safetyViolations().length > 0 || this.missingGoals().length === 0) break;
      else if (![await consumer.expire(), await relay.expire()].includes(true)) break;
    }
    const safetyViolations = this.safetyViolations();
    return safetyViolations.length > 0 ? safetyViolations : this.missingGoals().slice(0, 1);
  }

  private async deliverAll(): Promise<void> {
    for (let next = this.inFlight.pop(); next; next = this.inFlight.pop()) {
      if (++this.messageCount > maxMessages)
        throw new CoordinatorFault(`The nodes have sent ${maxMessages} messages without ever going idle.`);
      if (next.to === "database") await this.queryDatabase(next);
      else await this.hosts[next.to as NodeName].receive(next);
    }
  }

  private async queryDatabase({ from, body, call }: Envelope): Promise<void> {
    const { reply, removal } = await this.outbox.execute(body as unknown as Statement);
    if (call !== undefined) this.inFlight.push({ from: "database", to: from, kind: "reply", body: reply, call });
    if (removal) this.events.push({ kind: "emit", node: "database", observation: removal });
    else await this.runNextBurst();
  }

  private async runNextBurst(): Promise<void> {
    for (const action of this.bursts.shift() ?? []) await this.outbox.perform(action);
  }

  private safetyViolations(): string[] {
    return this.properties.always.flatMap(({ monitor, check }) => check(this.replayMonitor(monitor)) || []);
  }

  private missingGoals(): string[] {
    return this.properties.eventually.flatMap(({ name, monitor, reached, missing }) => {
      const state = this.replayMonitor(monitor);
      return reached(state) ? [] : [missing?.(state) ?? name];
    });
  }

  private replayMonitor(monitor: Monitor<unknown>): unknown {
    const watchedEvents = this.events.filter(({ kind }) => monitor.watches.includes(kind));
    const initialState = monitor.initial(["database", ...nodes]);
    return watchedEvents.reduce((state, event) => monitor.observe(state, event), initialState);
  }
}

function collectIds(type: string, values: readonly Plain[]): number[] {
  const records = values as readonly ({ type?: string; id: number } | null)[];
  return records.flatMap((record) => (record?.type === type ? [record.id] : []));
}
