/** A client. It runs its jobs in order, over cached routes, and coordinates its own transfers by two-phase commit. */
import type { Context, NodeId } from "@workbook/harness";
import { type Envelope, retryMs, retryTimer } from "./channel.ts";
import { firstRouteOf } from "./directory.ts";
import type { AnyMessage, Range, Reply, Request, Result, Route, RouteReply } from "./messages.ts";

/** One transaction. */
export type Job = {
  readonly kind: "read" | "add" | "delete" | "transfer";
  readonly key: string;
  readonly amount?: number;
  /** Where a transfer's money comes from: a key in another range, which may be overdrawn. */
  readonly payer?: string;
  /** The transfer aborts after it has prepared. */
  readonly aborts?: boolean;
  /** The job begins with a lookup, or with the routes of epoch 0, as it would on a server that has long been idle. */
  readonly route?: "fresh" | "old";
  /**
   * The number of an earlier job, whose requests this one sends again. It has to get the same result, and change
   * nothing.
   */
  readonly repeats?: number;
  /** A pause before the job. */
  readonly delayMs?: number;
};

/** A client's reports to the checker. */
export type Report =
  | { readonly type: "begins"; readonly job: Job }
  | { readonly type: "ends"; readonly key: string; readonly result: Result; readonly shard: NodeId };

/** A request without its epoch, which the client fills in from the current route each time it sends it. */
type Unrouted = Omit<Request, "epoch"> & { readonly askId: string };

const resultTypes = ["balance", "declined", "prepared", "ok"];

/** The range that a key belongs to. */
export function rangeOf(key: string): Range {
  return key.charAt(0);
}

/** The keys that a job uses. Transfers lock them in this order, so they can't deadlock. */
export function listKeys({ key, payer }: Job): string[] {
  return payer ? [key, payer].sort() : [key];
}

/** The requests of a client's job, in the order in which it sends them. */
export function listRequests(client: NodeId, job: Job, index: number): Unrouted[] {
  const { amount = 0 } = job;
  const id = `${client}-${job.repeats ?? index + 1}`;
  const decision = job.aborts ? "abort" : "commit";
  const kinds: Request["kind"][] = job.kind === "transfer" ? ["prepare", decision] : [job.kind];

  return kinds.flatMap((kind) =>
    listKeys(job).map((key): Unrouted => {
      const askId = `${client} ${index + 1} ${kind} ${key}`;
      return {
        type: "request",
        kind,
        id,
        range: rangeOf(key),
        key,
        amount: key === job.payer ? -amount : amount,
        askId,
      };
    }),
  );
}

/** Never crashes, and never gives up. After a rejection or a timeout, it looks up the route again. */
export class Client {
  readonly ctx: Context<AnyMessage>;
  readonly jobs: readonly Job[];
  /** The route cache. A range without an entry uses its route of epoch 0. */
  routes: Record<Range, Route> = {};
  jobsDone = 0;
  /** What's left of the current job. */
  requests: Unrouted[] = [];
  /** Whether to send the request after the next lookup, even if its route hasn't changed. */
  isDue = false;

  constructor(ctx: Context, jobs: readonly Job[]) {
    this.ctx = ctx;
    this.jobs = jobs;
  }

  onStart(): void {
    this.scheduleJob();
  }

  onMessage(from: NodeId, { answersAsk, ...message }: Envelope): void {
    const [request] = this.requests;
    if (!request || answersAsk !== request.askId) return;

    const reply = message as Reply | RouteReply;
    if (reply.type === "busy") return;

    if (reply.type === "route") this.learnRoute(request, reply);
    else if (reply.type === "rejected") this.lookUp(request);
    else this.finishRequest(from, request, reply);
  }

  onTimer(): void {
    const [request] = this.requests;
    if (request) this.sendAfterLookup(request);
    else this.beginJob();
  }

  private scheduleJob(): void {
    const delayMs = this.jobs[this.jobsDone]?.delayMs;
    if (delayMs) this.ctx.setTimer("next job", delayMs);
    else this.beginJob();
  }

  private beginJob(): void {
    const job = this.jobs[this.jobsDone];
    if (!job || job.route === "old") this.routes = {};
    this.requests = job ? listRequests(this.ctx.id, job, this.jobsDone) : [];
    const [request] = this.requests;
    if (!job || !request) return;

    this.ctx.emit({ type: "begins", job } satisfies Report);
    if (job.route === "fresh") this.sendAfterLookup(request);
    else this.send(request);
  }

  private finishRequest(shard: NodeId, { key }: Unrouted, result: Result): void {
    if (!resultTypes.includes(result.type))
      throw new Error(
        `${shard}'s onRequest has no reply for the client; return what store.execute returns, or { type: "rejected" }`,
      );

    this.requests.shift();
    this.isDue = false;
    const [next] = this.requests;
    if (next) {
      this.send(next);
      return;
    }

    this.ctx.cancelTimer(retryTimer);
    this.ctx.emit({ type: "ends", key, result, shard } satisfies Report);
    this.jobsDone += 1;
    this.scheduleJob();
  }

  private learnRoute(request: Unrouted, { owner, epoch }: Route): void {
    const isNewer = epoch > this.routeOf(request).epoch;
    if (isNewer) this.routes[request.range] = { owner, epoch };
    if (isNewer || this.isDue) this.send(request);
  }

  private send(request: Unrouted): void {
    const { owner, epoch } = this.routeOf(request);
    this.isDue = false;
    this.ctx.send(owner, { ...request, epoch });
    this.ctx.setTimer(retryTimer, retryMs);
  }

  private sendAfterLookup(request: Unrouted): void {
    this.isDue = true;
    this.lookUp(request);
    this.ctx.setTimer(retryTimer, retryMs);
  }

  private lookUp({ range, askId }: Unrouted): void {
    this.ctx.send("directory", { type: "lookup", range, askId });
  }

  private routeOf({ range }: Unrouted): Route {
    return this.routes[range] ?? firstRouteOf(range);
  }
}
