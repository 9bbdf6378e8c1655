/**
 * Snippets that must do the same on Node.js and on the stand-ins, by the stand-in that they use. Each returns plain
 * data or throws, and its outcome depends on neither the machine nor the moment.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import nodeConsole from "node:console";
import nodeCrypto from "node:crypto";
import diagnostics from "node:diagnostics_channel";
import { EventEmitter, once } from "node:events";
import fs from "node:fs";
import os from "node:os";
import { performance as importedPerformance } from "node:perf_hooks";
import { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import timers from "node:timers";
import promises, { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import zlib from "node:zlib";
import { type Context, defineCluster } from "@workbook/checker";

type Snippet = () => unknown;

/** Passes an argument that the types forbid, as JavaScript or parsed input may. */
const wrong = (value: unknown) => value as never;
const noop = () => {};
const isUuid = (id: string) => id.length === 36 && id[14] === "4";

/** Returns the callbacks that have run by the time a longer timer fires. */
async function record(start: (note: (value?: unknown) => void) => unknown): Promise<unknown[]> {
  const notes: unknown[] = [];
  start((value = "ran") => notes.push(value));
  await sleep(5);
  await promises.setImmediate();
  return notes;
}

/** True if other callbacks get a turn before the promise settles. */
async function yields(promise: Promise<unknown>): Promise<boolean> {
  let isSettled = false;
  const settling = promise.then(() => {
    isSettled = true;
  });
  for (let hop = 0; hop < 5; hop++) await new Promise((resolve) => process.nextTick(resolve));

  const hasYielded = !isSettled;
  await settling;
  return hasYielded;
}

function withVariable<T>(name: string, value: unknown, read: () => T): T {
  const saved = process.env[name];
  process.env[name] = wrong(value);
  const result = read();

  if (saved === undefined) delete process.env[name];
  else process.env[name] = saved;
  return result;
}

export const snippets: Readonly<Record<string, Readonly<Record<string, Snippet>>>> = {
  timers: {
    arguments: () => record((note) => [timers.setTimeout(note, 1, "a")]),
    "a string as the delay": () => record((note) => setTimeout(note, wrong("1"))),
    "a bigint as the delay": () => setTimeout(noop, wrong(1n)),
    "a result in place of a callback": () => setTimeout(wrong(undefined), 1),
    "an interval without a callback": () => setInterval(wrong("tick()"), 1),
    "an immediate without a callback": () => timers.setImmediate(wrong(null)),
    clearing: () =>
      record((note) => {
        clearTimeout(setTimeout(note));
        clearInterval(setInterval(note));
        clearImmediate(setImmediate(note));
      }),
    "clearing what isn't a timer": () =>
      record((note) => {
        for (const value of [undefined, null, 0, { close: note }]) clearTimeout(wrong(value));
      }),
    "clearing an immediate as a timeout": () => record((note) => clearTimeout(wrong(setImmediate(note)))),
    promisified: async () => [await promisify(setTimeout)(1, "a"), timers.promises.setTimeout === sleep],
  },
  Timeout: {
    references() {
      const timer = setTimeout(noop, 1);
      return [timer.hasRef(), timer.unref().hasRef(), timer.ref().hasRef(), timer.close() === timer];
    },
    "Symbol.dispose": () => record((note) => setTimeout(note, 1)[Symbol.dispose]()),
    "Symbol.toPrimitive": () => record((note) => clearTimeout(`${setTimeout(note, 1)[Symbol.toPrimitive]()}`)),
    "refreshing a cleared timer": () => record((note) => setTimeout(note, 1).close().refresh()),
    "the receiver of its callback": () =>
      record((note) => {
        const timer = setTimeout(function (this: unknown) {
          note(this === timer);
        });
      }),
    "in JSON": () => JSON.stringify({ timer: setTimeout(noop, 1) }),
    "its internals": () => ["_destroyed" in setTimeout(noop), Object(setTimeout(noop).close())._idleNext],
  },
  Immediate: {
    async references() {
      const immediate = setImmediate(noop);
      const before = [immediate.unref().hasRef(), immediate.ref().hasRef(), "refresh" in immediate];
      await promises.setImmediate();
      return [...before, immediate.hasRef()];
    },
    "Symbol.dispose": () => record((note) => setImmediate(note)[Symbol.dispose]()),
  },
  "timers/promises": {
    values: async () => [await promises.setTimeout(1, "a", { ref: true }), await promises.setImmediate("b")],
    "a string as the delay": () => sleep(wrong("250")),
    "null as the delay": () => sleep(wrong(null)),
    "a controller as the signal": () => sleep(1, 0, { signal: wrong(new AbortController()) }),
    "null as the signal": () => sleep(1, 0, { signal: wrong(null) }),
    "null as the options": () => promises.setImmediate(0, wrong(null)),
    "a number as ref": () => sleep(1, 0, { ref: wrong(0) }),
    "an aborted signal": () => sleep(1, 0, { signal: AbortSignal.abort() }),
    "an interval with a string": () => promises.setInterval(wrong("1")).next(),
    async "an interval"() {
      for await (const value of promises.setInterval(1, "tick")) return value;
    },
    "the scheduler": () => typeof promises.scheduler,
  },
  "timers/promises.scheduler": {
    waiting: async () => [await yields(promises.scheduler.wait(1)), await yields(promises.scheduler.yield())],
    "wait, taken off its object": () => promises.scheduler.wait.call(undefined, 1),
    "a string as the delay": () => promises.scheduler.wait(wrong("1")),
  },
  AbortSignal: {
    "a timeout": () => sleep(1000, 0, { signal: AbortSignal.any([AbortSignal.timeout(1)]) }).catch((e) => e.cause.name),
    "a fraction": () => AbortSignal.timeout(1.5),
    "a random fraction": () => AbortSignal.timeout(Math.random() + 1e-9),
    "a string": () => AbortSignal.timeout(wrong("5")),
    instances: () =>
      new AbortController().signal instanceof AbortSignal && AbortSignal.abort().constructor === AbortSignal,
  },
  Date: {
    now: () => Math.abs(Date.now() - Date.parse(new Date().toISOString())) < 1e6,
    "its constructor": () => [new Date(0).constructor === Date, structuredClone(new Date(0)) instanceof Date],
    "a subclass": () => new (class extends Date {})(5).getTime(),
    "a replaced now"() {
      const { now } = Date;
      Date.now = () => 5;
      const time = Date.now();
      Date.now = now;
      return time;
    },
  },
  Intl: {
    "a given date": () => new Intl.DateTimeFormat("en-CA", { timeZone: "Asia/Tokyo" }).format(new Date(0)),
    "its parts": () => Intl.DateTimeFormat("en", { timeZone: "UTC", year: "numeric" }).formatToParts(0),
    "the current date": () => new Intl.DateTimeFormat("en").format() === new Date().toLocaleDateString("en"),
    "an unknown time zone": () => new Intl.DateTimeFormat("en", { timeZone: "Mars" }),
    "its options": () => [Intl.DateTimeFormat().resolvedOptions().timeZone, new Intl.NumberFormat("en").format(1e3)],
  },
  perf_hooks: { "the global": () => importedPerformance === globalThis.performance },
  performance: {
    "the time": () => Math.abs(performance.timeOrigin + performance.now() - Date.now()) < 1e6,
    "now, taken off its object": () => [0].map(performance.now),
    marks() {
      const { name, entryType, startTime, duration, detail } = performance.mark("a", { startTime: 5, detail: 1 });
      return [name, entryType, startTime, duration, detail];
    },
    measures() {
      performance.mark("from", { startTime: 2 });
      performance.mark("to", { startTime: 7 });
      const entries = [
        performance.measure("a", "from", "to"),
        performance.measure("b", { start: "from", duration: 1 }),
        performance.measure("c", { end: 9, duration: 1 }),
      ];
      return entries.map(({ name, entryType, startTime, duration }) => [name, entryType, startTime, duration]);
    },
    "a measure until now": () => typeof performance.measure("a", performance.mark("b").name).duration,
    "a mark in JSON": () => performance.mark("a", { startTime: 5 }),
    "a mark before the start": () => performance.mark("a", { startTime: -1 }),
    "a measure with too many times": () => performance.measure("a", { start: 1, end: 2, duration: 1 }),
    "a missing mark": () => performance.measure("a", "missing"),
    "a mark without a name": () => Reflect.apply(performance.mark, performance, []),
    "unlisted members": () => [typeof performance.getEntries, typeof performance.nodeTiming, "memory" in performance],
  },
  crypto: {
    integers: () => [nodeCrypto.randomInt(1), nodeCrypto.randomInt(5, 6)],
    "a fraction as a bound": () => nodeCrypto.randomInt(37.5),
    "an empty range": () => nodeCrypto.randomInt(0),
    "a string as a bound": () => nodeCrypto.randomInt(1, wrong("5")),
    bytes: () => [nodeCrypto.randomBytes(8).length, nodeCrypto.randomBytes(7.5).length],
    "a string as the size": () => nodeCrypto.randomBytes(wrong("8")),
    "an encoding in place of a callback": () => nodeCrypto.randomBytes(8, wrong("hex")),
    "a callback": () => yields(promisify(nodeCrypto.randomBytes)(8)),
    "filling a part": () => [...nodeCrypto.randomFillSync(new Uint32Array(3), 1, 1)].map((word) => word === 0),
    "filling an ArrayBuffer": () => nodeCrypto.randomFillSync<DataView>(wrong(new ArrayBuffer(8))).byteLength,
    "filling too much": () => nodeCrypto.randomFillSync(Buffer.alloc(4), 2, 4),
    ids: () => [isUuid(nodeCrypto.randomUUID()), nodeCrypto.getRandomValues(new Uint8Array(4)).length],
    "randomUUID as a callback": () => [1].map(wrong(nodeCrypto.randomUUID)),
    "the global": () => nodeCrypto.webcrypto === crypto,
    "an unlisted class": () => nodeCrypto.createSecretKey("a", "utf8") instanceof nodeCrypto.KeyObject,
  },
  "crypto.webcrypto": {
    ids: () => [isUuid(crypto.randomUUID()), crypto.getRandomValues(new Uint32Array(2)).length],
    "randomUUID, taken off its object": () => Array.from({ length: 2 }, crypto.randomUUID),
    "its class": () => crypto instanceof Object(globalThis).Crypto,
    "random floats": () => crypto.getRandomValues(wrong(new Float64Array(1))),
    "too many values": () => crypto.getRandomValues(new Uint8Array(70_000)),
    "unlisted members": () => [typeof crypto.subtle, typeof crypto.subtle.digest, typeof Object(crypto.subtle).hash],
  },
  process: {
    "a number in env": () => withVariable("SNIPPET", 3000, () => process.env["SNIPPET"]),
    "undefined in env": () => withVariable("SNIPPET", undefined, () => process.env["SNIPPET"]),
    "a time zone in env": () => withVariable("TZ", "Asia/Tokyo", () => new Date(0).getHours()),
    "a clone of env": () => typeof structuredClone(process.env),
    clocks: () => [process.hrtime(process.hrtime()).length, typeof process.hrtime.bigint(), process.uptime() >= 0],
    "a number for hrtime": () => process.hrtime(wrong(5)),
    ticks: () => record((note) => process.nextTick(note, "a")),
    "a tick without a callback": () => process.nextTick(wrong(undefined)),
    "its identity": () => [typeof process.pid, process.argv[0], Array.isArray(process.execArgv), `${process}`],
    "its constants": () => [process.platform, process.versions.node, process.exitCode, typeof process.title],
    async events() {
      const heard = once(process, "snippet");
      process.emit(wrong("snippet"), wrong(1));
      return [await heard, process instanceof EventEmitter, process.off("snippet", noop) === process];
    },
    async "a warning"() {
      const listeners = process.listeners("warning");
      process.removeAllListeners("warning").emitWarning("old", { code: "OLD" });
      const [{ name, message, code }] = await once(process, "warning");
      for (const listener of listeners) process.on("warning", listener);
      return [name, message, code];
    },
    "an error's code as the exit code": () => Object.assign(process, { exitCode: "ENOENT" }).exitCode,
    "a number as a warning": () => process.emitWarning(wrong(5)),
    output: () => [process.stdout.write(""), process.stdout === wrong(process.stderr)],
    "writing a number": () => process.stdout.write(wrong(5)),
    modules: () => [process.getBuiltinModule("os") === os, process.getBuiltinModule("left-pad")],
    "unlisted members": () => [typeof process.exit, typeof process.kill, "browser" in process],
  },
  fs: {
    writing: async () => [
      fs.writeSync(1, ""),
      fs.writeSync(2, Buffer.from("a"), 1),
      await yields(promisify(fs.write)(1, "")),
    ],
    "writing a number": () => fs.writeSync(1, wrong(5)),
    constants: () => [fs.constants.R_OK, typeof fs.promises, typeof fs.promises.readFile],
  },
  os: { names: () => [typeof os.hostname(), os.EOL, os.constants.signals.SIGTERM] },
  zlib: { "a constant": () => zlib.gzipSync("a", { level: zlib.constants.Z_BEST_SPEED }).length },
  console: {
    methods() {
      const { log, info, debug, warn, error, trace, table, dir, dirxml, group, groupCollapsed, groupEnd } = nodeConsole;
      const { assert, clear, count, countReset, time, timeEnd, timeLog, timeStamp, profile, profileEnd } = nodeConsole;
      const printing = [log, info, debug, warn, error, trace, table, dir, dirxml, group, groupCollapsed, groupEnd];
      const others = [assert, clear, count, countReset, time, timeEnd, timeLog, timeStamp, profile, profileEnd];
      return [...printing, ...others, Object(console).fatal].map((method) => typeof method);
    },
    "a replaced method": () =>
      record((note) => {
        const { log } = console;
        console.log = note;
        console.log("a");
        console.log = log;
      }),
  },
  async_hooks: {
    "a store across a timer"() {
      const storage = new AsyncLocalStorage();
      return record((note) => storage.run("a", () => setTimeout(() => note(storage.getStore()))));
    },
    "its options": () => Reflect.construct(AsyncLocalStorage, [{ defaultValue: "a" }]).getStore(),
  },
  diagnostics_channel: {
    publishing: () =>
      record((note) => {
        const listener = (message: unknown, name: unknown) => note([message, name]);
        diagnostics.subscribe("snippet", listener);
        diagnostics.channel("snippet").publish(diagnostics.hasSubscribers("snippet"));
        note([diagnostics.unsubscribe("snippet", listener), diagnostics.hasSubscribers("snippet")]);
      }),
    tracing: () =>
      record((note) => {
        diagnostics.subscribe("tracing:snippet:end", note);
        diagnostics.tracingChannel("snippet").traceSync(() => 5, {});
        diagnostics.unsubscribe("tracing:snippet:end", note);
      }),
    "a number as a name": () => diagnostics.channel(wrong(5)),
  },
  globalThis: {
    microtasks: () => record((note) => queueMicrotask(note)),
    "a microtask without a callback": () => queueMicrotask(wrong(5)),
    "its own names": () => [global === globalThis, typeof Function, typeof Math.random(), typeof Atomics.load],
    "weak references": () => [new WeakRef([1]).deref(), new FinalizationRegistry(noop).unregister({})],
    "a weak reference to a string": () => new WeakRef(wrong("a")),
    "newer members": () => [
      typeof Object(JSON).rawJSON,
      Object(globalThis).navigator?.userAgent,
      typeof Object(fetch).polyfill,
    ],
    "the time of an event": () => new Event("a").timeStamp <= performance.now(),
    "the class of a function": () => noop.constructor === Function,
    "a blob's stream": () => new Response(new Blob(["a", "b"])).text(),
    async "a form"() {
      const form = new FormData();
      form.append("file", new Blob(["a"]));
      return [...(await new Response(form).formData()).keys()];
    },
    streams: () => pipeline(Readable.from(["a", "b"]), text),
    "the members of require": () => typeof require.resolve,
    "a missing package": () => import(["left", "pad"].join("-")).catch(({ code }) => code),
  },
};

export const titles = Object.entries(snippets).flatMap(([owner, group]) =>
  Object.keys(group).map((title) => [owner, title] as const),
);

/** A `DOMException` has a name instead of a code. */
export async function runSnippet(owner: string, title: string): Promise<string> {
  try {
    return `returns ${JSON.stringify(await snippets[owner]![title]!())}`;
  } catch (error) {
    return `throws ${Object(error).name} ${Object(error).code}`;
  }
}

export const running = defineCluster("running", (selected: typeof titles) => ({
  nodes: {
    app: (ctx: Context) => ({
      async onStart() {
        for (const [owner, title] of selected) ctx.emit([`${owner}: ${title}`, await runSnippet(owner, title)]);
      },
    }),
  },
}));
