/**
 * A message can outlast its receiver's crash.
 *
 * @module-tag thorough
 */
import { always, defineCluster, eventually, explore, simulate, sometimes } from "@workbook/checker";
import { describe, expect, test } from "vitest";

const shop = defineCluster("shop", ({ orders, isDurable }: { orders: string; isDurable: boolean }) => ({
  nodes: {
    server: (ctx) => {
      const seen = new Set<unknown>();
      return {
        onStart() {
          for (const order of ctx.log.records) seen.add(order);
        },
        onOrder(_from, { order }) {
          if (seen.has(order)) return;
          seen.add(order);
          if (isDurable) ctx.log.force(order);
          ctx.emit(order);
        },
      };
    },
    client: (ctx) => ({
      onStart() {
        for (const order of orders) ctx.send("server", { type: "order", order });
        ctx.setTimer("deadline", 1000);
      },
      onTimer: () => ctx.emit("!"),
    }),
  },
}));

const forgetful = shop({ orders: "a", isDurable: false });
const once = always("ships once", ({ emitted }) => new Set(emitted).size === emitted.length);
const reads = (text: string) => sometimes(text, ({ emitted }) => emitted.join("") === text);
const crashes = { server: 1 };

describe.for([
  { check: explore, options: { faults: { crashes, duplicates: 1 } } },
  { check: simulate, options: { faults: { crashes: { server: 0.6 }, duplicates: 0.9 }, outageMs: [1, 20] as const } },
])("under $check.name", ({ check, options }) => {
  test("a server that remembers duplicates only in memory fails, and one with a log passes", async () => {
    await expect(check(forgetful, { ...options, properties: [once] })).rejects.toMatchObject({ property: once.name });
    await check(shop({ orders: "a", isDurable: true }), { ...options, properties: [once] });
  });

  test("a message that arrives during the outage is lost", async () => {
    const ships = eventually("ships", ({ emitted }) => emitted.includes("a"));
    await expect(check(forgetful, { ...options, properties: [ships] })).rejects.toMatchObject({ property: "ships" });
  });

  test("a FIFO link keeps its order across a restart, and late messages arrive before a timeout", async () => {
    const inOrder = always("in order", ({ emitted }) => /^a*b*c*!?$/.test(emitted.join("")));
    const properties = [inOrder, reads("bc!")];
    await check(shop({ orders: "abc", isDurable: false }), { ...options, network: "fifo", properties });
  });
});

test("with deliverAfterRestart: false, a crash loses every message in flight to the node", async () => {
  await explore(forgetful, { faults: { crashes, duplicates: 1 }, deliverAfterRestart: false, properties: [once] });
});

test("the report shows a late message arriving, and its token replays", async () => {
  const options = { faults: { crashes, duplicates: 1 }, properties: [once] };
  const report = await explore(forgetful, options).then(String, String);
  const [replay] = /run1\.[\w-]+/.exec(report)!;
  await expect(explore(forgetful, { ...options, replay })).rejects.toThrowErrorMatchingInlineSnapshot(`
    [ViolationError: "ships once" is violated: server emitted "a", server emitted "a"

        server       client
      0 │            ├  The client starts and sends “order a” to the server. The server starts.
      1 │┄ order a ┄┄┤  The network duplicates “order a” from the client to the server.
      2 │◄ order a ──┤  The server receives “order a” from the client and reports “a”.  · seen: +a
      3 ╳            │  The server crashes.
      4 ├            │  The server restarts.  · seen: −a
     ✗5 │◄ order a ──┤  The server receives “order a” from the client again and reports “a”.  · seen: +a
        server       client

    ✗ "ships once" is violated: server emitted "a", server emitted "a"

    This is the run that the option replay names.]
  `);
});
