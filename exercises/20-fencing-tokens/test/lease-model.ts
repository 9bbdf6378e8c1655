/**
 * Checks each reply of the lease service against a timed model of a lease. A term is the `leaseMs` that a lease lasts
 * from a grant or a renewal.
 *
 * The model can't know the service's exact state: the rules leave the service some choices, and a request gets a reply
 * only if its sender is still waiting in `ctx.call`. So the model keeps bounds: until when the lease must be held, and
 * until when it may be. A reply is wrong only if no correct service could have sent it.
 */
import type { Diagnosis, NodeId } from "@workbook/harness";
import { type Granted, leaseMs, type Reply, type Token, type ToLeases } from "#given/messages.ts";
import { type Clock, formatMs, invariant, messageOf, type Verdict } from "./monitors.ts";

/** Rule 2 lets a service notice an expiry this late, so that it can sweep periodically. */
const graceMs = 500;

/** A service may round its clock. */
const roundingMs = 1;

/** The latest lease that a reply has shown. */
interface Lease {
  readonly holder: NodeId;
  readonly token: Token;
  /** When it was last granted or renewed for certain. */
  readonly confirmedMs: number;
  /** Until when it must be held. */
  readonly heldUntilMs: number;
  /** The latest time at which its term may have begun. It's undefined once the lease has certainly ended. */
  readonly termFromMs: number | undefined;
  readonly isReleased?: boolean;
  /** Whether requests for an ended lease have arrived since the grant, which could explain a wrong reply. */
  readonly sawStaleRelease?: boolean;
  readonly sawStaleRenewal?: boolean;
}

interface Model {
  readonly lease?: Lease | undefined;
  /** The service may have granted a lease without a visible reply. This is the latest time at which it could have. */
  readonly unseenFromMs?: number | undefined;
  /**
   * A service may queue the clients that it turns away, and reserve the lease for the next one. These are the clients
   * that may be queued, each with the earliest time at which its reserved term could have begun.
   */
  readonly waiters: Readonly<Record<NodeId, number>>;
  /** Whether the service has restarted since the latest grant. */
  readonly hasRestarted?: boolean;
}

/** A request, and the model just before it arrived. */
interface Arrival {
  readonly from: NodeId;
  readonly request: ToLeases;
  readonly atMs: number;
  readonly before: Model;
}

function changeLease(model: Model, change: Partial<Lease>): Model {
  return { ...model, lease: model.lease && { ...model.lease, ...change } };
}

function mustBeHeld(lease: Lease, atMs: number): boolean {
  return atMs < lease.heldUntilMs - roundingMs;
}

/** Ends the terms that have run out. A service that was held up gets a full term to catch up. */
function expire(model: Model, clock: Clock): Model {
  const punctualSinceMs = clock.punctualSinceMs("leases");
  const ifRunning = (fromMs: number | undefined) => {
    const isOver = fromMs === undefined || clock.nowMs > Math.max(fromMs, punctualSinceMs) + leaseMs + graceMs;
    return isOver ? undefined : fromMs;
  };

  const termFromMs = ifRunning(model.lease?.termFromMs);
  return { ...changeLease(model, { termFromMs }), unseenFromMs: ifRunning(model.unseenFromMs) };
}

/** A service that starts may forget the latest lease, restore it, or wait it out. Rule 2 gives it two terms. */
function start(model: Model, atMs: number, hasRestarted: boolean): Model {
  const termFromMs = atMs + leaseMs;
  return { ...changeLease(model, { heldUntilMs: 0, termFromMs }), unseenFromMs: termFromMs, hasRestarted };
}

function renew(model: Model, atMs: number): Model {
  return changeLease(model, { confirmedMs: atMs, heldUntilMs: atMs + leaseMs, termFromMs: atMs });
}

/** The service may or may not have begun a new term of the lease. */
function allowExtension(model: Model, atMs: number): Model {
  const termFromMs = model.lease?.termFromMs;
  return termFromMs === undefined ? model : changeLease(model, { termFromMs: Math.max(termFromMs, atMs) });
}

/** An `acquire` without a reply may have joined a queue, taken a free lease, or extended or replaced its sender's. */
function applyUnansweredAcquire({ from, atMs, before }: Arrival): Model {
  const { lease, unseenFromMs = 0 } = before;
  const queued = { ...before, waiters: { [from]: atMs, ...before.waiters } };
  const isHolder = lease?.holder === from;
  if (lease && !isHolder && mustBeHeld(lease, atMs)) return queued;

  const taken = { ...changeLease(queued, { heldUntilMs: 0 }), unseenFromMs: Math.max(unseenFromMs, atMs) };
  return isHolder ? allowExtension(taken, atMs) : taken;
}

/** The model after a request, as long as its reply is unknown. */
function applyRequest(arrival: Arrival): Model {
  const { from, request, atMs, before } = arrival;
  const { lease } = before;
  if (request.type === "acquire") return applyUnansweredAcquire(arrival);
  if (!lease) return before;

  // A service may check the sender's name as well as the token.
  const isHolder = from === lease.holder;
  if (request.type === "release") {
    if (request.token !== lease.token) return changeLease(before, { sawStaleRelease: true });
    return changeLease(before, { heldUntilMs: 0, ...(isHolder && { termFromMs: undefined, isReleased: true }) });
  }

  const isStale = request.token !== lease.token || lease.termFromMs === undefined;
  if (isStale) return changeLease(before, { sawStaleRenewal: true });
  return isHolder && mustBeHeld(lease, atMs) ? renew(before, atMs) : allowExtension(before, atMs);
}

function diagnose(code: string, action: string, { lease, hasRestarted = false }: Model): Diagnosis {
  const { sawStaleRelease = false, sawStaleRenewal = false } = lease ?? {};
  const data = { sawStaleRelease, sawStaleRenewal, hasRestarted };
  return { code, sentence: `the lease service ${action}`, nodes: ["leases"], data };
}

function describeLease({ holder, token, confirmedMs, isReleased }: Lease, atMs: number): string {
  if (isReleased) return `${holder} has released token ${token}`;
  return `${holder}'s token ${token} was granted or last renewed ${formatMs(atMs - confirmedMs)} ago, and a lease lasts ${formatMs(leaseMs)}`;
}

/** A token that is too low, or another client's, is left to the property "tokens grow". */
function judgeGrant({ from, atMs, before }: Arrival, { token }: Granted): Model | Diagnosis {
  const { lease } = before;
  const { [from]: earliestMs = atMs, ...waiters } = before.waiters;
  if (lease && lease.holder !== from && mustBeHeld(lease, atMs))
    return diagnose("granted-early", `grants ${from} the lease, although ${describeLease(lease, atMs)}`, before);

  const isRepeated = lease?.holder === from && lease.token === token;
  if (!isRepeated) {
    const heldUntilMs = earliestMs + leaseMs;
    return { waiters, lease: { holder: from, token, confirmedMs: atMs, heldUntilMs, termFromMs: atMs } };
  }

  const hasEnded = lease.isReleased || lease.termFromMs === undefined;
  if (!hasEnded) return allowExtension({ ...before, waiters }, atMs);
  return diagnose("token-reused", `grants token ${token} again, although ${describeLease(lease, atMs)}`, before);
}

function judgeBusy({ from, atMs, before }: Arrival): Model | Diagnosis {
  const { lease, unseenFromMs, waiters } = before;
  const mayBeHeld = lease?.termFromMs !== undefined || unseenFromMs !== undefined;
  const mayBeReserved = Object.keys(waiters).some((waiter) => waiter !== from);
  if (mayBeHeld || mayBeReserved) return { ...before, waiters: { ...waiters, [from]: atMs } };

  const code = lease && !lease.isReleased ? "busy-after-expiry" : "busy-while-free";
  const reason = lease ? describeLease(lease, atMs) : "nobody holds the lease";
  return diagnose(code, `replies busy to ${from}, although ${reason}`, before);
}

function judgeRenewal(arrival: Arrival, token: Token, isRenewed: boolean): Model | Diagnosis {
  const { from, atMs, before } = arrival;
  const { lease } = before;
  if (lease && isRenewed && token < lease.token)
    return diagnose(
      "ended-lease-renewed",
      `renews token ${token}, although it has granted token ${lease.token}`,
      before,
    );
  if (!lease || lease.token !== token || lease.holder !== from) return applyRequest(arrival);

  if (isRenewed) {
    if (lease.termFromMs !== undefined) return renew(before, atMs);

    const code = lease.isReleased ? "ended-lease-renewed" : "renewed-after-expiry";
    return diagnose(code, `replies renewed, although ${describeLease(lease, atMs)}`, before);
  }

  if (!mustBeHeld(lease, atMs)) return changeLease(before, { termFromMs: undefined, sawStaleRenewal: true });
  return diagnose("expired-early", `replies expired, although ${describeLease(lease, atMs)}`, before);
}

/** Returns the model after a reply, or what is wrong with the reply. */
function judgeReply(arrival: Arrival, reply: Reply<ToLeases> | undefined): Model | Diagnosis {
  const { request, before } = arrival;
  if (request.type === "release") return applyRequest(arrival);
  if (request.type === "acquire" && reply?.type === "granted") return judgeGrant(arrival, reply);
  if (request.type === "acquire" && reply?.type === "busy") return judgeBusy(arrival);
  if (request.type === "renew" && (reply?.type === "renewed" || reply?.type === "expired"))
    return judgeRenewal(arrival, request.token, reply.type === "renewed");

  const response = reply?.type ? `"${reply.type}"` : "without a type";
  const action = `replies ${response} to ${request.type}; see the lesson's table of messages`;
  return diagnose("unknown-reply", action, before);
}

/** `arrival` is the latest request, until it's answered. */
type State = Verdict & { readonly model: Model; readonly arrival?: Arrival };

/** A lease ends neither early nor late, and stays ended. It needs a clock, so it checks nothing in a search. */
export const leasesEndOnTime = invariant<State>("leases end on time", {
  watches: ["start", "restart", "crash", "deliver", "send"],
  initial: () => ({ model: { waiters: {} } }),
  observe(state, event, clock) {
    if (event.node !== "leases" || !clock) return state;

    const { model, arrival } = state;

    switch (event.kind) {
      case "deliver": {
        const request = messageOf(event) as ToLeases;
        const next = { from: event.from, request, atMs: clock.nowMs, before: expire(model, clock) };
        return { model: applyRequest(next), arrival: next };
      }
      case "send": {
        if (event.to !== arrival?.from) return state;

        const result = judgeReply(arrival, messageOf(event) as Reply<ToLeases> | undefined);
        return "code" in result ? { model, violation: result } : { model: result };
      }
      case "crash": {
        const mayInterruptRelease = arrival?.request.type === "release" && arrival.atMs === clock.nowMs;
        return { model: mayInterruptRelease ? arrival.before : model };
      }
      default:
        return { model: start(model, clock.nowMs, event.kind === "restart") };
    }
  },
});
