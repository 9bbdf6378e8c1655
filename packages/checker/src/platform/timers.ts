/** The timers of Node.js, as timers of a node's context. */
import { AsyncResource } from "node:async_hooks";
import * as realTimers from "node:timers";
import * as realPromises from "node:timers/promises";
import { promisify } from "node:util";
import type { Context, Sandbox } from "@workbook/harness";
import { createStandIn, overrideStatics } from "./stand-in.ts";
import { factsOf } from "./unknown-values.ts";

type Callback = (...args: unknown[]) => void;
type Options = { readonly signal?: AbortSignal; readonly ref?: boolean };

/** The real functions, which we call with invalid arguments to get their errors. Saved before a test can fake them. */
const real = { ...realPromises, setCallback: realTimers.setTimeout };

/** Real timer handles, used only to list the members that a stand-in needs. */
const samples = { Timeout: realTimers.setTimeout(() => {}), Immediate: realTimers.setImmediate(() => {}) };

/** How long the thread pool or the disk takes. In a search, a timer that is this short races with every message. */
const ioMs = 1;

/**
 * After this many immediates, each takes a little time, so that a loop which yields until something happens sees it
 * happen.
 */
const instantImmediates = 1000;
const turnMs = 0.01;

/** True for the name of a timer that {@link Timers} has set. */
export function isPlatformTimer(name: string): boolean {
  return /^timeout \d+$/.test(name);
}

/** The running timers of one incarnation. */
export class Timers {
  private readonly running = new Map<string, () => void>();
  /** What `clearTimeout` and `clearImmediate` do with each handle, and with each id that the code has asked for. */
  private readonly closers = {
    Timeout: new WeakMap<object, () => void>(),
    Immediate: new WeakMap<object, () => void>(),
  };
  private readonly closersById = new Map<string, () => void>();
  private readonly ctx: Context;
  private readonly sandbox: Sandbox;
  private count = 0;
  private immediateCount = 0;

  constructor(ctx: Context, sandbox: Sandbox) {
    this.ctx = ctx;
    this.sandbox = sandbox;
  }

  /** Runs the callback of a timer. Returns false for a timer that the node has set through its context. */
  fire(name: string): boolean {
    const callback = this.running.get(name);
    callback?.();
    return callback !== undefined;
  }

  /**
   * Runs a callback after other handlers have had their turn, as Node.js does once it has waited for its thread pool or
   * the disk.
   */
  afterIo(callback: Callback, ...args: unknown[]): void {
    this.start(callback, ioMs, args);
  }

  waitForIo(): Promise<unknown> {
    return this.wait(ioMs, undefined);
  }

  /** The functions of `node:timers`, which are also globals. */
  createFunctions(promises: ReturnType<Timers["createPromises"]>) {
    const clearTimeout = (timer: unknown) => {
      const close =
        Object(timer) === timer ? this.closers.Timeout.get(timer as object) : this.closersById.get(`${timer}`);
      close?.();
    };
    const setTimeout = (callback: Callback, ms?: number, ...args: unknown[]) =>
      this.startWithHandle("Timeout", callback, toDelay(ms), args);
    const setInterval = (callback: Callback, ms?: number, ...args: unknown[]) =>
      this.startWithHandle("Timeout", callback, toDelay(ms), args, true);
    const setImmediate = (callback: Callback, ...args: unknown[]) =>
      this.startWithHandle("Immediate", callback, this.nextTurnMs(), args);

    return {
      setTimeout: Object.assign(setTimeout, { [promisify.custom]: promises.setTimeout }),
      setImmediate: Object.assign(setImmediate, { [promisify.custom]: promises.setImmediate }),
      setInterval,
      clearTimeout,
      clearInterval: clearTimeout,
      clearImmediate: (immediate: object) => this.closers.Immediate.get(immediate)?.(),
      promises,
    };
  }

  createAbortSignal(): typeof AbortSignal {
    const timeout = (ms: number) => {
      // The real function throws for a fraction or a negative number.
      const isValid = factsOf(ms)?.isInteger || (Number.isInteger(ms) && ms >= 0 && ms < 2 ** 32);
      if (!isValid) AbortSignal.timeout(ms);

      const controller = new AbortController();
      const abort = () =>
        controller.abort(new DOMException("The operation was aborted due to timeout", "TimeoutError"));
      this.start(abort, toDelay(ms), []);
      return controller.signal;
    };
    return overrideStatics(AbortSignal, { timeout });
  }

  /** The functions of `node:timers/promises`. */
  createPromises() {
    const setTimeout = (ms?: number, value?: unknown, options?: Options) =>
      areValid(ms, options) ? this.wait(toDelay(ms), value, options) : real.setTimeout(ms, value, options);
    const setImmediate = (value?: unknown, options?: Options) =>
      areValid(0, options) ? this.wait(this.nextTurnMs(), value, options) : real.setImmediate(value, options);
    const setInterval = (ms?: number, value?: unknown, options?: Options) =>
      areValid(ms, options) ? this.tick(toDelay(ms), value, options) : real.setInterval(ms, value, options);

    const methods = {
      wait(this: unknown, ms: number, options?: Options) {
        // Node.js rejects a method that was taken off its object.
        if (this !== methods) real.scheduler.wait.call(this, 0);
        return setTimeout(ms, undefined, options);
      },
      yield: () => setImmediate(),
    };
    const scheduler = createStandIn("timers/promises.scheduler", real.scheduler, methods, this.sandbox);
    return { setTimeout, setImmediate, setInterval, scheduler };
  }

  /**
   * Implements `setInterval` of `node:timers/promises`. Ticks pile up while the body of the caller's `for await` loop
   * runs. A search keeps only one, because it could otherwise go on adding them forever.
   */
  private async *tick(ms: number, value: unknown, { signal }: Options = {}): AsyncGenerator<unknown> {
    const isSearch = factsOf(this.ctx.now()) !== undefined;
    let backlog = 0;
    let wake = () => {};
    const count = () => {
      backlog++;
      wake();
    };
    const timer = this.start(count, ms, [], !isSearch);
    const stop = () => {
      timer.close();
      wake();
    };

    signal?.addEventListener("abort", stop);
    try {
      while (backlog > 0 || !signal?.aborted) {
        if (backlog === 0) {
          await new Promise<void>((resolve) => {
            wake = resolve;
          });
        }
        if (backlog === 0) break;

        backlog--;
        if (isSearch) timer.refresh();
        yield value;
      }
      throw createAbortError(signal?.reason);
    } finally {
      timer.close();
      signal?.removeEventListener("abort", stop);
    }
  }

  private wait(ms: number, value: unknown, { signal }: Options = {}): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const abort = () => {
        timer.close();
        reject(createAbortError(signal?.reason));
      };
      const finish = () => {
        signal?.removeEventListener("abort", abort);
        resolve(value);
      };

      const timer = this.start(finish, ms, []);
      if (signal?.aborted) abort();
      else signal?.addEventListener("abort", abort, { once: true });
    });
  }

  /**
   * Starts a timer, and returns what Node.js would. A node stays up like a server, so `unref` changes nothing but
   * `hasRef`.
   */
  private startWithHandle(
    type: keyof typeof samples,
    callback: Callback,
    ms: number,
    args: unknown[],
    repeats = false,
  ) {
    if (typeof callback !== "function") real.setCallback(callback);

    const { id, refresh, close, isRunning } = this.start(() => callback.apply(handle, args), ms, [], repeats);
    let hasRef = true;
    const chain = (act: () => void) => () => {
      act();
      return handle;
    };
    const setRef = (value: boolean) => () => {
      hasRef = value;
    };

    const common = { ref: chain(setRef(true)), unref: chain(setRef(false)), [Symbol.dispose]: close };
    const handle: object =
      type === "Immediate"
        ? { ...common, hasRef: () => hasRef && isRunning() }
        : {
            ...common,
            hasRef: () => hasRef,
            refresh: chain(refresh),
            close: chain(close),
            [Symbol.toPrimitive]: () => this.revealId(id, close),
            // As in Node.js, a running timer is part of a cycle, which `JSON.stringify` rejects.
            get _idleNext() {
              return isRunning() ? handle : null;
            },
          };
    this.closers[type].set(handle, close);
    return createStandIn(type, samples[type], handle, this.sandbox, { hasConstants: false });
  }

  private revealId(id: number, close: () => void): number {
    this.closersById.set(String(id), close);
    return id;
  }

  private start(callback: Callback, ms: number, args: unknown[], repeats = false) {
    if (typeof callback !== "function") real.setCallback(callback);

    this.count++;
    const id = this.count;
    const name = `timeout ${id}`;
    let isCleared = false;

    // Binding carries the stores of an AsyncLocalStorage over to the callback.
    const run = AsyncResource.bind(() => callback(...args));
    const expire = () => {
      this.running.delete(name);
      try {
        run();
      } finally {
        // An interval lines up behind the timers that its callback has set.
        if (repeats) refresh();
      }
    };
    const refresh = () => {
      if (isCleared) return;
      this.running.set(name, expire);
      this.ctx.setTimer(name, ms);
    };
    const close = () => {
      isCleared = true;
      this.cancel(name);
    };

    refresh();
    return { id, refresh, close, isRunning: () => this.running.has(name) };
  }

  private nextTurnMs(): number {
    this.immediateCount++;
    return this.immediateCount > instantImmediates ? turnMs : 0;
  }

  private cancel(name: string): void {
    if (this.running.delete(name)) this.ctx.cancelTimer(name);
  }
}

function createAbortError(reason: unknown): Error {
  const error = new Error("The operation was aborted", { cause: reason });
  return Object.assign(error, { name: "AbortError", code: "ABORT_ERR" });
}

/** True if `node:timers/promises` accepts these arguments. */
function areValid(ms: unknown, options: Options = {}): boolean {
  const isDelay = ms === undefined || typeof ms === "number" || factsOf(ms)?.type === "number";
  const isObject = typeof options === "object" && options !== null && !Array.isArray(options);
  if (!isDelay || !isObject) return false;

  const { signal, ref = true } = options;
  return (signal === undefined || "aborted" in Object(signal)) && typeof ref === "boolean";
}

/** Node.js waits for 1 ms if a delay is out of range. */
function toDelay(ms: unknown): number {
  if (factsOf(ms)) return ms as number;

  // Unlike `Number`, this rejects a bigint, as Node.js does.
  const delay = (ms as number) * 1;
  return delay >= 1 && delay < 2 ** 31 ? Math.trunc(delay) : 1;
}
