/**
 * Vitest doesn't check types, so the checker has to report a misused context or a misspelled handler at run time.
 *
 * @module-tag thorough
 */
import { always, defineCluster, eventually, explore, type Property, simulate } from "@workbook/checker";
import { describe, expect, test } from "vitest";
import * as z from "zod";
import { headlineOf } from "./headline.ts";

const properties = [always("anything", () => true)];

/** The client calls this method of its context, and swallows any error, which must not hide the misuse. */
const calling = defineCluster("calling", ([method, ...args]: [string, ...unknown[]]) => ({
  nodes: {
    client: (ctx) => ({
      async onStart() {
        ctx.emit("started");
        try {
          await Reflect.get(ctx, method)(...args);
        } catch {}
        ctx.emit("finished");
      },
    }),
    server: () => ({ onPing: () => "pong", onGet() {}, onCacheMiss() {} }),
  },
}));
const ping = ["server", { type: "ping" }];

/** The node has an empty method of this name. `type` only makes a message type appear in the parameters. */
const named = defineCluster("named", ({ name }: { name: string; type?: string }) => ({
  nodes: { node: (ctx) => ({ onStart: () => ctx.emit(ctx.restarted), [name]() {} }) },
}));

const validating = defineCluster("validating", () => ({
  nodes: { node: (ctx) => ({ onStart: () => ctx.emit(z.number().parse(1)) }) },
}));

describe.for(Object.entries({ explore, simulate }))("%s", ([, check]) => {
  test.for<[string, [string, ...unknown[]]]>([
    ["a misspelled option", ["call", ...ping, { timeout: 100 }]],
    ["a number as options", ["call", ...ping, 100]],
    ["an option's wrong value", ["call", ...ping, { retry: true }]],
    ["options for a send", ["send", ...ping, { timeoutMs: 100 }]],
    ["two values to emit", ["emit", "charged", 5]],
    ["a missing reply", ["call", "server", { type: "get" }]],
    ["a type with a hyphen", ["send", "server", { type: "cache-miss" }]],
  ])("rejects %s", async ([, call]) => {
    expect(await headlineOf(check(calling(call), { properties }))).toMatchSnapshot();
  });

  test("accepts both options of a call", async () => {
    await check(calling(["call", ...ping, { timeoutMs: 100, retry: "until-reply" }]), { properties });
  });

  test.for(["onstart", "onStrat", "onRestart", "on_start", "init", "restart"])(
    "rejects a method %s that nothing calls",
    (name) =>
      expect(check(named({ name }), { properties })).rejects.toThrow(`nothing ever calls the node's method ${name}`),
  );

  test("accepts onRestart if a restart message exists, and accepts any other unused handler", async () => {
    await check(named({ name: "onRestart", type: "restart" }), { properties });
    await check(named({ name: "onDelete" }), { properties });
  });

  test("fails a call that waits forever only if a goal says so", async () => {
    const cluster = calling(["call", ...ping]);
    const faults = { drops: check === explore ? 1 : 0.5 };
    await check(cluster, { faults, properties });
    const goal = eventually("finishes", ({ emitted }) => emitted.includes("finished"));
    await expect(check(cluster, { faults, properties: [goal] })).rejects.toThrow('"finishes" never happens');
  });
});

test("a package with state of its own runs in a node", async () => {
  expect(await explore(validating(), { properties })).toMatchObject({ states: 2, transitions: 1 });
});

// A helper that defines tests, called at the top level, isn't part of any cluster of this file.
function testProperty(property: Property): void {
  test(property.name, () => explore(named({ name: "onPing" }), { properties: [property] }));
}
testProperty(always("a test may be defined by a helper", () => true));
