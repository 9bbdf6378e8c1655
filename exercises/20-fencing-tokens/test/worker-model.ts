/**
 * What a worker owes its lease in a simulation: it uses only tokens that it was granted, and it renews for as long as
 * its job runs.
 */
import type { Always, Diagnosis, NodeId, Observed } from "@workbook/harness";
import { leaseMs, type Token } from "#given/messages.ts";
import { type Clock, formatMs, invariant, messageOf, reportOf, type Verdict } from "./monitors.ts";

/** Each request to the storage carries a token that the lease service has granted to its sender. */
export const onlyGrantedTokens = invariant<Verdict & { readonly owners: Readonly<Record<Token, NodeId>> }>(
  "only granted tokens",
  {
    watches: ["send"],
    initial: () => ({ owners: {} }),
    observe(state, event) {
      const message = messageOf(event);
      if (event.kind === "send" && message?.type === "granted")
        return { owners: { ...state.owners, [message.token]: event.to } };

      const isForStorage = message?.type === "read" || message?.type === "write";
      if (!isForStorage || state.owners[message.token] === event.node) return state;

      const sentence = `${event.node} sends a ${message.type} with token ${message.token}, which it was never granted`;
      return { ...state, violation: { code: "token-not-granted", sentence, nodes: [event.node] } };
    },
  },
);

/** Slack for a worker that waits for one renewal's reply before it sets the timer for the next. */
const roundTripMs = 200;

/** A worker's attempt at a job, from its latest `acquire` on. */
interface Attempt {
  readonly token?: Token;
  readonly job?: { readonly name: string; readonly endMs: number };
  /** When the worker last started its job, or sent a renewal. */
  readonly activeMs: number;
  /** When its last two renewals reached the service. Until then, when it asked for the lease. */
  readonly renewedMs: number;
  readonly renewedBeforeMs: number;
}

interface Attempts extends Verdict {
  readonly byWorker: Readonly<Record<NodeId, Attempt | undefined>>;
  /** The token of the latest renewal that the service has received. */
  readonly renewalToken?: Token;
}

/** Whether the worker has reason to think that its lease has run out, or nearly so. If so, it may stop renewing. */
function mayPresumeExpiry({ activeMs, renewedMs, renewedBeforeMs }: Attempt, punctualSinceMs: number): boolean {
  const hasTriedInVain = activeMs - renewedMs >= leaseMs / 2 - 1;
  const wasRenewedLate = renewedMs - renewedBeforeMs >= 0.75 * leaseMs;
  const wasHeldUp = punctualSinceMs > renewedBeforeMs;
  return hasTriedInVain || wasRenewedLate || wasHeldUp;
}

function findSilentWorker({ byWorker }: Attempts, clock: Clock): Diagnosis | undefined {
  for (const [worker, attempt] of Object.entries(byWorker)) {
    if (!attempt?.job) continue;

    const { job, token, activeMs, renewedMs } = attempt;
    const silentMs = Math.min(clock.nowMs, job.endMs) - Math.max(activeMs, renewedMs);
    if (silentMs <= leaseMs + roundTripMs || mayPresumeExpiry(attempt, clock.punctualSinceMs(worker))) continue;

    const sentence = `${worker} has worked on job ${job.name} for ${formatMs(silentMs)} without sending a renewal of token ${token}`;
    return { code: "stops-renewing", sentence, nodes: [worker] };
  }
  return undefined;
}

/** The attempt after an event at its worker. */
function followWorker(attempt: Attempt | undefined, event: Observed, nowMs: number, workMs: number) {
  const message = messageOf(event);
  if (message?.type === "acquire") {
    // With a service that extends the holder's lease on `acquire`, this may be a renewal. Either way, the count starts
    // over.
    return { activeMs: nowMs, renewedMs: nowMs, renewedBeforeMs: nowMs };
  }
  if (!attempt || event.kind === "crash") return undefined;

  const report = reportOf(event);
  if (report?.type === "work") return { ...attempt, activeMs: nowMs, job: { name: report.job, endMs: nowMs + workMs } };
  if (message?.type === "renew" && message.token === attempt.token) return { ...attempt, activeMs: nowMs };
  if (message?.type === "release" && message.token === attempt.token) return undefined;
  return attempt;
}

function withAttempt(state: Attempts, worker: NodeId, attempt: Attempt | undefined): Attempts {
  return attempt === state.byWorker[worker] ? state : { ...state, byWorker: { ...state.byWorker, [worker]: attempt } };
}

/** The attempts after an event at the lease service. Its crash may end any lease. */
function followService(state: Attempts, event: Observed, nowMs: number): Attempts {
  if (event.kind === "crash") return { byWorker: {} };
  if (event.kind !== "deliver" && event.kind !== "send") return state;

  const worker = event.kind === "send" ? event.to : event.from;
  const attempt = state.byWorker[worker];
  const message = messageOf(event);
  if (!attempt) return state;
  if (message?.type === "granted") return withAttempt(state, worker, { ...attempt, token: message.token });
  if (message?.type === "expired" && state.renewalToken === attempt.token) return withAttempt(state, worker, undefined);
  if (message?.type !== "renew") return state;

  const next = { ...state, renewalToken: message.token };
  if (message.token !== attempt.token) return next;
  return withAttempt(next, worker, { ...attempt, renewedMs: nowMs, renewedBeforeMs: attempt.renewedMs });
}

/**
 * A worker whose job is running doesn't fall silent for a whole lease, unless it has reason to think that the lease is
 * gone. A monitor can't see a reply arrive, so use this only where the service never pauses, and its replies are
 * neither lost nor duplicated.
 *
 * @param workMs how long each job takes
 */
export function keepsRenewing(workMs: number): Always {
  return invariant<Attempts>("a working holder renews", {
    watches: ["send", "deliver", "emit", "crash"],
    initial: () => ({ byWorker: {} }),
    observe(state, event, clock) {
      if (!clock) return state;

      const violation = findSilentWorker(state, clock);
      if (violation) return { ...state, violation };

      if (event.node === "leases") return followService(state, event, clock.nowMs);
      return withAttempt(state, event.node, followWorker(state.byWorker[event.node], event, clock.nowMs, workMs));
    },
  });
}

/** When the service last granted the lease or received a renewal, and the latest job. */
type Coverage = Verdict & { readonly renewedMs: number; readonly job?: Attempt["job"] };

/**
 * A lease doesn't run out during its job. Use this only for a single worker, where the only fault is one lost request.
 *
 * @param workMs how long each job takes
 */
export function survivesOneLoss(workMs: number): Always {
  return invariant<Coverage>("one lost renewal costs no lease", {
    watches: ["send", "deliver", "emit"],
    initial: () => ({ renewedMs: 0 }),
    observe(state, event, clock) {
      if (!clock) return state;

      const { job, renewedMs } = state;
      const gapMs = Math.min(clock.nowMs, job?.endMs ?? 0) - renewedMs;
      if (job && gapMs > leaseMs) {
        const gap = `no renewal reaches the lease service for ${formatMs(gapMs)} of job ${job.name}`;
        const sentence = `${gap}, although at most one was lost, and a lease lasts ${formatMs(leaseMs)}`;
        return { ...state, violation: { code: "renews-too-late", sentence, nodes: ["w1"] } };
      }

      const report = reportOf(event);
      if (report?.type === "work") return { renewedMs, job: { name: report.job, endMs: clock.nowMs + workMs } };

      const type = messageOf(event)?.type;
      const beginsTerm = event.node === "leases" && (type === "granted" || type === "renew");
      return beginsTerm ? { ...state, renewedMs: clock.nowMs } : state;
    },
  });
}

/**
 * A worker stops renewing a lease that it has released. A loop may send a last renewal before it notices, so it gets a
 * lease's time for that. Use this only without faults, where no renewal is retransmitted.
 */
export const stopsRenewing = invariant<Verdict & { readonly releasedMs: Readonly<Record<Token, number>> }>(
  "renewals end with the job",
  {
    watches: ["send"],
    initial: () => ({ releasedMs: {} }),
    observe(state, event, clock) {
      if (!clock) return state;

      const message = messageOf(event);
      if (message?.type === "release") return { releasedMs: { ...state.releasedMs, [message.token]: clock.nowMs } };
      if (message?.type !== "renew") return state;

      const sinceReleaseMs = clock.nowMs - (state.releasedMs[message.token] ?? Infinity);
      if (sinceReleaseMs <= leaseMs + roundTripMs) return state;

      const sentence = `${event.node} still renews token ${message.token}, ${formatMs(sinceReleaseMs)} after releasing it`;
      return { ...state, violation: { code: "renews-after-release", sentence, nodes: [event.node] } };
    },
  },
);
