/**
 * One term of a leader election: each node votes once, and a candidate with a majority leads. A node that forgets its
 * vote in a crash votes again, so two candidates can win. The fix is to force the vote to the log before sending it.
 */
import { always, type Context, defineCluster, explore, type Node, simulate, sometimes } from "@workbook/checker";
import { expect, test } from "vitest";

type Ballot = { type: "request" } | { type: "vote" };

function member(ctx: Context<Ballot>, members: string[], durable: boolean): Node<Ballot> {
  let votedFor = ctx.log.records[0];
  const voters = new Set<string>();
  const vote = (candidate: string) => {
    if (votedFor === undefined && durable) ctx.log.force(candidate);
    votedFor ??= candidate;
    return votedFor === candidate;
  };
  return {
    onStart: () => ctx.restarted || ctx.setTimer("election", 20 + ctx.random() * 50),
    onTimer() {
      if (!vote(ctx.id)) return;
      voters.add(ctx.id);
      for (const other of members) if (other !== ctx.id) ctx.send(other, { type: "request" });
    },
    onRequest(from) {
      if (vote(from)) ctx.send(from, { type: "vote" });
    },
    onVote(from) {
      if (voters.add(from).size > members.length / 2) ctx.emit(ctx.id);
    },
  };
}

const election = defineCluster("election", ({ size, durable }: { size: number; durable: boolean }) => {
  const members = Array.from({ length: size }, (_, i) => `n${i + 1}`);
  return { nodes: Object.fromEntries(members.map((id) => [id, (ctx: Context) => member(ctx, members, durable)])) };
});

const faults = { crashes: 1, timeouts: 1 };
const properties = [
  always("at most one leader", ({ emitted }) => new Set(emitted).size <= 1),
  sometimes("a leader is elected", ({ emitted }) => emitted.length > 0),
];

test("a node that forgets its vote elects two leaders", async () => {
  await expect(explore(election({ size: 3, durable: false }), { faults, properties })).rejects.toThrow("one leader");
});

test("a durable vote elects at most one", async () => {
  await explore(election({ size: 3, durable: true }), { faults, properties });
});

test("it also does in random runs of a cluster that is too large to explore", async () => {
  await simulate(election({ size: 9, durable: true }), { faults: { crashes: 0.05, drops: 0.1 }, properties });
});
