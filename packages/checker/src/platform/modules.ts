/** The modules of Node.js, as service code finds them: passed through because they're pure, or else stand-ins. */
import { AsyncLocalStorage } from "node:async_hooks";
import * as diagnostics from "node:diagnostics_channel";
import { createRequire, isBuiltin } from "node:module";
import { resolve } from "node:path";
import type { Sandbox } from "@workbook/harness";
import { refuse } from "../cannot-check.ts";
import { createVitest } from "../module-state/mocks.ts";
import { createPerformance } from "./performance.ts";
import type { Platform } from "./platform.ts";
import { createConsole, createFileWrites, createProcess } from "./process.ts";
import { isPureModule, listMutableParts, pickPureMembers } from "./pure-modules.ts";
import { createRandomFunctions } from "./random.ts";
import { createStandIn } from "./stand-in.ts";

const requireReal = createRequire(process.execPath);

/** Returns one incarnation's `require`. */
export function createLoader(platform: Platform): NodeJS.Require {
  const { sandbox, timers } = platform;
  const getBuiltinModule = (name: string) => (isBuiltin(name) ? require(name) : undefined);
  const virtual: Readonly<Record<string, () => object>> = {
    async_hooks: () => ({ AsyncLocalStorage: createStorageClass(platform) }),
    console: () => createConsole(platform.print),
    crypto: () => createRandomFunctions(platform.random, timers, sandbox),
    diagnostics_channel: createChannels,
    fs: () => createFileWrites(platform),
    os: () => ({ hostname: () => platform.hostname }),
    perf_hooks: () => ({ performance: createPerformance(platform.time, sandbox) }),
    process: () => Object.assign(createProcess(platform), { getBuiltinModule }),
    timers: () => timers.createFunctions(require("node:timers/promises")),
    "timers/promises": () => timers.createPromises(),
  };

  const load = (specifier: string, name: string) => {
    if (specifier === "vitest") return createVitest(sandbox);
    if (!isBuiltin(specifier)) rejectImport(specifier, sandbox);

    const real = requireReal(specifier);
    if (!isPureModule(name))
      return createStandIn(name, real, Object.assign(virtual[name]?.() ?? {}, pickPureMembers(name, real)), sandbox);

    for (const part of listMutableParts(name, real)) platform.builtIns.isolate(part);
    return platform.guard(real, name);
  };

  const loaded = new Map<string, object>();
  // biome-ignore lint/suspicious/noExplicitAny: as in Node.js, a module may be anything
  const require = (specifier: string): any => {
    const name = specifier.replace(/^node:/, "");
    if (!loaded.has(name)) loaded.set(name, load(specifier, name));
    return loaded.get(name);
  };
  return createStandIn("require", requireReal, Object.assign(require, { main: undefined }), sandbox) as never;
}

/** Handles a `require` that wasn't bundled: either the module isn't installed, or its name is computed at run time. */
function rejectImport(specifier: string, sandbox: Sandbox): never {
  const isPackage = ![".", "#", "file:"].some((prefix) => specifier.startsWith(prefix));
  // Packages probe for optional dependencies, and expect this call's error.
  if (isPackage) createRequire(resolve("package.json")).resolve(specifier);

  return refuse(
    sandbox,
    "ERR_UNSUPPORTED",
    `the checker can't load "${specifier}" by a computed name; import it at the top of the file`,
  );
}

/** Node.js updates every enabled storage for every promise, so those of discarded incarnations must be disabled. */
function createStorageClass({ onClose }: Platform): unknown {
  return class extends AsyncLocalStorage<unknown> {
    constructor(...args: []) {
      super(...args);
      onClose(() => this.disable());
    }
  };
}

/** Node.js has one channel of each name for the whole process, so a node's channels are registered under symbols. */
function createChannels(): object {
  const channels = new Map<unknown, diagnostics.Channel>();
  const channel = (name: string | symbol) => {
    if (typeof name !== "string" && typeof name !== "symbol") diagnostics.channel(name);
    if (!channels.has(name)) channels.set(name, Object.assign(diagnostics.channel(Symbol()), { name }));
    return channels.get(name)!;
  };
  const tracingChannel = (name: unknown) => {
    const events = ["start", "end", "asyncStart", "asyncEnd", "error"];
    const byEvent = Object.fromEntries(events.map((event) => [event, channel(`tracing:${name}:${event}`)]));
    return diagnostics.tracingChannel((typeof name === "string" ? byEvent : name) as never);
  };

  return {
    channel,
    tracingChannel,
    hasSubscribers: (name: string) => channels.get(name)?.hasSubscribers ?? false,
    subscribe: (name: string, listener: diagnostics.ChannelListener) => channel(name).subscribe(listener),
    unsubscribe: (name: string, listener: diagnostics.ChannelListener) => channel(name).unsubscribe(listener),
  };
}
