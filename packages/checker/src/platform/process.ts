/** A node's `process`, and the other ways in which it can print. */
import { writeSync } from "node:fs";
import { Writable } from "node:stream";
import { refuse } from "../cannot-check.ts";
import { createProcessClocks } from "./clock.ts";
import type { Platform } from "./platform.ts";
import { rejectUse } from "./stand-in.ts";
import { nextTick } from "./ticks.ts";
import { factsOf } from "./unknown-values.ts";

/** Saved, because `process.emitWarning` is overridden while a node runs. */
const realEmitWarning = process.emitWarning;

/** Returns the emulated members of `process`. Those that need no emulation are in `pure-modules.ts`. */
export function createProcess(platform: Platform): object {
  const { pid, events, sandbox, builtIns } = platform;
  const exit = () => {
    events.rethrowOnExit();
    refuse(sandbox, "ERR_UNSUPPORTED", "process.exit reaches outside the simulation; return or throw instead");
  };
  const emitWarning = (warning: string | Error, type?: string | object, code?: string) => {
    const isValid = typeof warning === "string" || warning instanceof Error || factsOf(warning);
    if (!isValid) realEmitWarning(warning);

    const { type: name = "Warning", ...details } = typeof type === "object" ? Object(type) : { type, code };
    const error = warning instanceof Error ? warning : Object.assign(new Error(), { message: warning, name }, details);
    nextTick(() => events.emitter.emit("warning", error));
  };

  // Node.js has warnings of its own, as for an emitter with too many listeners.
  builtIns.override(process, "emitWarning", { value: emitWarning });
  Object.defineProperty(events.emitter, "exitCode", describeExitCode());

  return Object.assign(events.emitter, {
    ...createProcessClocks(platform.time),
    emitWarning,
    exit,
    env: createEnv(platform),
    pid,
    argv: [process.execPath],
    execArgv: [],
    nextTick,
    stdout: createOutput(1, platform),
    stderr: createOutput(2, platform),
    // Packages test for these. The test's own process may have a parent to talk to, but a node has none.
    binding: undefined,
    send: undefined,
    connected: undefined,
  });
}

function describeExitCode(): PropertyDescriptor {
  let exitCode: typeof process.exitCode;
  const set = (code: number) => {
    const hostCode = process.exitCode;
    process.exitCode = code; // Validates it.
    exitCode = process.exitCode;
    process.exitCode = hostCode;
  };
  return { get: () => exitCode, set, enumerable: true };
}

/** A node's own `process.env`, which converts values to strings. The `defineProperty` trap also sees assignments. */
function createEnv({ builtIns }: Platform): object {
  const defineProperty = (env: object, name: string, { value }: PropertyDescriptor) => {
    const field = { value: `${value}`, writable: true, enumerable: true, configurable: true };
    // `Date` takes its time zone from the real `process.env`, so set it there too.
    if (name === "TZ") builtIns.override(process.env, name, field);
    return Reflect.defineProperty(env, name, field);
  };
  return new Proxy({ ...process.env }, { defineProperty });
}

/** A stream to a file, as opposed to a terminal. */
function createOutput(fd: number, { print }: Platform): Writable {
  const stream = new Writable({
    write(chunk, _encoding, done) {
      print("log", String(chunk).trimEnd());
      done();
    },
  });

  // In a search, the text may be an unknown value. Replacing the method also makes pino use this stream instead of the
  // file descriptor.
  const write = (text: unknown, ...rest: unknown[]) =>
    Reflect.apply(Writable.prototype.write, stream, [factsOf(text)?.text ?? text, ...rest]);
  return Object.assign(stream, { fd, write });
}

/** A logger may write to standard output and standard error by their file descriptors. */
export function createFileWrites({ print, timers, sandbox }: Platform): object {
  const writeTo = (name: string, descriptor: number, data: unknown, [offset, length]: unknown[]) => {
    if (descriptor !== 1 && descriptor !== 2) rejectUse(name, sandbox);

    const text = factsOf(data)?.text ?? data;
    if (typeof text !== "string" && !ArrayBuffer.isView(text)) writeSync(descriptor, text as string);

    const whole = Buffer.from(text as string);
    const hasRange = typeof text !== "string" && typeof offset === "number";
    const bytes = hasRange ? whole.subarray(offset, typeof length === "number" ? offset + length : undefined) : whole;
    print("log", String(bytes).trimEnd());
    return bytes.length;
  };

  return {
    writeSync: (descriptor: number, data: unknown, ...rest: unknown[]) =>
      writeTo("fs.writeSync", descriptor, data, rest),
    write(descriptor: number, data: unknown, ...rest: unknown[]) {
      const length = writeTo("fs.write", descriptor, data, rest);
      const callback = rest.at(-1) as (...args: unknown[]) => void;
      timers.afterIo(callback, null, length, data);
    },
  };
}

const printingMethods = ["log", "info", "debug", "warn", "error", "trace", "table", "dir", "group"];
const silentMethods = ["assert", "clear", "count", "countReset", "dirxml", "groupCollapsed", "groupEnd"];
const timingMethods = ["time", "timeEnd", "timeLog", "timeStamp", "profile", "profileEnd"];

export function createConsole(print: Platform["print"]): object {
  const names = [...printingMethods, ...silentMethods, ...timingMethods];
  const methods = Object.fromEntries(names.map((name) => [name, (...values: unknown[]) => print(name, ...values)]));
  // Loggers look for the streams behind the console, and fall back to its methods if there are none.
  return { ...methods, _stdout: undefined, _stderr: undefined };
}
