/** What the platform does differently in a search, which has no clock and can't try every random value. */

import type { Context, Effect, Sandbox } from "@workbook/harness";
import { refuse } from "../cannot-check.ts";
import type { ValueHooks } from "../standalone/value-hooks.ts";
import { createHooks, createSearchGlobals } from "./operators.ts";
import type { Platform } from "./platform.ts";
import { RandomIds } from "./random-ids.ts";
import { isPlatformTimer } from "./timers.ts";
import { currentTime, factsOf, UnknownValues, unknownText } from "./unknown-values.ts";

const effectsWithDelay = new Set<Effect["kind"]>(["setTimer", "sleep", "call"]);

/** The functions of `node:assert` that test their argument as a condition. The others compare theirs. */
const truthAssertions = new Set(["ok", "strict", "assert"]);

export class SearchPlatform {
  readonly hooks: ValueHooks;
  readonly values: UnknownValues;
  readonly ids: RandomIds;
  private readonly isMirrored: boolean;
  /**
   * A random delay is a range. Its effect carries the lower end, and this list has the upper end for each timer, sleep
   * and call of the running step.
   */
  private longestDelays: (number | undefined)[] = [];

  /**
   * @param source the program and its parameters
   * @param isMirrored true to invert every bit of every id, which reverses their order
   */
  constructor(sandbox: Sandbox, source: string, isMirrored: boolean) {
    const giveUp = (what: string) =>
      refuse(sandbox, "ERR_NEEDS_SIMULATE", `${what}, and explore can't try every value; use simulate`);
    this.values = new UnknownValues(() =>
      giveUp("this uses the time or a random number for more than the length of a delay"),
    );
    this.ids = new RandomIds(source, giveUp);
    this.hooks = createHooks(this.values, this.ids);
    this.isMirrored = isMirrored;
  }

  createSources(ctx: Context): Pick<Platform, "time" | "random" | "overrides" | "guard"> {
    const { values } = this;
    const drawId = () => {
      this.ids.hasDrawn = true;
      return this.isMirrored ? 1 - 2 ** -32 - ctx.random() : ctx.random();
    };
    const toDate = (time: unknown) => {
      const facts = factsOf(time);
      if (!facts || facts.type === "string") return undefined;
      return values.create<Date>({ ...facts, type: "date", isInteger: true });
    };
    const integer = (min: number, max: number) => values.create({ type: "number", min, max: max - 1, isInteger: true });
    const subtract = (later: number, earlier: number) => this.hooks.binary("-", later, earlier) as number;

    return {
      time: { now: () => values.create(currentTime), uptime: () => this.createDuration(), subtract, toDate },
      random: {
        drawId,
        integer,
        fraction: () => this.createFraction(drawId),
        onFill: (bytes) => this.ids.noteBytes(bytes),
      },
      overrides: createSearchGlobals(values),
      guard: (module, name) => (name.startsWith("assert") ? this.guard(module) : this.guardReaders(module, name)),
    };
  }

  /** Lets unknown values pass through messages, the log and delays. */
  adaptContext(ctx: Context): Context {
    const { values } = this;
    const flattening = <Args extends unknown[], Result>(act: (...args: Args) => Result) => {
      return (...args: Args) => act(...values.flatten(args));
    };

    const { write, force, compact } = ctx.log;
    const log = { write: flattening(write), force: flattening(force), compact: flattening(compact) };
    const call: Context["call"] = (to, request, options, ...rest) => {
      const timeoutMs = this.noteDelay(options?.timeoutMs);
      const settings = factsOf(options?.timeoutMs) ? { ...options, timeoutMs: timeoutMs! } : options;
      return flattening(ctx.call)(to, request, settings, ...rest).then((result) => values.revive(result)) as never;
    };

    return Object.freeze({
      ...ctx,
      log: Object.defineProperty(log, "records", { get: () => values.revive(ctx.log.records) }) as Context["log"],
      send: flattening(ctx.send),
      emit: flattening(ctx.emit),
      call,
      setTimer: (name: string, ms: number) => ctx.setTimer(name, this.noteDelay(ms, isPlatformTimer(name))),
      sleep: (ms: number) => ctx.sleep(this.noteDelay(ms)),
      now: () => this.createDuration(),
      random: () => this.createFraction(),
    });
  }

  adaptHandler(handler: (...args: unknown[]) => unknown): (...args: unknown[]) => unknown {
    const flatten = (reply: unknown) => this.values.flatten(reply);
    return (...args) => {
      const result = handler(...this.values.revive(args));
      return result instanceof Promise ? result.then(flatten) : flatten(result);
    };
  }

  /** Completes the effects of the step that has just ended. */
  addLongestDelays(effects: readonly Effect[]): Effect[] {
    const delays = this.longestDelays;
    this.longestDelays = [];

    return effects.map((effect) => {
      const maxMs = effectsWithDelay.has(effect.kind) ? delays.shift() : undefined;
      return maxMs === undefined ? effect : { ...effect, maxMs };
    });
  }

  /** @param keepsOrder true if it expires before a later timer of the same length, as a timer of Node.js does */
  private noteDelay<T extends number | undefined>(ms: T, keepsOrder = false): T {
    const facts = factsOf(ms);
    if (!facts) {
      this.longestDelays.push(keepsOrder ? ms : undefined);
      return ms;
    }

    if (facts.type !== "number") this.values.giveUp();
    this.longestDelays.push(Math.max(1, facts.max));
    return Math.max(0, facts.min) as T;
  }

  private createDuration(): number {
    return this.values.create({ type: "number", min: 0, max: 1e12 });
  }

  private createFraction(drawId?: () => number): number {
    let id: number | undefined;
    const facts = { type: "number", min: 0, max: 1 - 2 ** -32 } as const;
    return this.values.create(drawId ? { ...facts, drawId: () => (id ??= drawId()) } : facts);
  }

  /** These functions would silently take an unknown value for an empty object. */
  private guardReaders<T extends object>(module: T, name: string): T {
    const { values } = this;
    const wrap = (key: string, isText = false) => {
      const apply = (target: () => unknown, self: unknown, args: unknown[]) => {
        const flat = values.flatten(args);
        if (flat === args) return Reflect.apply(target, self, args);
        if (!isText) return values.giveUp();

        const text = `${Reflect.apply(target, self, flat)}`;
        return values.revive(text.replace(/‹\w+›|NaN/g, unknownText));
      };
      return { [key]: new Proxy(Object(module)[key], { apply }) };
    };

    if (name === "querystring") return { ...module, ...wrap("stringify"), ...wrap("encode") };
    if (name !== "util") return module;
    return { ...module, ...wrap("format", true), ...wrap("inspect", true), ...wrap("isDeepStrictEqual") };
  }

  private guard<T extends object>(module: T): T {
    const { condition, key } = this.hooks;
    return new Proxy(module, {
      apply: (target, self, args) => {
        const check = truthAssertions.has(Object(target).name) ? condition : key;
        return Reflect.apply(target as () => void, self, args.map(check));
      },
      get: (target, name) => {
        const member = Reflect.get(target, name);
        // A capitalized name is that of a class, such as AssertionError.
        const isAssertion = typeof member === "function" && /^[a-z]/.test(member.name);
        return isAssertion ? this.guard(member) : member;
      },
    });
  }
}
