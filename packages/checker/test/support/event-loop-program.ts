/**
 * Interprets small programs that schedule callbacks. Node.js defines their order on a machine of any speed: they start
 * in an I/O callback, all their timers have one length, and immediates are mixed with timers only before the first turn
 * of the event loop.
 */
import * as timers from "node:timers/promises";

export type Statement = { readonly kind: keyof typeof statements; readonly body: readonly Statement[] };
export type Program = { readonly usesTimers: boolean; readonly body: readonly Statement[] };

const delayMs = 2;

class Interpreter {
  readonly log: string[] = [];
  /** Node.js doesn't say how many microtasks a rejection takes, so these have no order. */
  readonly aborted: string[] = [];
  readonly timeouts: NodeJS.Timeout[] = [];
  readonly immediates: NodeJS.Immediate[] = [];
  /** Keeps them from being collected. */
  readonly signals: AbortSignal[] = [];
  controller = new AbortController();
  isFirstTurn = true;
  refreshesLeft = 2;
  usesTimers = false;

  run(body: Program["body"], path: string): void {
    this.log.push(path);
    for (const [index, { kind, body: inner }] of body.entries()) {
      const name = `${path}/${index}:${kind}`;
      const result: unknown = statements[kind](() => this.run(inner, name), this);
      if (result instanceof Promise) result.catch((error) => this.aborted.push(`${name} ${error.code}`));
    }
  }

  waitOneTurn(options = {}): Promise<unknown> {
    return this.usesTimers ? timers.setTimeout(delayMs, 0, options) : timers.setImmediate(0, options);
  }
}

type Next = () => void;

const statements = {
  nextTick: (next: Next) => process.nextTick(next),
  microtask: (next: Next) => queueMicrotask(next),
  promise: (next: Next) => Promise.resolve().then(next),
  async awaits(next: Next) {
    await (async () => Promise.resolve())();
    next();
  },
  immediate(next: Next, { usesTimers, isFirstTurn, immediates }: Interpreter): void {
    if (!usesTimers || isFirstTurn) immediates.push(setImmediate(next));
  },
  timeout(next: Next, { usesTimers, timeouts }: Interpreter): void {
    if (usesTimers) timeouts.push(setTimeout(next, delayMs));
  },
  interval(next: Next, { usesTimers, timeouts }: Interpreter): void {
    if (!usesTimers) return;

    let count = 0;
    const timer = setInterval(() => {
      if (++count === 2) clearInterval(timer);
      next();
    }, delayMs);
    timeouts.push(timer);
  },
  async ticks(next: Next, state: Interpreter): Promise<void> {
    if (!state.usesTimers) return;

    let count = 0;
    for await (const _ of timers.setInterval(delayMs)) {
      next();
      if (++count === 3) break;
      // The loop falls behind.
      for (let turn = 0; count === 1 && turn < 3; turn++) await state.waitOneTurn();
    }
  },
  sleep: (next: Next, state: Interpreter): unknown => state.waitOneTurn({ signal: state.controller.signal }).then(next),
  abortTimeout(next: Next, { usesTimers, signals }: Interpreter): void {
    if (!usesTimers) return;

    const signal = AbortSignal.timeout(delayMs);
    signal.addEventListener("abort", next);
    signals.push(signal);
  },
  onAbort: (next: Next, { controller }: Interpreter): void => controller.signal.addEventListener("abort", next),
  abort(next: Next, state: Interpreter): void {
    const { controller } = state;
    state.controller = new AbortController();
    controller.abort();
    next();
  },
  clear(next: Next, { timeouts, immediates }: Interpreter): void {
    clearTimeout(timeouts.at(-1));
    clearImmediate(immediates.at(-1));
    next();
  },
  clearImmediateAsTimeout(next: Next, { immediates }: Interpreter): void {
    clearTimeout(immediates.at(-1) as never);
    next();
  },
  refresh(next: Next, state: Interpreter): void {
    if (state.refreshesLeft-- > 0) state.timeouts[0]?.refresh();
    next();
  },
};

export const kinds = Object.keys(statements) as Statement["kind"][];

/** Returns the callbacks that ran, in order. */
export async function interpret({ usesTimers, body }: Program): Promise<string[]> {
  const state = Object.assign(new Interpreter(), { usesTimers });
  setImmediate(() => {
    state.isFirstTurn = false;
  });
  state.run(body, "");

  for (let idleTurns = 0; idleTurns < 4; ) {
    const { length } = state.log;
    await state.waitOneTurn();
    idleTurns = state.log.length === length ? idleTurns + 1 : 0;
  }
  return [...state.log, ...state.aborted.sort()];
}
