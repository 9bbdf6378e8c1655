/** The globals of Node.js that have stand-ins. */
import type { Sandbox } from "@workbook/harness";
import { refuse } from "../cannot-check.ts";
import { createDate, createDateTimeFormat } from "./clock.ts";
import { createLoader } from "./modules.ts";
import type { Platform } from "./platform.ts";
import { pickPureMembers } from "./pure-modules.ts";
import { createStandIn } from "./stand-in.ts";
import { queueMicrotask } from "./ticks.ts";

/** Returns the virtual globals of one incarnation. */
export function createGlobals(platform: Platform): Record<string, unknown> {
  const { sandbox, time, overrides } = platform;
  const require = createLoader(platform);
  const { setTimeout, setInterval, setImmediate, clearTimeout, clearInterval, clearImmediate } = require("node:timers");
  const process = require("node:process");
  const restrict = (name: string, real: object, members = {}) =>
    createStandIn(name, real, { ...pickPureMembers(name, real), ...members }, sandbox);

  // The real environment isn't a proxy, and can be cloned.
  const clone: (value: unknown, options?: object) => unknown = overrides?.structuredClone ?? structuredClone;
  const cloneAny = (value: unknown, options?: object) =>
    clone(value === process.env ? { ...process.env } : value, options);

  const globals: Record<string, unknown> = {
    setTimeout,
    setInterval,
    setImmediate,
    clearTimeout,
    clearInterval,
    clearImmediate,
    queueMicrotask,
    ...adaptClasses(platform),
    Math: Object.assign(Object.create(Math), overrides?.Math, { random: platform.random.fraction }),
    ...(overrides && { JSON: restrict("JSON", JSON, overrides.JSON) }),
    Intl: restrict("Intl", Intl, { DateTimeFormat: createDateTimeFormat(time) }),
    Atomics: restrict("Atomics", Atomics),
    ...weakReferences,
    structuredClone: cloneAny,
    eval: () => rejectEvaluation("eval()", sandbox),
    performance: require("node:perf_hooks").performance,
    crypto: require("node:crypto").webcrypto,
    console: require("node:console"),
    process,
    require,
  };
  return Object.assign(globals, { globalThis: globals, global: globals });
}

/** Adapts the classes whose instances Node.js makes too, and returns those that are replaced. */
function adaptClasses({ builtIns, sandbox, time, timers }: Platform): object {
  builtIns.isolate(Buffer);
  // Node.js sets `Error.stackTraceLimit` to 0 while it builds an error. If we abort the check just then, it stays 0.
  builtIns.isolate(Error);
  builtIns.override(Event.prototype, "timeStamp", { get: time.uptime });

  // Recent versions of Node.js stream a blob through the real event loop, which would continue a node outside of its
  // step.
  function stream(this: Blob): ReadableStream {
    const pull = async (controller: ReadableByteStreamController) => {
      await timers.waitForIo();
      if (this.size > 0) controller.enqueue(new Uint8Array(await this.arrayBuffer()));
      controller.close();
    };
    return new ReadableStream({ type: "bytes", pull });
  }
  builtIns.override(Blob.prototype, "stream", { value: stream });

  // Libraries test for `value.constructor === Date`, and make another date with that constructor.
  const classes = {
    AbortSignal: timers.createAbortSignal(),
    Date: createDate(time),
    Function: restrictFunction(sandbox),
  };
  for (const value of Object.values(classes)) builtIns.override(value.prototype, "constructor", { value });
  return classes;
}

function rejectEvaluation(call: string, sandbox: Sandbox): never {
  return refuse(
    sandbox,
    "ERR_UNSUPPORTED",
    `${call} evaluates a string as code, which the checker can't run; write the code directly`,
  );
}

function restrictFunction(sandbox: Sandbox): FunctionConstructor {
  const reject = (args: unknown[]): never => {
    // A library such as zod compiles an empty function, to find out whether it may.
    if (args.join("") === "") throw new EvalError("Code generation from strings disallowed for this context");
    return rejectEvaluation("Function()", sandbox);
  };
  return new Proxy(Function, { apply: (_, __, args) => reject(args), construct: (_, args) => reject(args) });
}

/** Garbage collection isn't deterministic, so it never happens. */
const weakReferences = {
  WeakRef: class extends WeakRef<object> {
    readonly #target = super.deref();

    override deref() {
      return this.#target;
    }
  },
  FinalizationRegistry: class extends FinalizationRegistry<unknown> {
    constructor(cleanUp: () => void) {
      super(typeof cleanUp === "function" ? () => {} : cleanUp);
    }
  },
};
