/** Runs the schedules of exercise 16 on real servers, with one session per transaction. */
import { setTimeout as sleep } from "node:timers/promises";
import {
  type Answer,
  emptyHistory,
  type History,
  type Level,
  type Operation,
  recorded,
} from "@workbook/16-isolation-levels/given/history.ts";
import {
  type AuditStep,
  changes,
  type Schedule,
  type Site,
  type Step,
} from "@workbook/16-isolation-levels/given/schedule.ts";
import { firstRows, type Rows } from "@workbook/16-isolation-levels/given/store.ts";
import { firstOf, itemAt, valueAt } from "@workbook/harness/internal";
import type { Client } from "pg";
import { type Address, openSession } from "../postgres-database.ts";

export interface ScheduleResult {
  readonly history: History;
  /** The steps at which the database aborted a transaction. */
  readonly aborts: readonly Step[];
  /** The steps that had to wait for a lock. */
  readonly waits: readonly Step[];
}

/** The SQLSTATE codes for a serialization failure and a deadlock. Both abort the transaction. */
const abortCodes: readonly unknown[] = ["40001", "40P01"];
const pollMs = 2;

/**
 * Runs a schedule. While a transaction waits for a lock, its later steps wait too, and the other transactions continue.
 */
export function runOnServer(address: Address, schedule: Schedule): Promise<ScheduleResult> {
  return withSessions(async (open) => {
    const watcher = await open(address);
    await resetTable(watcher, firstRows);
    const sessions = new Map<string, Session>();
    for (const tx of new Set(schedule.steps.map((step) => step.tx))) {
      const client = await open(address);
      const { rows } = await client.query<{ pid: number }>("SELECT pg_backend_pid() AS pid");
      // PostgreSQL takes the snapshot at the first statement after BEGIN, as the model does at the first operation.
      await begin(client, schedule.level);
      sessions.set(tx, { client, pid: firstOf(rows).pid });
    }
    return new ScheduleRunner(watcher, sessions, schedule).run();
  });
}

/** A transaction's session and its backend process. */
interface Session {
  readonly client: Client;
  readonly pid: number;
}

class ScheduleRunner {
  private readonly watcher: Client;
  private readonly sessions: ReadonlyMap<string, Session>;
  private unsentSteps: readonly Step[];
  /** The steps that were sent and have no result yet. */
  private readonly pendingSteps = new Set<Step>();
  private readonly waits = new Set<Step>();
  private readonly aborts: Step[] = [];
  private history: History;
  private failure: unknown;

  constructor(watcher: Client, sessions: ReadonlyMap<string, Session>, { level, steps }: Schedule) {
    this.watcher = watcher;
    this.sessions = sessions;
    this.unsentSteps = steps;
    this.history = emptyHistory(level, firstRows);
  }

  async run(): Promise<ScheduleResult> {
    while (this.unsentSteps.length > 0 || this.pendingSteps.size > 0) {
      const next = this.unsentSteps.find(({ tx }) => ![...this.pendingSteps].some((step) => step.tx === tx));
      // If no step can be sent, there is a deadlock, which the server resolves by itself.
      if (next) void this.send(next);
      do await sleep(pollMs);
      while (!(await this.isQuiescent()));
      if (this.failure) throw this.failure;
    }
    return { history: this.history, aborts: this.aborts, waits: [...this.waits] };
  }

  private async send(step: Step): Promise<void> {
    this.unsentSteps = this.unsentSteps.filter((other) => other !== step);
    this.pendingSteps.add(step);
    try {
      const answer = await executeOrAbort(valueAt(this.sessions, step.tx).client, step.operation);
      this.history = recorded(this.history, step.tx, step.operation, answer);
      if (answer.type !== "refused") return;
      this.aborts.push(step);
      this.unsentSteps = this.unsentSteps.filter(({ tx }) => tx !== step.tx);
    } catch (error) {
      this.failure ??= error;
    } finally {
      this.pendingSteps.delete(step);
    }
  }

  /** True if every step has finished or is blocked on a lock. Asking the server avoids relying on a timeout. */
  private async isQuiescent(): Promise<boolean> {
    const steps = [...this.pendingSteps];
    if (steps.length === 0) return true;
    const pids = steps.map(({ tx }) => valueAt(this.sessions, tx).pid);
    const unblockedQuery = "SELECT FROM unnest($1::int[]) pid WHERE pg_blocking_pids(pid) = '{}'";
    const unblockedSessions = await this.watcher.query(unblockedQuery, [pids]);
    if (unblockedSessions.rowCount !== 0) return false;
    for (const step of steps) this.waits.add(step);
    return true;
  }
}

/** Interleaves a two-phase transfer between two servers with an auditor who reads both balances. Returns their sum. */
export function auditOnServers(
  addresses: readonly Address[],
  level: Level,
  steps: readonly AuditStep[],
): Promise<number> {
  return withSessions(async (open) => {
    const openSite = async (address: Address, key: string) => {
      const transfer = await open(address);
      const auditor = await open(address);
      await resetTable(transfer, { [key]: balanceOf(firstRows, key) });
      for (const client of [transfer, auditor]) await begin(client, level);
      return { key, transfer, auditor };
    };
    const sites = { A: await openSite(itemAt(addresses, 0), "ann"), B: await openSite(itemAt(addresses, 1), "bob") };

    let total = 0;
    for (const step of steps) {
      const [verb, site] = step.split(" ") as [string, Site];
      const { key, transfer, auditor } = sites[site];
      if (verb === "read") total += balanceOf(await select(auditor, "key = $1", key), key);
      else if (verb === "commit") await transfer.query("COMMIT PREPARED 'transfer'");
      else {
        await transfer.query("UPDATE kv SET value = value + $1 WHERE key = $2", [changes[site], key]);
        await transfer.query("PREPARE TRANSACTION 'transfer'");
      }
    }

    // The sum counts only if the servers accept the auditor's transactions.
    for (const { auditor } of Object.values(sites)) await auditor.query("COMMIT");
    return total;
  });
}

function balanceOf(rows: Rows, key: string): number {
  const balance = rows[key];
  if (balance === undefined) throw new RangeError(`no row with the key ${key}`);
  return balance;
}

/** Closes all sessions that `use` opened once it has finished. */
async function withSessions<T>(use: (open: (address: Address) => Promise<Client>) => Promise<T>): Promise<T> {
  const clients: Client[] = [];
  try {
    return await use(async (address) => {
      const client = await openSession(address);
      clients.push(client);
      return client;
    });
  } finally {
    await Promise.allSettled(clients.map((client) => client.end()));
  }
}

async function resetTable(client: Client, rows: Rows): Promise<void> {
  await client.query("CREATE TABLE IF NOT EXISTS kv (key text PRIMARY KEY, value integer NOT NULL); DELETE FROM kv");
  const insert = "INSERT INTO kv SELECT * FROM unnest($1::text[], $2::int[])";
  await client.query(insert, [Object.keys(rows), Object.values(rows)]);
}

async function begin(client: Client, level: Level): Promise<void> {
  await client.query(`BEGIN ISOLATION LEVEL ${level}`);
}

async function executeOrAbort(client: Client, operation: Operation): Promise<Answer> {
  try {
    return await execute(client, operation);
  } catch (error) {
    if (!abortCodes.includes((error as { code?: string }).code)) throw error;
    await client.query("ROLLBACK");
    return { type: "refused" };
  }
}

async function execute(client: Client, operation: Operation): Promise<Answer> {
  switch (operation.type) {
    case "read":
      return { type: "found", rows: await select(client, "key = $1", operation.key) };
    case "scan":
      return { type: "found", rows: await select(client, "key LIKE $1", `${operation.prefix}%`) };
    case "write": {
      const upsert = "INSERT INTO kv VALUES ($1, $2) ON CONFLICT (key) DO UPDATE SET value = $2";
      await client.query(upsert, [operation.key, operation.value]);
      return { type: "written" };
    }
    case "commit":
      await client.query("COMMIT");
      return { type: "committed" };
    case "abort":
      await client.query("ROLLBACK");
      return { type: "aborted" };
  }
}

async function select(client: Client, condition: string, text: string): Promise<Rows> {
  const { rows } = await client.query<{ key: string; value: number }>(`SELECT * FROM kv WHERE ${condition}`, [text]);
  return Object.fromEntries(rows.map(({ key, value }) => [key, value]));
}
