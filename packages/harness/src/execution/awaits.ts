/**
 * Makes suspended async functions part of a node's state. No field holds the `await` at which a function is suspended, or its live
 * variables. Instrumented code reports both, so that the search can merge histories that end with the same continuations.
 */
import type { Captures } from "./captures.ts";
import type { Fields } from "./fields.ts";
import { notePromise } from "./host-environment.ts";

/** An async function that is suspended at an `await`. */
interface SuspendedFrame extends Captures {
  /** The id of the handler invocation that it belongs to. */
  readonly handler: number;
  /** The suspended functions of its incarnation. */
  readonly owner: Waits;
  /** The value that it awaits. */
  on: unknown;
}

/** The suspended functions of one incarnation, in the order in which they were suspended. */
export class Waits {
  readonly all = new Set<SuspendedFrame>();
  /** The id of the running handler invocation. */
  handler = 0;
}

/** A promise that waits for several others, as the result of `Promise.all` does. */
interface CombinedPromise {
  /** The label of each pending part, and the value of each settled one. */
  readonly parts: ({ on: PromiseLabel } | { value: unknown })[];
}

type PromiseLabel = string | CombinedPromise;

const { then } = Promise.prototype;
const promiseLabels = new WeakMap<object, PromiseLabel>();
/** The stack of awaits whose operand is still being evaluated. */
const pendingAwaits: SuspendedFrame[] = [];
/** The stack of combinator calls, such as `Promise.all`, that haven't returned yet. */
const pendingCombinators: CombinedPromise[] = [];
let currentWaits: Waits | undefined;
let isClockReadIgnored = false;

/** Returns true during a clock read whose result has no effect. */
export function isTimeUnused(): boolean {
  return isClockReadIgnored;
}

/** Tracks the awaits of this incarnation from now on, or of none. Only one incarnation runs at a time. */
export function trackWaits(waits?: Waits): void {
  currentWaits = waits;
  pendingAwaits.length = 0;
}

/** Names a promise, such as `call 0.1`, for the description of the functions that await it. */
export function describePromise<T extends object>(promise: T, text: string): T {
  promiseLabels.set(promise, text);
  return promise;
}

/** The hooks that instrumented code calls: `ends(begins(…), await on(operand))`, and `whole(Promise.all(parts(list)))`. */
export const awaits = {
  /** Flags code that may create promises, for hosts without promise hooks. */
  promises: notePromise,

  /** Wraps a clock read whose result has no effect. */
  unused<T>(read: () => T): T {
    isClockReadIgnored = true;
    try {
      return read();
    } finally {
      isClockReadIgnored = false;
    }
  },

  /**
   * Records that a function has reached an `await`.
   *
   * @param place empty if some of the suspended state can't be inspected
   */
  begins(place: string, names: string, read: Captures["read"]): SuspendedFrame | undefined {
    if (!currentWaits) return undefined;

    const list = names === "" ? [] : names.split(",");
    const frame = { place, names: list, read, handler: currentWaits.handler, owner: currentWaits, on: undefined };
    pendingAwaits.push(frame);
    return frame;
  },

  /** Records the evaluated operand. The function waits from now on. */
  on<T>(operand: T): T {
    const frame = currentWaits && pendingAwaits.pop();
    if (!frame) return operand;

    frame.on = operand;
    frame.owner.all.add(frame);

    // On rejection, this callback runs just before the function resumes with the error.
    if (operand instanceof Promise) then.call(operand, undefined, () => resume(frame));
    return operand;
  },

  /** Records that the function continues with this value. */
  ends<T>(frame: SuspendedFrame | undefined, value: T): T {
    if (frame) resume(frame);
    return value;
  },

  /** Records promises that are awaited together. */
  parts(list: Iterable<unknown>): unknown[] {
    const promises = [...list];
    const combined: CombinedPromise = { parts: promises.map((part) => ({ on: promiseLabel(part) })) };

    for (const [index, part] of promises.entries()) {
      if (!currentWaits || !(part instanceof Promise)) continue;
      const settle = (value: unknown) => {
        combined.parts[index] = { value };
      };
      then.call(part, settle, settle);
    }

    pendingCombinators.push(combined);
    return promises;
  },

  /** Records the combined promise of these parts. */
  whole<T extends object>(promise: T): T {
    const combined = pendingCombinators.pop();
    if (combined) promiseLabels.set(promise, combined);
    return promise;
  },
};

function resume(frame: SuspendedFrame): void {
  frame.owner.all.delete(frame);
  frame.owner.handler = frame.handler;
}

function promiseLabel(promise: unknown): PromiseLabel {
  const isObject = typeof promise === "object" && promise !== null;
  return (isObject && promiseLabels.get(promise)) || "a promise";
}

/** What an incarnation knows about its suspended functions. */
interface AwaitContext {
  /** The unfinished handlers, each with a label that identifies it. */
  readonly handlers: ReadonlyMap<number, string>;
  /** The calls and sleeps that have not ended: `call 0.1`. */
  readonly pending: readonly string[];
  readonly write: (value: unknown) => Pick<Fields, "text" | "complete">;
}

/**
 * Serializes a node's fields together with its suspended functions. Equal text means that two histories continue the same way. The text
 * distinguishes one shared object from two equal ones.
 *
 * @returns `undefined` if some suspended state can't be inspected, or is too large to serialize
 */
export function serializeWaits(node: unknown, waits: Waits, context: AwaitContext): string | undefined {
  try {
    const frames = describeWaits(waits, context);
    if (!frames) return undefined;

    const { text, complete } = context.write({ node, waits: frames });
    return complete ? text : undefined;
  } catch {
    return undefined;
  }
}

/**
 * The suspended functions as serializable values.
 *
 * @returns `undefined` if a handler, or the caller of a pending call, is suspended at an untracked `await`
 */
function describeWaits({ all }: Waits, { handlers, pending, write }: AwaitContext): readonly unknown[] | undefined {
  const awaitedLabels = new Set([...all].flatMap(({ on }) => pendingLabels(promiseLabel(on))));
  const hasUntrackedAwait = pending.some((name) => !awaitedLabels.has(name));
  const hasOpaqueFrame = [...all].some(({ place }) => place === "");
  if (hasUntrackedAwait || hasOpaqueFrame) return undefined;

  const groups = new Map<number, unknown[]>();
  for (const frame of all) {
    const group = groups.get(frame.handler) ?? [handlers.get(frame.handler) ?? ""];
    groups.set(frame.handler, group);
    group.push({ at: frame.place, on: promiseLabel(frame.on), ...readLiveVariables(frame) });
  }

  const hasUntrackedHandler = [...handlers.keys()].some((handler) => !groups.has(handler));
  if (hasUntrackedHandler) return undefined;

  // Sorting serializes each group, which usually reaches the whole node through `this`.
  if (groups.size === 1) return [...groups.values()];

  // The order in which the handlers began makes no difference.
  const keyedGroups = [...groups.values()].map((group) => ({ group, text: write(group).text }));
  keyedGroups.sort((left, right) => compareText(left.text, right.text));
  return keyedGroups.map(({ group }) => group);
}

/** Unlike `localeCompare`, this gives the same order on every machine. */
function compareText(left: string, right: string): number {
  if (left === right) return 0;
  return left < right ? -1 : 1;
}

/** The calls and sleeps that a promise waits for. */
function pendingLabels(label: PromiseLabel): readonly string[] {
  if (typeof label === "string") return [label];
  return label.parts.flatMap((part) => ("on" in part ? pendingLabels(part.on) : []));
}

function readLiveVariables({ names, read }: Captures): Record<string, unknown> {
  // Reading a variable that isn't assigned yet throws, and most of the time for that goes into the stack trace.
  const settings = Error as { stackTraceLimit?: number | undefined };
  const { stackTraceLimit } = settings;
  settings.stackTraceLimit = 0;

  const variables: Record<string, unknown> = {};
  for (const [index, name] of names.entries()) {
    try {
      variables[`${name} =`] = read(index);
    } catch {
      // Not assigned yet.
    }
  }

  settings.stackTraceLimit = stackTraceLimit;
  return variables;
}
