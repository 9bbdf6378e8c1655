/**
 * Grading by any number of machines: jobs on a queue of Redis. One side asks and waits for results, and graders take jobs and bring results. A
 * job that a lost grader had is given to another; it may run more than once, and its result, named by its key, counts once.
 */
import type { EventEmitter } from "node:events";
import { hostname } from "node:os";
import { setTimeout as pause } from "node:timers/promises";
import type { Tell } from "@workbook/intake";
import { Queue, QueueEvents, type Job as QueueJob, Worker as QueueWorker, WaitingError } from "bullmq";
import { Redis } from "ioredis";
import type { Result } from "./results.ts";

const queueName = "workbook-grade";

/** A job with the submission's sources, since another machine does not have the class's folder. */
export interface SentJob {
  readonly key: string;
  readonly task: string;
  /** Of the grader that is to judge. One that differs would judge otherwise. */
  readonly grader: string;
  /** By path below the submission. */
  readonly files: Readonly<Record<string, string>>;
}

/** Milliseconds after which a grader that says nothing counts as lost. */
const lostAfterMs = 30_000;
/** Graders that may be lost over one job before the job is given up. */
const mostLost = 5;
/** Milliseconds that a server may take to say goodbye. */
const goodbyeMs = 5_000;

const ignore = () => {};

/** The side that asks. */
export class AskingSide {
  private readonly connections: readonly [Redis, Redis];
  private readonly queue: Queue<SentJob, Result>;
  private readonly events: QueueEvents;
  private readonly lookMs: number;
  private readonly closing = new AbortController();

  /**
   * @param tell is told when the connection is lost, when it is back, and of each grader's fault once
   * @param lookMs milliseconds between two looks at a job that has no result yet
   */
  constructor(url: string, tell: Tell = ignore, lookMs = 10_000) {
    this.lookMs = lookMs;
    this.connections = [connect(url, tell), connect(url)];
    this.queue = new Queue<SentJob, Result>(queueName, { connection: this.connections[0] }).on("error", ignore);
    this.events = new QueueEvents(queueName, { connection: this.connections[1] }).on("error", ignore);
    // Everybody who waits for a result listens.
    for (const emitter of [this.queue, this.events]) emitter.setMaxListeners(0);
    const faults = new Set<string | undefined>();
    this.events.on("progress", ({ data }) => {
      const { fault } = data as { fault?: string };
      if (fault !== undefined && !faults.has(fault)) tell(`${fault}; other graders go on`);
      faults.add(fault);
    });
  }

  /**
   * Puts a job on the queue, unless it is there already, and waits for its result. One that ended without a verdict is put there anew,
   * and so is one that Redis has lost, after a restart for example.
   * @throws Error when no grader could bring one
   */
  async ask(sent: SentJob): Promise<Result> {
    const earlier = await this.queue.getJob(sent.key);
    if (earlier?.returnvalue?.verdict === "graded") return earlier.returnvalue;
    if (earlier?.returnvalue) await earlier.remove();
    await this.events.waitUntilReady();
    const answered = new AbortController();
    return new Promise<Result>((resolve, reject) => {
      const events: EventEmitter = this.events;
      events.once(`completed:${sent.key}`, ({ returnvalue }) => resolve(returnvalue));
      events.once(`failed:${sent.key}`, ({ failedReason }) => reject(new Error(failedReason)));
      this.keepOnQueue(sent, AbortSignal.any([answered.signal, this.closing.signal])).then(resolve, reject);
    }).finally(() => answered.abort());
  }

  /** Puts a job on the queue, and looks at it from time to time: takes a result whose event was lost, and puts a lost job back. */
  private async keepOnQueue(sent: SentJob, signal: AbortSignal): Promise<Result> {
    const options = { jobId: sent.key, removeOnComplete: { age: 24 * 3600 }, removeOnFail: true };
    await this.queue.add(sent.task, sent, options);
    for (let lost = 0; ; ) {
      await pause(this.lookMs, undefined, { signal });
      const job = await this.queue.getJob(sent.key);
      if (job?.finishedOn !== undefined && job.returnvalue) return job.returnvalue;
      // A job that has failed is gone, too. The event that says so comes before the second look.
      lost = job ? 0 : lost + 1;
      if (lost > 1 && !signal.aborted) await this.queue.add(sent.task, sent, options);
    }
  }

  /** Asks no more. The works that it asked for stay on the queue, and their results are there for the next grader. */
  close(): Promise<void> {
    this.closing.abort();
    return disconnect(this.connections, [this.events.close(), this.queue.close()]);
  }
}

/** A side that grades. A fault of its own concerns no submission: the job goes back to the queue. */
export class GradingSide {
  private readonly connection: Redis;
  private readonly worker: QueueWorker<SentJob, Result>;
  private resting: NodeJS.Timeout | undefined;

  /**
   * @param jobs the number at a time
   * @param grade brings a result, or throws when this machine cannot
   * @param tell is told when the connection is lost, when it is back, and of each fault once
   * @param restMs milliseconds after which a grader with a fault tries another job
   */
  constructor(url: string, jobs: number, grade: (sent: SentJob) => Promise<Result>, tell?: Tell, restMs = 30_000) {
    let fault: string | undefined;
    const work = async (job: QueueJob<SentJob, Result>, token?: string) => {
      const result = await grade(job.data).catch((error: Error) => error);
      const before = fault;
      fault = result instanceof Error ? result.message : undefined;
      if (!(result instanceof Error)) return result;
      // Without a rest, this grader would only take the job again.
      await this.worker.pause(true);
      clearTimeout(this.resting);
      this.resting = setTimeout(() => this.worker.resume(), restMs);
      if (result.message !== before) {
        tell?.(`this grader gives its jobs back, and tries again from time to time: ${result.message}`);
        await job.updateProgress({ fault: `the grader on ${hostname()} gives its jobs back: ${result.message}` });
      }
      await job.moveToWait(token);
      throw new WaitingError();
    };
    this.connection = connect(url, tell);
    const watch = { lockDuration: lostAfterMs, stalledInterval: lostAfterMs / 2, maxStalledCount: mostLost };
    this.worker = new QueueWorker(queueName, work, { connection: this.connection, concurrency: jobs, ...watch });
    this.worker.on("error", ignore);
  }

  /** Takes no more jobs; those under way are given back. */
  close(): Promise<void> {
    clearTimeout(this.resting);
    return disconnect([this.connection], [this.worker.close(true)]);
  }
}

/** Counts the graders of a queue. */
export function gradersOn(url: string): Promise<number> {
  const connection = connect(url);
  const queue = new Queue(queueName, { connection });
  return queue.getWorkersCount().finally(() => queue.close().then(() => connection.disconnect()));
}

/**
 * Checks that the queue can be reached, and that its server keeps what it is given.
 * @throws Error when it cannot, or deletes jobs and results when its memory is full: nobody would notice
 */
export async function requireQueue(url: string): Promise<void> {
  const redis = new Redis(url, { lazyConnect: true, retryStrategy: () => null, maxRetriesPerRequest: 0 });
  redis.on("error", ignore);
  try {
    await redis.connect().catch(({ message }: Error) => {
      throw new Error(`no Redis answers at ${placeOf(url)}: ${message}`);
    });
    const [, policy = "noeviction"] = /^maxmemory_policy:(\S+)/m.exec(await redis.info("memory")) ?? [];
    if (policy !== "noeviction")
      throw new Error(
        `the Redis server at ${placeOf(url)} deletes jobs and results when its memory is full (maxmemory-policy ${policy}); set the policy to noeviction: redis-cli -u URL config set maxmemory-policy noeviction`,
      );
  } finally {
    redis.disconnect();
  }
}

/** Connects, and connects again whenever the connection is lost. */
function connect(url: string, tell: Tell = ignore): Redis {
  // BullMQ asks this of a connection on which it waits.
  const redis = new Redis(url, { maxRetriesPerRequest: null }).on("error", ignore);
  const server = `the Redis server at ${placeOf(url)}`;
  let isLost = false;
  redis.on("ready", () => {
    if (isLost) tell(`${server} is back`);
    isLost = false;
  });
  return redis.on("reconnecting", () => {
    if (!isLost) tell(`the connection to ${server} was lost; grading goes on when the server is back`);
    isLost = true;
  });
}

/** Ends connections when their users have closed. A server that is gone is not waited for. */
async function disconnect(connections: readonly Redis[], closing: readonly Promise<void>[]): Promise<void> {
  const isThere = connections.every(({ status }) => status === "ready");
  await Promise.race([Promise.allSettled(closing), pause(isThere ? goodbyeMs : 0)]);
  for (const connection of connections) connection.disconnect();
}

/** The server without a password that the address may hold. */
function placeOf(url: string): string {
  if (!URL.canParse(url)) return url;
  const { protocol, host } = new URL(url);
  return `${protocol}//${host}`;
}
