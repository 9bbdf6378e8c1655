/** A cluster with a bug: the coordinator commits at the first vote, and p2 votes No. It also runs in browsers. */
import { always, type Context, decisions, defineCluster } from "@workbook/harness";

class Coordinator {
  readonly ctx: Context;

  constructor(ctx: Context) {
    this.ctx = ctx;
  }

  onStart() {
    for (const to of ["p1", "p2"]) this.ctx.send(to, { type: "prepare" });
  }

  onVote() {
    this.ctx.decide("commit");
  }
}

class Participant {
  readonly ctx: Context;
  readonly vote: "yes" | "no";

  constructor(ctx: Context, vote: "yes" | "no") {
    this.ctx = ctx;
    this.vote = vote;
  }

  onPrepare(from: string) {
    if (this.vote === "no") this.ctx.decide("abort");
    this.ctx.send(from, { type: "vote" });
  }
}

export const hasty = defineCluster("hasty", () => ({
  nodes: {
    coordinator: (ctx) => new Coordinator(ctx),
    p1: (ctx) => new Participant(ctx, "yes"),
    p2: (ctx) => new Participant(ctx, "no"),
  },
  inFlightCap: 10,
}))({});

export const agreement = always(
  "agreement",
  (view) => new Set(decisions(view).map(({ decision }) => decision)).size > 1 && "they disagree",
);
