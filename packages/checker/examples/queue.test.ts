/**
 * An at-least-once queue, in the style of SQS, to copy into your own tests. Here a worker polls it, and acknowledges a
 * job too soon.
 */
import { type Context, createClient, defineCluster, eventually, explore, sometimes } from "@workbook/checker";
import { expect, test } from "vitest";

type Job = { id: string; body: string };

/** Jobs survive a crash. A job that was received is hidden for a while, and comes back unless it's acknowledged. */
function queue(ctx: Context<never, Job>) {
  const hidden = new Set<string>();
  return {
    onEnqueue(_from: string, job: Job) {
      if (!ctx.log.records.some(({ id }) => id === job.id)) ctx.log.force(job);
    },
    onReceive() {
      const job = ctx.log.records.find(({ id }) => !hidden.has(id));
      if (!job) return undefined;
      hidden.add(job.id);
      ctx.setTimer(job.id, 30_000);
      return job;
    },
    onAck(_from: string, id: string) {
      ctx.log.compact(ctx.log.records.filter((job) => job.id !== id));
      ctx.cancelTimer(id);
      hidden.delete(id);
    },
    onTimer: (id: string) => hidden.delete(id),
  };
}

const mailer = defineCluster("mailer", ({ acksFirst }: { acksFirst: boolean }) => ({
  nodes: {
    shop: (ctx) => ({
      async onStart() {
        await createClient<typeof queue>(ctx, "queue").enqueue({ id: "1", body: "receipt" });
      },
    }),
    queue,
    worker: (ctx) => ({
      async onStart() {
        const jobs = createClient<typeof queue>(ctx, "queue");
        while (true) {
          const job = await jobs.receive();
          if (job && acksFirst) await jobs.ack(job.id);
          if (job) ctx.emit(job.body);
          if (job && !acksFirst) await jobs.ack(job.id);
          await ctx.sleep(1000);
        }
      },
    }),
  },
}));

const isSent = eventually("the receipt is sent", ({ emitted }) => emitted.length > 0);
const faults = { crashes: { worker: 1 } };

test("a worker that acknowledges first loses the job if it crashes", async () => {
  const check = explore(mailer({ acksFirst: true }), { faults, properties: [isSent] });
  await expect(check).rejects.toMatchObject({ property: "the receipt is sent" });
});

test("a worker that acknowledges last loses nothing, but may do a job twice", async () => {
  const isSentTwice = sometimes("the receipt is sent twice", ({ emitted }) => emitted.length === 2);
  await explore(mailer({ acksFirst: false }), { faults, properties: [isSent, isSentTwice] });
});
