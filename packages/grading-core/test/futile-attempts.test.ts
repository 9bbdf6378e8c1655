/**
 * An attempt that can't find anything new isn't made.
 *
 * @module-tag thorough
 */
import { type Context, defineCluster, none } from "@workbook/harness";
import { expect, it } from "vitest";
import { currentLog } from "../src/searches/search-log.ts";
import type { SearchOptions } from "../src/searches/search-options.ts";
import { createGrader, expectResult } from "./support.ts";

type Params = { readonly logsOn: "message" | "timer" | "nothing" };

class Server {
  beats = 0;
  readonly ctx: Context;
  readonly logsOn: Params["logsOn"];

  constructor(ctx: Context, { logsOn }: Params) {
    this.ctx = ctx;
    this.logsOn = logsOn;
  }

  onStart() {
    this.ctx.setTimer("beat", 10);
  }

  onTimer() {
    if (this.logsOn === "timer") this.ctx.log.force("beat");
    if (this.logsOn === "nothing") this.beats = this.ctx.now();
    this.onStart();
  }

  onHello() {
    if (this.logsOn === "message") this.ctx.log.force("hello");
  }
}

const service = defineCluster("logging", (params: Params) => ({
  nodes: {
    client: (ctx: Context) => ({ onStart: () => ctx.send("server", { type: "hello" }) }),
    server: (ctx) => new Server(ctx, params),
  },
  inFlightCap: 4,
}));

/** The work that each of several equal searches has taken from a side budget. */
async function measure(kind: "fewTimeouts" | "countdowns", params: Params, options: SearchOptions): Promise<number[]> {
  const work: number[] = [];
  const { status } = await createGrader(service)(async ({ explore }) => {
    const budget = currentLog()!.budget.for(kind);
    for (let search = 0; search < 2; search++) {
      const before = budget.searched;
      expectResult(await explore(service(params), options)).toHold();
      work.push(budget.searched - before);
    }
  });

  expect(status).toBe("passed");
  return work;
}

it("the search with few timeouts runs only if the first search had timeouts to limit", async () => {
  const options = { network: "forgetless", faults: { ...none, timeouts: Infinity } } as const;
  expect(await measure("fewTimeouts", { logsOn: "message" }, options)).toEqual([0, 0]);
  expect((await measure("fewTimeouts", { logsOn: "timer" }, options))[0]).toBeGreaterThan(0);
});

it("only a requirement's first search follows a heartbeat for as long as a countdown can be", async () => {
  const options = { network: "multiset", faults: { ...none, timeouts: 1 } } as const;
  const [first = 0, second = 0] = await measure("countdowns", { logsOn: "nothing" }, options);
  expect(second).toBeGreaterThan(0);
  expect(second).toBeLessThan(first / 10);
});
