/**
 * A seeded random scheduler for the statements of several clients, on a real server.
 *
 * It sends one statement at a time, and goes on when that has finished or `pg_blocking_pids` shows that it waits. While
 * a client waits, only those that it waits for may run. So two waiters never race for a freed lock, and the seed alone
 * decides the run.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { Rng } from "@workbook/simulator";
import type { QueryResult } from "pg";
import { connectionFailure, type Script, SqlFailure } from "./script.ts";
import type { Session, SessionPool } from "./sessions.ts";

/** How often to look at the locks while a statement runs. It has no effect on the schedule. */
const pollMs = 5;
const maxSteps = 1_000;
const lossProbability = 0.08;
/**
 * The chance that the same client runs again. Low values give races, and high ones let a whole transaction overtake
 * another.
 */
const stickinesses = [0, 0.6, 0.9];

interface Client {
  readonly name: string;
  readonly script: Script;
  /** The statement that it sends next, or has in flight. */
  next: IteratorResult<string, void>;
  session?: Session | undefined;
  inFlight?: Statement | undefined;
}

interface Statement {
  readonly session: Session;
  readonly finished: Promise<QueryResult | SqlFailure>;
  hasFinished: boolean;
}

export class Interleaving {
  /** One line per event, for the report of a failure. */
  readonly trace: string[] = [];
  private readonly pool: SessionPool;
  private readonly rng: Rng;
  private clients: Client[] = [];

  constructor(pool: SessionPool, rng: Rng) {
    this.pool = pool;
    this.rng = rng;
  }

  /** Runs the scripts to their ends, and loses up to `maxLosses` connections on the way. */
  async run(scripts: Readonly<Record<string, Script>>, maxLosses: number): Promise<void> {
    this.clients = Object.entries(scripts).map(([name, script]) => ({ name, script, next: script.next() }));
    const stickiness = this.rng.oneOf(stickinesses);
    let losses = 0;
    let client: Client | undefined;

    for (let step = 0; step < maxSteps; step++) {
      const runnable = await this.settle();
      if (runnable.length === 0) return;
      if (!client || !runnable.includes(client) || !this.rng.happens(stickiness)) client = this.rng.oneOf(runnable);

      if (losses < maxLosses && this.rng.happens(lossProbability)) {
        losses++;
        this.loseConnection(client);
      } else {
        await this.send(client);
      }
    }
    throw new Error(`the clients haven't finished after ${maxSteps} statements`);
  }

  private async send(client: Client): Promise<void> {
    client.session ??= await this.pool.acquire();
    const sql = String(client.next.value);
    this.trace.push(`${client.name}: ${sql.replace(/\s+/g, " ")}`);

    const statement = { session: client.session, finished: client.session.tryQuery(sql), hasFinished: false };
    client.inFlight = statement;
    const noticed = Promise.allSettled([statement.finished]).then(() => {
      statement.hasFinished = true;
    });
    await Promise.race([noticed, sleep(pollMs)]);
  }

  /**
   * The client gets an error, and goes on in another session. The server hasn't noticed yet, so the old session keeps
   * its locks, and may still receive the statement. Later it rolls back what's open, as the server does when a socket
   * closes.
   */
  private loseConnection(client: Client): void {
    const script = abandon(this.rng.happens(0.5) ? String(client.next.value) : undefined);
    this.clients.push({ name: `${client.name} (old session)`, script, next: script.next(), session: client.session });

    client.session = undefined;
    this.resume(client, new SqlFailure(connectionFailure, "the connection is lost"));
  }

  private resume(client: Client, outcome: QueryResult | SqlFailure): void {
    if (outcome instanceof SqlFailure) {
      this.trace.push(`${client.name} fails: ${outcome.message}`);
      client.next = client.script.throw(outcome);
    } else {
      if (outcome.rowCount !== null)
        this.trace.push(`${client.name} gets ${outcome.command} ${outcome.rowCount} ${JSON.stringify(outcome.rows)}`);
      client.next = client.script.next(outcome);
    }

    if (client.next.done && client.session) this.pool.release(client.session);
  }

  /** Hands out the results of the statements that can finish, and returns the clients that may run next. */
  private async settle(): Promise<Client[]> {
    const blockers = await this.waitUntilQuiet();

    for (const client of this.clients) {
      if (!client.inFlight?.hasFinished) continue;
      const outcome = await client.inFlight.finished;
      client.inFlight = undefined;
      this.resume(client, outcome);
    }

    this.clients = this.clients.filter(({ next }) => !next.done);
    if (blockers.length === 0) return this.clients;
    return this.clients.filter(({ session, inFlight }) => !inFlight && session && blockers.includes(session.pid));
  }

  /** Waits until every statement has finished or is blocked, and returns the sessions that block them. */
  private async waitUntilQuiet(): Promise<number[]> {
    for (;;) {
      const running = this.clients.flatMap(({ inFlight }) => (inFlight && !inFlight.hasFinished ? inFlight : []));
      if (running.length === 0) return [];

      const blockers: number[][] = [];
      for (const { session } of running) blockers.push(await this.pool.observer.findBlockersOf(session));

      // If the waiters only block each other, they're deadlocked, and the server will abort one of them.
      const idleBlockers = blockers.flat().filter((pid) => running.every(({ session }) => session.pid !== pid));
      const areAllBlocked = blockers.every((pids) => pids.length > 0);
      if (areAllBlocked && idleBlockers.length > 0) return idleBlockers;

      await Promise.race([Promise.allSettled(running.map(({ finished }) => finished)), sleep(pollMs)]);
    }
  }
}

function* abandon(lastStatement: string | undefined): Script {
  try {
    if (lastStatement !== undefined) yield lastStatement;
    yield "ROLLBACK";
  } catch (error) {
    // Nobody is left to hear of it, and the transaction has ended.
    if (!(error instanceof SqlFailure)) throw error;
  }
}
