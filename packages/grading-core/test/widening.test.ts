/**
 * Searches stop telling apart values that only grow, and still find the bugs of such code.
 *
 * @module-tag thorough
 */
import { always, type Context, decisions, defineCluster, eventually, type NodeId, none } from "@workbook/harness";
import { expect, it } from "vitest";
import type { RequirementBody } from "../src/requirements/test-case.ts";
import { createGrader, expectResult } from "./support.ts";

type Message = { readonly type: "ping" } | { readonly type: "pong" };
type Params = { readonly servers: number; readonly bug?: "counts pongs" | "forgets a server" | "gives up" };

/** Pings its servers until all have replied. It has a journal, metrics, and a backoff with jitter. */
class Client {
  readonly metrics = { timeouts: 0, pongs: 0 };
  readonly journal: { readonly at: number; readonly event: string }[] = [];
  attempt = 0;
  readonly ctx: Context<Message>;
  readonly params: Params;
  readonly silent: Set<NodeId>;

  constructor(ctx: Context<Message>, params: Params) {
    this.ctx = ctx;
    this.params = params;
    this.silent = new Set(listServers(params));
  }

  onStart() {
    for (const id of this.silent) this.ctx.send(id, { type: "ping" });
    this.ctx.setTimer("retry", 100 * 2 ** this.attempt * (1 + this.ctx.random()));
  }

  onTimer() {
    this.metrics.timeouts++;
    this.journal.push({ at: this.ctx.now(), event: "timeout" });
    if (++this.attempt <= 40 || this.params.bug !== "gives up") this.onStart();
  }

  onPong(from: NodeId) {
    const { bug, servers } = this.params;
    this.metrics.pongs++;
    this.journal.push({ at: this.ctx.now(), event: from });
    const isNew = this.silent.delete(from);
    if (bug === "forgets a server" && !isNew && this.silent.size === 2) this.ctx.cancelTimer("retry");
    if (this.silent.size > 0 && (bug !== "counts pongs" || this.metrics.pongs < servers)) return;
    this.ctx.cancelTimer("retry");
    this.ctx.decide(this.silent.size === 0 ? "commit" : "abort");
  }
}

function listServers({ servers }: Params): NodeId[] {
  return Array.from({ length: servers }, (_, index) => `s${index + 1}`);
}

const createServer = (ctx: Context<Message>) => ({ onPing: (from: NodeId) => ctx.send(from, { type: "pong" }) });

const polling = defineCluster("polling", (params: Params) => ({
  nodes: {
    client: (ctx: Context<Message>) => new Client(ctx, params),
    ...Object.fromEntries(listServers(params).map((id) => [id, createServer])),
  },
  inFlightCap: 20,
}));

const grade = createGrader(polling);
const properties = {
  always: [always("no abort", (view) => decisions(view)[0]?.decision === "abort" && "aborted")],
  eventually: [eventually("a decision", (view) => decisions(view).length > 0)],
};

/** The first search shows what grows. Only the second has enough servers and faults for the bugs. */
function pollTwice(bug?: Params["bug"]): RequirementBody {
  const searches = [
    { cluster: polling({ servers: 1 }), faults: { ...none, drops: Infinity } },
    bug === "gives up"
      ? { cluster: polling({ servers: 2, bug }), faults: { ...none, drops: Infinity } }
      : { cluster: polling({ servers: 3, ...(bug && { bug }) }), faults: { ...none, drops: 2, duplicates: 1 } },
  ];
  return async ({ explore }) => {
    for (const { cluster, faults } of searches)
      expectResult(await explore(cluster, { network: "multiset", faults, ...properties })).toHold();
  };
}

it("code with a journal, metrics and a backoff needs a few hundred executions, and passes as tested", async () => {
  const { status, complete, executions } = await grade(pollTwice());
  expect({ status, complete }).toEqual({ status: "passed", complete: false });
  expect(executions).toBeLessThan(300);
});

it("the note on a widened search names the retry counter, and not the metric or the journal", async () => {
  const { notes } = await grade(pollTwice());
  expect(notes).toEqual([
    `tested, not proved: passed with full points, and you don't need to change anything; the search didn't finish, and the field attempt of client kept changing: 18, then 19, then 20 (client.ts:7, in onTimer("retry")).`,
  ]);
});

it.each([
  ["counts pongs", "aborted"],
  ["forgets a server", "a decision"],
  ["gives up", "a decision"],
] as const)("a client with growing state fails if it %s, and the run has its real delays", async (bug, text) => {
  const { status, message, run } = await grade(pollTwice(bug), { capacities: bug === "gives up" ? [40] : [] });
  expect({ status, message }).toEqual({ status: "failed", message: expect.stringContaining(text) });
  expect(JSON.stringify(run)).not.toContain('"ms":1}');
});

it("a small search isn't widened, so it proves code with growing state", async () => {
  const record = await grade(async ({ explore }) => {
    const faults = { ...none, drops: 1 };
    expectResult(await explore(polling({ servers: 2 }), { network: "multiset", faults, ...properties })).toHold();
  });
  expect(record).toMatchObject({ status: "passed", complete: true, notes: [] });
});
