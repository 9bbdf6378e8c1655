/**
 * A node owns what it receives or reads back, as it would after parsing it. If the checker froze that data instead, a
 * `catch` could swallow the error, and skip the code that has the bug.
 *
 * @module-tag thorough
 */
import { always, type Context, defineCluster, explore, simulate } from "@workbook/checker";
import { describe, expect, test } from "vitest";

type Cart = { items: number[] };

/** Changes a cart in place, and hides any error as a web framework would. */
async function addItem(ctx: Context, cart: Cart): Promise<void> {
  await Promise.allSettled([(async () => ctx.emit(cart.items.push(2)))()]);
}

const changing = defineCluster("changing", ({ source, cart }: { source: string; cart: Cart }) => ({
  nodes: {
    client: (ctx) => ({
      async onStart() {
        if (source === "a message") ctx.send("server", { type: "add", items: [1] });
        if (source === "a request") await ctx.call("server", { type: "add", items: [1] });
        if (source === "a parameter") await addItem(ctx, cart);
        if (source === "a reply") {
          const result = await ctx.call("server", { type: "find" });
          if (result.ok) await addItem(ctx, result.reply as Cart);
        }
        if (source === "a log record") {
          ctx.log.force({ items: [1] });
          await addItem(ctx, ctx.log.records[0]);
        }
        if (source === "the list of records") {
          ctx.log.force(1);
          await addItem(ctx, { items: ctx.log.records as number[] });
        }
      },
    }),
    server: (ctx) => ({
      onFind: () => ({ items: [1] }),
      onAdd: (_from, message) => addItem(ctx, message).then(() => "ok"),
    }),
  },
}));

const counting = defineCluster("counting", () => ({
  nodes: {
    client: (ctx) => ({ onStart: () => ctx.send("server", { type: "count", counter: { value: 0 } }) }),
    server: (ctx) => ({
      onStart: () => ctx.log.force({ value: 0 }),
      onCount(_from, { counter }) {
        ctx.emit(counter.value++);
        ctx.emit(ctx.log.records[0].value++);
        ctx.emit(ctx.log.records[0].value++);
      },
    }),
  },
}));

const pruning = defineCluster("pruning", () => ({
  nodes: {
    node: (ctx) => ({
      onStart() {
        ctx.log.force({ id: 1 });
        const [done] = ctx.log.records;
        ctx.log.force({ id: 2 });
        ctx.log.compact(ctx.log.records.filter((record) => record !== done));
        ctx.emit(ctx.log.records.map(({ id }) => id).join());
      },
    }),
  },
}));

const properties = [always("one item", ({ emitted }) => !emitted.includes(2))];
const changingIn = (source: string) => changing({ source, cart: { items: [1] } });

describe.for(Object.entries({ explore, simulate }))("%s", ([, check]) => {
  test.for(["a message", "a request", "a reply", "a log record", "the list of records"])(
    "runs the code that changes %s in place",
    (source) => expect(check(changingIn(source), { properties })).rejects.toThrow('"one item" is violated'),
  );

  test("has no verdict if a node changes a parameter, which all nodes share", () =>
    expect(check(changingIn("a parameter"), { properties })).rejects.toThrow(
      /client changed cart.items, which is outside the node/,
    ));

  test("doesn't let a change reach a duplicate of the message, or the log", async () => {
    const faults = check === explore ? { duplicates: 1, crashes: 1 } : { duplicates: 0.5, crashes: 0.2 };
    await check(counting(), { faults, properties: [always("zero", ({ emitted }) => emitted.every((n) => n === 0))] });
  });

  test("returns the same object when a handler reads a record twice", async () => {
    await check(pruning(), { properties: [always("pruned", ({ emitted }) => emitted.every((ids) => ids === "2"))] });
  });
});
