/**
 * Differential testing of the stand-ins, with the Node.js that runs this test as the oracle.
 *
 * @module-tag thorough
 */
import { builtinModules } from "node:module";
import { always, type Cluster, defineCluster, explore, simulate } from "@workbook/checker";
import { isWatched } from "@workbook/harness";
import { beforeAll, expect, test, vi } from "vitest";
import { isPureModule, pickPureMembers } from "../src/platform/pure-modules.ts";
import { running, runSnippet, snippets, titles } from "./support/snippets.ts";

const expected: Record<string, string> = {};
beforeAll(async () => {
  // Many snippets catch a TypeError, which a check warns of.
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  for (const [owner, title] of titles) expected[`${owner}: ${title}`] = await runSnippet(owner, title);
  return () => warn.mockRestore();
});

/** Returns what the nodes emit in their only run. */
async function collect<T>(check: typeof simulate | typeof explore, cluster: Cluster): Promise<readonly T[]> {
  const states: (readonly T[])[] = [];
  const save = (emitted: readonly T[]) => states.push(emitted) > 0;
  const properties = [always<T>("saved", ({ emitted }) => save(emitted))];
  await check(cluster, { properties, ...(check === simulate && { runs: 1 }) });
  return states.reduce((longest, emitted) => (emitted.length > longest.length ? emitted : longest));
}

async function runInNode(check: typeof simulate | typeof explore, selected: typeof titles) {
  return Object.fromEntries(await collect<[string, string]>(check, running(selected)));
}

test("a simulation gives every snippet the outcome that Node.js does", async () => {
  expect(await runInNode(simulate, titles)).toEqual(expected);
});

const needsSimulate = new Set([
  "AbortSignal: a random fraction",
  "Date: now",
  "Intl: the current date",
  "performance: the time",
  "crypto: filling a part",
  "crypto: ids",
  "crypto.webcrypto: ids",
  "process: clocks",
  "globalThis: the time of an event",
]);

test("a search gives every snippet the outcome that Node.js does, unless it reads the time or a random value", async () => {
  // A search gives a node at most 50 inputs.
  for (const owners of [["timers", "Timeout"], Object.keys(snippets).slice(2)]) {
    const selected = titles.filter(
      ([owner, title]) => owners.includes(owner) && !needsSimulate.has(`${owner}: ${title}`),
    );
    const outcomes = await runInNode(explore, selected);
    expect(Object.keys(outcomes)).toHaveLength(selected.length);
    expect(expected).toMatchObject(outcomes);
  }
});

test("a search doesn't accept a random delay that Node.js rejects, and leaves stack traces working", async () => {
  const { stackTraceLimit } = Error;
  const check = runInNode(explore, [["AbortSignal", "a random fraction"]]);
  await expect(check).rejects.toMatchObject({ code: "ERR_NEEDS_SIMULATE" });
  expect(Error.stackTraceLimit).toBe(stackTraceLimit);
});

/** A stand-in has each member that it lists as a field, and each other one as a getter. */
function describeMembers(standIn: object, realKeys: readonly string[] = []) {
  const isListed = (key: string | symbol) => Reflect.getOwnPropertyDescriptor(standIn, key)?.value !== undefined;
  return {
    listed: [...Object.getOwnPropertyNames(standIn), Symbol.dispose, Symbol.toPrimitive]
      .filter(isListed)
      .map((key) => String(key).replace(/.*\.|\)/g, "")),
    missing: realKeys.filter((key) => !(key in standIn)),
  };
}

const inspecting = defineCluster("inspecting", (keysByModule: Record<string, string[]>) => ({
  nodes: {
    app: (ctx) => ({
      onStart() {
        const { scheduler } = process.getBuiltinModule("timers/promises");
        const handles = { Timeout: setTimeout(() => {}), Immediate: setImmediate(() => {}) };
        const objects = {
          ...handles,
          globalThis,
          performance,
          Intl,
          "crypto.webcrypto": crypto,
          "timers/promises.scheduler": scheduler,
        };

        for (const [name, object] of Object.entries(objects)) ctx.emit({ name, ...describeMembers(object) });
        for (const [name, keys] of Object.entries(keysByModule))
          ctx.emit({ name, ...describeMembers(process.getBuiltinModule(name)!, keys) });
      },
    }),
  },
}));

/** Loading these prints a warning, or changes the process. */
const noisyModules = new Set(["domain", "repl", "sys", "trace_events", "wasi"]);
/** `eval` never works, and an event emitter keeps its listeners in the others. */
const unusableMembers = new Set(["eval", "_events", "_eventsCount"]);

test("every module has the members of the real one, and every listed member has a snippet", async () => {
  const names = builtinModules.filter(
    (name) => /^[a-z][a-z/_]+$/.test(name) && !noisyModules.has(name) && !isPureModule(name),
  );
  const reals: Record<string, object> = Object.fromEntries(
    names.map((name) => [name, process.getBuiltinModule(name)!]),
  );
  const keysByModule = Object.fromEntries(names.map((name) => [name, Object.keys(reals[name]!)]));
  const found = await collect<{ name: string; listed: string[]; missing: string[] }>(
    simulate,
    inspecting(keysByModule),
  );
  expect(found.flatMap(({ missing }) => missing)).toEqual([]);

  const members = found.flatMap(({ name, listed }) => {
    const passedOn = pickPureMembers(name, reals[name] ?? Intl);
    return listed
      .filter((key) => !(key in passedOn) && !isWatched(key) && !unusableMembers.has(key))
      .map((key) => [name, key] as const);
  });
  const hasSnippet = ([name, key]: readonly [string, string]) => {
    const groups = name === "globalThis" ? Object.values(snippets) : [snippets[name] ?? {}];
    return new RegExp(`\\b${key}\\b`).test(groups.flatMap(Object.values).join("\n"));
  };
  expect(members).toContainEqual(["os", "hostname"]);
  expect(members.filter((member) => !hasSnippet(member))).toEqual([]);
});
