/**
 * A client has no builders, so a chain of calls gets no verdict.
 *
 * @module-tag thorough
 */
import { always, type Context, createClient, defineCluster, explore, simulate } from "@workbook/checker";
import { describe, expect, test } from "vitest";

const uses = {
  "in one expression": (ctx: Context) => createClient(ctx, "db").multi().incr("a").exec(),
  "through a variable"(ctx: Context) {
    const batch = createClient(ctx, "db").multi();
    return batch.incr("a");
  },
  "with the name of a built-in method": (ctx: Context) => createClient(ctx, "db").find({}).sort({ at: 1 }),
  "inside a try"(ctx: Context) {
    try {
      return createClient(ctx, "db").pipeline().set("a", 1);
    } catch {}
  },
  probe(ctx: Context) {
    const request = createClient(ctx, "db").get("a");
    if (typeof request.cancel === "function") request.cancel();
    request.abort?.();
    return request.catch(() => {});
  },
};
type Use = keyof typeof uses;

const store = defineCluster("store", ({ use, hasTimer }: { use: Use; hasTimer: boolean }) => ({
  nodes: {
    app: (ctx) => ({
      async onStart() {
        if (hasTimer) await new Promise((resolve) => setTimeout(resolve, 5));
        await uses[use](ctx);
        ctx.emit("done");
      },
    }),
    db: () => ({ onMessage: () => 1 }),
  },
}));

const properties = [always("anything", () => true)];

describe.for([
  ["a search of a model", explore, false],
  ["a search of service code", explore, true],
  ["a simulation of service code", simulate, true],
] as const)("%s", ([, check, hasTimer]) => {
  test.for(Object.keys(uses).filter((use) => use !== "probe") as Use[])("refuses a chain %s", async (use) => {
    const refusal = { code: "ERR_UNSUPPORTED", location: expect.stringMatching(/chained-calls.test.ts:\d+/) };
    await expect(check(store({ use, hasTimer }), { properties })).rejects.toMatchObject(refusal);
  });

  test("lets code probe a call's promise for methods", async () => {
    await expect(check(store({ use: "probe", hasTimer }), { properties })).resolves.toMatchObject({ warnings: [] });
  });
});
