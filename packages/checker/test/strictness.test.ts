/**
 * What the table of snippets can't show with one node: refusals, turns of the event loop, and state that must stay in
 * its node.
 *
 * @module-tag thorough
 */
import { randomBytes } from "node:crypto";
import { channel } from "node:diagnostics_channel";
import { EventEmitter } from "node:events";
import { getDefaultHighWaterMark, setDefaultHighWaterMark } from "node:stream";
import * as web from "node:stream/web";
import { setTimeout as sleep } from "node:timers/promises";
import util, { promisify } from "node:util";
import { always, type Context, createClient, defineCluster, eventually, explore, simulate } from "@workbook/checker";
import { expect, test } from "vitest";

const unlisted: Record<string, () => unknown> = {
  "a field of a timer": () => Object(setTimeout(() => {}))._idleTimeout,
  "a class of the console": () => new console.Console(process.stdout),
  "a method of a nested object": () => process.stdin.resume(),
  "a time in a nested object": () => performance.nodeTiming.duration,
  "a class that uses the thread pool": () => new web.CompressionStream("gzip"),
};
const using = defineCluster("using", (name: string) => ({
  nodes: {
    app: (ctx) => ({ onStart: async () => ctx.emit(await sleep(1).then(unlisted[name]).then(String, String)) }),
  },
}));

test.for(Object.keys(unlisted))("%s that isn't listed gives no verdict", (name) =>
  expect(simulate(using(name), { properties: [always("anything", () => true)] })).rejects.toMatchObject({
    code: "ERR_UNSUPPORTED",
    location: expect.stringMatching(/strictness.test.ts:\d+$/),
  }),
);

const waits: Record<string, () => Promise<unknown>> = {
  "an import": () => import("./headline.ts"),
  "random bytes": () => promisify(randomBytes)(8),
  "an import of a built-in module": () => import("node:zlib"),
};
const user = (ctx: Context) => ({ onStart: () => createClient(ctx, "api").open() });
const lazy = defineCluster("lazy", (name: string) => ({
  nodes: {
    first: user,
    second: user,
    api: (ctx) => {
      let isOpen = false;
      return {
        async onOpen() {
          if (isOpen) return;
          await waits[name]!();
          isOpen = true;
          ctx.emit("opened");
        },
      };
    },
  },
}));
const opensOnce = { properties: [always("opened once", ({ emitted }) => emitted.length <= 1)] };

test.for(["an import", "random bytes"])("another handler can run during %s", async (name) => {
  const violated = { code: "ERR_PROPERTY_VIOLATED" };
  await expect(explore(lazy(name), opensOnce)).rejects.toMatchObject(violated);
  await expect(simulate(lazy(name), { ...opensOnce, latencyMs: [1, 2] })).rejects.toMatchObject(violated);
});

test("no handler runs during an import that reads no file", () =>
  explore(lazy("an import of a built-in module"), opensOnce));

const tag = { value: true, enumerable: true, writable: true, configurable: true };

/** Each changes a built-in module, and returns whether the change is there. */
const settings: Record<string, (changes: boolean) => boolean> = {
  "a limit of all emitters"(changes) {
    if (changes) EventEmitter.defaultMaxListeners = 77;
    return new EventEmitter().getMaxListeners() === 77;
  },
  "a field of a prototype"(changes) {
    if (changes) Reflect.defineProperty(EventEmitter.prototype, "tag", tag);
    return "tag" in new EventEmitter();
  },
  "a field of a module"(changes) {
    if (changes) Reflect.defineProperty(util, "tag", tag);
    return "tag" in util;
  },
  "a default of streams"(changes) {
    if (changes) setDefaultHighWaterMark(true, 77);
    return getDefaultHighWaterMark(true) === 77;
  },
  "a default of inspect"(changes) {
    if (changes) Object(util.inspect.defaultOptions).depth = 77;
    return util.inspect.defaultOptions.depth === 77;
  },
  "a subscriber"(changes) {
    if (changes) channel("orders").subscribe(() => {});
    return channel("orders").hasSubscribers;
  },
  "a replaced clock"(changes) {
    if (changes) Date.now = () => 77;
    return Date.now() === 77;
  },
};
const listChanged = (changes: boolean) => Object.keys(settings).filter((name) => settings[name]!(changes));
const neighbors = defineCluster("neighbors", () => {
  const createNode = (changes: boolean) => (ctx: Context) => ({
    async onStart() {
      listChanged(changes);
      await sleep(1);
      ctx.emit(listChanged(false));
    },
  });
  return { nodes: { changer: createNode(true), other: createNode(false) } };
});

test("a node keeps what it changes in a built-in module, and neither another node nor the test sees it", async () => {
  const isSeparate = eventually<string[]>("separate", ({ emittedBy }) => {
    const [own, foreign] = ["changer", "other"].map((node) => emittedBy(node)[0]);
    return own?.length === Object.keys(settings).length && foreign?.length === 0;
  });
  await simulate(neighbors(), { properties: [isSeparate], runs: 2 });
  expect(listChanged(false)).toEqual([]);
  expect(new Date().constructor).toBe(Date);
});

const marking = defineCluster("marking", () => ({
  nodes: { app: (ctx) => ({ onStart: () => ctx.emit(performance.mark("start").name) }) },
}));

test("a cluster whose only use of the platform is performance.mark runs on the platform", () =>
  explore(marking(), { properties: [eventually("marked", ({ emitted }) => emitted[0] === "start")] }));
