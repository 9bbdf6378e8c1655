/**
 * Distributed grading on a BullMQ queue in Redis, with at-least-once delivery. A job whose grader is lost goes to
 * another one. Running twice is harmless, because results are keyed by content.
 */
import type { EventEmitter } from "node:events";
import { hostname } from "node:os";
import { setTimeout as pause } from "node:timers/promises";
import type { Log } from "@workbook/intake";
import { Queue, QueueEvents, type Job as QueueJob, Worker as QueueWorker, WaitingError } from "bullmq";
import { Redis } from "ioredis";
import type { Result } from "./results.ts";

const queueName = "workbook-grade";

/** A job with the submission's sources, since another machine does not have the class's folder. */
export interface SentJob {
  readonly key: string;
  readonly task: string;
  /** The grader's hash. A different version might give a different verdict. */
  readonly grader: string;
  /** By path below the submission. */
  readonly files: Readonly<Record<string, string>>;
}

/** A grader that is silent for this long counts as lost. */
const lockDurationMs = 30_000;
/** How many graders a job may lose before it fails. */
const maxStalledCount = 5;
const closeTimeoutMs = 5_000;

const ignore = () => {};

/** Enqueues jobs and waits for their results. */
export class QueueProducer {
  private readonly connections: readonly [Redis, Redis];
  private readonly queue: Queue<SentJob, Result>;
  private readonly events: QueueEvents;
  private readonly pollMs: number;
  private readonly closing = new AbortController();

  /**
   * @param tell receives a message when the connection is lost or restored, and once for each grader's fault
   * @param pollMs the polling interval for a job without a result
   */
  constructor(url: string, tell: Log = ignore, pollMs = 10_000) {
    this.pollMs = pollMs;
    this.connections = [connect(url, tell), connect(url)];
    this.queue = new Queue<SentJob, Result>(queueName, { connection: this.connections[0] }).on("error", ignore);
    this.events = new QueueEvents(queueName, { connection: this.connections[1] }).on("error", ignore);

    // Every pending job adds listeners.
    for (const emitter of [this.queue, this.events]) emitter.setMaxListeners(0);

    const faults = new Set<string | undefined>();
    this.events.on("progress", ({ data }) => {
      const { fault } = data as { fault?: string };
      if (fault !== undefined && !faults.has(fault)) tell(`${fault}; other graders will continue`);
      faults.add(fault);
    });
  }

  /**
   * Enqueues a job, unless it is already there, and waits for its result. A job is enqueued again if it ended without a
   * verdict, or if Redis lost it, as in a restart.
   * @throws Error when no grader could produce a result
   */
  async ask(request: SentJob): Promise<Result> {
    const existingJob = await this.queue.getJob(request.key);
    if (existingJob?.returnvalue?.verdict === "graded") return existingJob.returnvalue;
    if (existingJob?.returnvalue) await existingJob.remove();

    await this.events.waitUntilReady();
    const polling = new AbortController();
    return new Promise<Result>((resolve, reject) => {
      const events: EventEmitter = this.events;
      events.once(`completed:${request.key}`, ({ returnvalue }) => resolve(returnvalue));
      events.once(`failed:${request.key}`, ({ failedReason }) => reject(new Error(failedReason)));
      this.enqueueAndPoll(request, AbortSignal.any([polling.signal, this.closing.signal])).then(resolve, reject);
    }).finally(() => polling.abort());
  }

  /** Enqueues a job and polls it, in case the completion event or the job itself is lost. */
  private async enqueueAndPoll(request: SentJob, signal: AbortSignal): Promise<Result> {
    const options = { jobId: request.key, removeOnComplete: { age: 24 * 3600 }, removeOnFail: true };
    await this.queue.add(request.task, request, options);
    for (let missedPolls = 0; ; ) {
      await pause(this.pollMs, undefined, { signal });
      const job = await this.queue.getJob(request.key);
      if (job?.finishedOn !== undefined && job.returnvalue) return job.returnvalue;
      // A failed job disappears too, but its event arrives before the second poll.
      missedPolls = job ? 0 : missedPolls + 1;
      if (missedPolls > 1 && !signal.aborted) await this.queue.add(request.task, request, options);
    }
  }

  /** Stops waiting. Jobs stay on the queue, and their results remain for the next run. */
  close(): Promise<void> {
    this.closing.abort();
    return disconnect(this.connections, [this.events.close(), this.queue.close()]);
  }
}

/**
 * Takes jobs from the queue. If this machine fails, the job goes back to the queue instead of failing the submission.
 */
export class QueueConsumer {
  private readonly connection: Redis;
  private readonly worker: QueueWorker<SentJob, Result>;
  private backoff: NodeJS.Timeout | undefined;

  /**
   * @param jobs the concurrency
   * @param grade returns a result, or throws if this machine can't
   * @param tell receives a message when the connection is lost or restored, and once for each fault
   * @param backoffMs how long to back off after a fault
   */
  constructor(url: string, jobs: number, grade: (request: SentJob) => Promise<Result>, tell?: Log, backoffMs = 30_000) {
    let fault: string | undefined;
    const processJob = async (job: QueueJob<SentJob, Result>, token?: string) => {
      const result = await grade(job.data).catch((error: Error) => error);

      const previousFault = fault;
      fault = result instanceof Error ? result.message : undefined;
      if (!(result instanceof Error)) return result;

      // Without backing off, this grader would just take the same job again.
      await this.worker.pause(true);
      clearTimeout(this.backoff);
      this.backoff = setTimeout(() => this.worker.resume(), backoffMs);

      if (result.message !== previousFault) {
        tell?.(`this grader is returning its jobs to the queue and will retry periodically: ${result.message}`);
        await job.updateProgress({
          fault: `the grader on ${hostname()} is returning its jobs to the queue: ${result.message}`,
        });
      }

      await job.moveToWait(token);
      throw new WaitingError();
    };

    this.connection = connect(url, tell);
    const stalls = { lockDuration: lockDurationMs, stalledInterval: lockDurationMs / 2, maxStalledCount };
    this.worker = new QueueWorker(queueName, processJob, { connection: this.connection, concurrency: jobs, ...stalls });
    this.worker.on("error", ignore);
  }

  /** Stops taking jobs, and gives back those in progress. */
  close(): Promise<void> {
    clearTimeout(this.backoff);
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
 * Checks that Redis is reachable and doesn't evict keys.
 * @throws Error when it is unreachable, or would silently drop jobs and results when its memory is full
 */
export async function requireQueue(url: string): Promise<void> {
  const redis = new Redis(url, { lazyConnect: true, retryStrategy: () => null, maxRetriesPerRequest: 0 });
  redis.on("error", ignore);

  try {
    await redis.connect().catch(({ message }: Error) => {
      throw new Error(`no Redis answers at ${redactUrl(url)}: ${message}`);
    });
    const [, policy = "noeviction"] = /^maxmemory_policy:(\S+)/m.exec(await redis.info("memory")) ?? [];
    if (policy !== "noeviction")
      throw new Error(
        `the Redis server at ${redactUrl(url)} deletes jobs and results when its memory is full (maxmemory-policy ${policy}); set the policy to noeviction: redis-cli -u URL config set maxmemory-policy noeviction`,
      );
  } finally {
    redis.disconnect();
  }
}

/** Connects, and reconnects whenever the connection is lost. */
function connect(url: string, tell: Log = ignore): Redis {
  // BullMQ requires this for blocking connections.
  const redis = new Redis(url, { maxRetriesPerRequest: null }).on("error", ignore);
  const server = `the Redis server at ${redactUrl(url)}`;

  let isLost = false;
  redis.on("ready", () => {
    if (isLost) tell(`${server} is back`);
    isLost = false;
  });
  return redis.on("reconnecting", () => {
    if (!isLost) tell(`the connection to ${server} was lost; grading will resume when the server is back`);
    isLost = true;
  });
}

/** Disconnects once the clients have closed, without waiting for an unreachable server. */
async function disconnect(connections: readonly Redis[], closing: readonly Promise<void>[]): Promise<void> {
  const isReachable = connections.every(({ status }) => status === "ready");
  await Promise.race([Promise.allSettled(closing), pause(isReachable ? closeTimeoutMs : 0)]);
  for (const connection of connections) connection.disconnect();
}

/** Drops any password from the URL. */
function redactUrl(url: string): string {
  if (!URL.canParse(url)) return url;
  const { protocol, host } = new URL(url);
  return `${protocol}//${host}`;
}
