/** Waits that say what they waited for when they fail, which a test's own timeout doesn't. */
import type { ChildProcess } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";

/** Only a hang takes this long, even on a slow and busy machine. It's half of a test's timeout. */
const defaultTimeoutMs = 10 * 60_000;
const pollMs = 25;
const timedOut = Symbol("timed out");

interface WaitOptions {
  /** In milliseconds, as in Vitest and Playwright. */
  readonly timeout?: number;
  /** Returns what the awaited program has printed, for the error message. */
  readonly readOutput?: () => string;
}

interface PollOptions extends WaitOptions {
  /** Returns true once the awaited program has ended, which fails the wait. */
  readonly hasEnded?: () => boolean;
}

type Falsy = false | null | undefined;

/** @param what completes "waiting for", as in "the server to exit" */
export async function withTimeout<T>(what: string, promise: Promise<T>, options: WaitOptions = {}): Promise<T> {
  const { timeout = defaultTimeoutMs } = options;
  const timer = new AbortController();
  const expiry = sleep<typeof timedOut>(timeout, timedOut, { signal: timer.signal });

  const result = await Promise.race([promise, expiry]).finally(() => timer.abort());
  if (result === timedOut) throw createError(`Timed out after ${timeout / 1000} s waiting for ${what}`, options);
  return result;
}

/** Polls until `read` returns a truthy value, and returns that. Unlike `vi.waitUntil`, it also works outside Vitest. */
export async function waitUntil<T>(
  what: string,
  read: () => T | Falsy | Promise<T | Falsy>,
  options: PollOptions = {},
): Promise<T> {
  const polling = new AbortController();
  const poll = async () => {
    for (;;) {
      // Checked first, so that `read` gets to see the program's last output.
      const hasEnded = options.hasEnded?.();
      const value = await read();
      if (value) return value;
      if (hasEnded) throw createError(`The program ended during the wait for ${what}`, options);
      await sleep(pollMs, undefined, { signal: polling.signal });
    }
  };
  return await withTimeout(what, poll(), options).finally(() => polling.abort());
}

function createError(message: string, { readOutput }: WaitOptions): Error {
  return new Error(readOutput ? `${message}. Its output:\n${readOutput() || "(none)"}` : message);
}

/** Records a child's output, and quotes it when a wait fails. Create it immediately after `spawn`. */
export class WatchedProcess<Child extends ChildProcess = ChildProcess> {
  readonly child: Child;
  stdout = "";
  stderr = "";
  /** Both streams, in the order of arrival. */
  output = "";
  /** True once the child has exited and all of its output has arrived. */
  hasEnded = false;
  private readonly exitCode: Promise<number | null>;

  constructor(child: Child) {
    this.child = child;
    for (const name of ["stdout", "stderr"] as const)
      child[name]?.setEncoding("utf8").on("data", (text: string) => {
        this[name] += text;
        this.output += text;
      });
    child.on("error", (error) => {
      this.output += `${error.message}\n`;
    });

    this.exitCode = new Promise((resolve) => {
      child.once("close", (code) => {
        this.hasEnded = true;
        resolve(code);
      });
    });
  }

  /** Fails as soon as the child has ended. */
  waitUntil<T>(what: string, read: () => T | Falsy | Promise<T | Falsy>): Promise<T> {
    return waitUntil(what, read, { hasEnded: () => this.hasEnded, readOutput: () => this.output });
  }

  /** Returns the first match in `stdout`. */
  async waitForOutput(pattern: RegExp): Promise<string> {
    const [match] = await this.waitUntil(`output that matches ${pattern}`, () => this.stdout.match(pattern));
    return match;
  }

  /** Returns the exit code, or null if a signal ended the child. */
  waitForExit(options: Pick<WaitOptions, "timeout"> = {}): Promise<number | null> {
    const what = `\`${this.child.spawnargs.join(" ")}\` to exit`;
    return withTimeout(what, this.exitCode, { ...options, readOutput: () => this.output });
  }

  /** Forgets the output so far, so that the next wait sees only what follows. */
  clear(): void {
    this.stdout = "";
    this.stderr = "";
    this.output = "";
  }
}
