/**
 * Inventory, payment or shipping: a service from exercise 11, adapted to take commands. It executes a command at most
 * once per saga, never takes back a rejection, and rejects an action that arrives after its compensation.
 */
import type { Action, Compensation } from "@workbook/11-saga-compensation/given/messages.ts";
import { type Entry, Service } from "@workbook/11-saga-compensation/given/service.ts";
import type { Context, NodeId, SingleHandlerNode } from "@workbook/harness";
import { type Deal, fateOf, isPoisoned, refusalOf } from "./fate.ts";
import type { Ask, Command, Reply } from "./messages.ts";
import { steps } from "./plan.ts";

/** Replies with a message if the command came from `ctx.send`, and with a return value if it came from `ctx.call`. */
export class CommandedService implements SingleHandlerNode<Command | Ask> {
  readonly ctx: Context<Reply, Entry>;
  readonly fates: Deal;
  /** Whether it emits an observation for each `stumbled`. */
  readonly watched: boolean;

  constructor(ctx: Context<Reply, Entry>, fates: Deal, watched: boolean) {
    this.ctx = ctx;
    this.fates = fates;
    this.watched = watched;
  }

  onMessage(from: NodeId, request: Command | Ask): Reply {
    if (request.type === "ask") return this.carryOut(request.command);

    const reply = this.carryOut(request);
    this.ctx.send(from, reply);
    return reply;
  }

  protected carryOut({ type: command, saga }: Command): Reply {
    const fate = fateOf(this.fates, saga);
    const request = requestOf({ type: command, saga });
    const isKnownKey = this.ctx.log.records.some(({ key }) => key === request.key);
    if (isPoisoned(fate, command, isKnownKey)) return this.stumble(saga, command);

    const rejectedStep = refusalOf(fate);
    const behavior = { refuses: rejectedStep === undefined ? [] : [rejectedStep], busy: 0, retriable: false };
    const reply = new Service(this.ctx as Context<never, Entry>, behavior).onMessage("", request);
    if (reply.type === "refused") return { type: "refused", command, saga, reason: reply.reason };
    return { type: "done", command, saga };
  }

  protected stumble(saga: string, command: Command["type"]): Reply {
    if (this.watched) this.ctx.emit({ type: "stumbled", command, saga, atMs: this.ctx.now() });
    return { type: "stumbled", command, saga };
  }
}

/** A service whose first few attempts at every command fail transiently. */
export class ClumsyService extends CommandedService {
  readonly stumbles: number;
  readonly attempts = new Map<string, number>();

  constructor(ctx: Context<Reply, Entry>, fates: Deal, stumbles: number) {
    super(ctx, fates, false);
    this.stumbles = stumbles;
  }

  protected override carryOut({ type, saga }: Command): Reply {
    const key = `${type} ${saga}`;
    const attempt = (this.attempts.get(key) ?? 0) + 1;
    this.attempts.set(key, attempt);

    if (attempt <= this.stumbles) return this.stumble(saga, type);
    return super.carryOut({ type, saga });
  }
}

/** Translates a command into a request from exercise 11, keyed by saga and step. */
function requestOf({ type, saga }: Command): Action | Compensation {
  const [reserve, charge, ship] = steps;
  switch (type) {
    case "reserve":
      return reserve.action(`${saga}/1`);
    case "charge":
      return charge.action(`${saga}/2`);
    case "ship":
      return ship.action(`${saga}/3`);
    case "refund":
      return { type, key: `${saga}/2` };
    case "release":
      return { type, key: `${saga}/1` };
  }
}
