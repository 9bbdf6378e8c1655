/**
 * A violation's message shows what each event changed, however a node keeps its state.
 *
 * @module-tag thorough
 */
import { always, type Context, defineCluster, explore, simulate } from "@workbook/checker";
import { expect, test } from "vitest";

class Ledger {
  readonly #balances = new Map([["ann", 100]]);
  readonly ctx: Context;

  constructor(ctx: Context) {
    this.ctx = ctx;
  }

  onDebit(): void {
    this.#balances.set("ann", 70);
    this.ctx.emit("bug");
  }
}

const shop = defineCluster("shop", () => ({
  nodes: {
    client: (ctx) => ({ onStart: () => ctx.send("gateway", { type: "pay" }) }),
    gateway: (ctx) => {
      let attempts = 0;
      const pending = new Set<string>();
      const track = (id: string) => pending.add(id);
      return {
        onPay() {
          attempts++;
          track("order-1");
          ctx.send("ledger", { type: "debit", attempts });
        },
      };
    },
    ledger: (ctx) => new Ledger(ctx),
  },
}));

test.each([explore, simulate])("closure variables and private fields are listed by name (%#)", async (check) => {
  const properties = [always("no bug", ({ emitted }) => !emitted.includes("bug"))];
  const message = await check(shop(), { properties }).catch(String);
  expect(message).toContain("· attempts: 0 → 1");
  expect(message).toContain("pending: +order-1");
  expect(message).toContain("· #balances.ann: 100 → 70");
});
