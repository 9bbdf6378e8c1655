/**
 * A watchdog timer for a child process: a timeout for each response, plus a budget for all responses together that
 * refills like a token bucket. Time that the process spends waiting for a CPU on an overloaded machine is credited
 * back.
 */
import { readFileSync } from "node:fs";

/**
 * The timeout for one response. Exceeding it is an error, never a grade. Loops are limited by step counters instead.
 */
export const defaultTimeoutMs = 60_000;

/**
 * Each response refills the budget by the timeout divided by this number; a normal step takes under a millisecond.
 * Without a budget, a submission could make each of a search's thousands of steps slow, never timing out and never
 * finishing.
 */
const responsesPerTimeout = 1_000;
/** The maximum wall-clock time for one response, as a multiple of its timeout. */
const maxExtension = 10;
/** A remainder below this fraction of the timeout isn't worth another timer. */
const minRemainder = 1 / 100;

/** The limit that expired: the timeout of one response (`silence`), or the budget for all of them (`slowness`). */
export type Expiry = "silence" | "slowness";

/** The watchdog of one process. */
export class Watchdog {
  readonly #starvedMs: () => number;
  #timer: NodeJS.Timeout | undefined;
  #since = 0;
  #limitMs = 0;
  /** The wall-clock time that the current response may take, including credit. */
  #allowedMs = 0;
  /** The remaining budget. */
  #budgetMs: number;
  /** The starvation that has already been credited. */
  #creditedMs: number;
  #onExpiry: (expiry: Expiry) => void = () => {};

  /**
   * @param starvedMs reads how long the process has waited for a CPU since it started
   * @param budgetMs the initial budget for all responses together
   */
  constructor(starvedMs: () => number, budgetMs = Number.POSITIVE_INFINITY) {
    this.#starvedMs = starvedMs;
    this.#budgetMs = budgetMs;
    this.#creditedMs = starvedMs();
  }

  /** Starts the timer for one response. */
  wait(limitMs: number, onExpiry: (expiry: Expiry) => void): void {
    this.stop();
    this.#since = performance.now();
    this.#limitMs = limitMs;
    this.#allowedMs = limitMs;
    this.#onExpiry = onExpiry;
    this.#scheduleCheck(Math.min(limitMs, this.#budgetMs));
  }

  /** Charges a response's time to the budget, and refills the budget a little. */
  answered(timeoutMs: number): void {
    this.#budgetMs += timeoutMs / responsesPerTimeout - (performance.now() - this.#since);
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #scheduleCheck(ms: number): void {
    // If this process was busy, the response may already be in the pipe. Node.js polls pipes before it runs an
    // immediate.
    const timer = setTimeout(() => setImmediate(() => this.#timer === timer && this.#check()), ms);
    this.#timer = timer;
  }

  /**
   * Extends the deadline by the time that the process has spent waiting for a CPU, and expires if no time is left. Some
   * of that waiting may predate the current request, so the extension is capped at the request's age.
   */
  #check(): void {
    const waitedMs = performance.now() - this.#since;
    const starvedMs = Math.max(0, this.#starvedMs() - this.#creditedMs);
    this.#creditedMs += starvedMs;
    this.#budgetMs += starvedMs;
    this.#allowedMs = Math.min(this.#allowedMs + Math.min(starvedMs, waitedMs), maxExtension * this.#limitMs);
    const moreMs = Math.min(this.#allowedMs, this.#budgetMs) - waitedMs;
    if (moreMs > minRemainder * this.#limitMs) return this.#scheduleCheck(moreMs);
    this.stop();
    this.#onExpiry(this.#budgetMs < this.#allowedMs ? "slowness" : "silence");
  }
}

/**
 * The total time that a process and its descendants have been runnable but waiting for a CPU. Sleeping or blocking
 * doesn't count. Only Linux reports it; elsewhere it is 0.
 */
export function starvedMs(pid: number | undefined): number {
  return pid === undefined ? 0 : sumRunQueueMs(pid, readProcFile);
}

/** Walks a process tree in procfs. The second field of `schedstat` is the time on the run queue, in nanoseconds. */
export function sumRunQueueMs(pid: number, read: (file: string) => string): number {
  const readNumbers = (file: string) => read(`/proc/${pid}/${file}`).match(/\d+/g)?.map(Number) ?? [];
  const [, waitedNs = 0] = readNumbers("schedstat");
  return readNumbers(`task/${pid}/children`).reduce((sum, child) => sum + sumRunQueueMs(child, read), waitedNs / 1e6);
}

/** The file is missing if the process has exited, or if the system has no procfs. */
function readProcFile(file: string): string {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return "";
  }
}
