/**
 * Connects one of your classes to the network: it passes each message to a handler, and sends back what that returns.
 */
import type { Context, NodeId } from "@workbook/harness";
import { type Channel, createChannel, type Envelope, retryTimer, sendReply } from "./channel.ts";
import { OwnLog } from "./log.ts";
import type { AnyMessage, NodeContext } from "./messages.ts";

/** The handlers that any node may have, besides one for each type of message. */
export type Handlers = object & {
  onStart?(): unknown;
  onTimer?(name: string): unknown;
  onMessage?(from: NodeId, message: never): unknown;
};

/** What the process around your class calls. */
export interface Endpoint {
  createContext(shards: readonly NodeId[]): NodeContext<never>;
  /** Passes a reply to the `ask` that waits for it, and any other message to the node's handler. */
  deliver(node: Handlers, from: NodeId, envelope: Envelope): unknown;
  /** Handles the retransmission timer, and passes any other timer to the node. */
  fire(node: Handlers, timer: string): unknown;
}

function createContext(ctx: Context, channel: Channel, shards: readonly NodeId[]): NodeContext {
  const { id, restarted, send, call, setTimer, cancelTimer, sleep, now, random } = ctx;
  const methods = { ask: channel.ask, send, call, setTimer, cancelTimer, sleep, now, random };

  // The methods go on the prototype, because the checker compares own fields after each step, and skips inherited ones.
  return Object.assign(Object.create(methods), { id, restarted, shards: [...shards], log: new OwnLog(ctx.log) });
}

function dispatch(node: Handlers, from: NodeId, message: AnyMessage): unknown {
  const name = `on${message.type.charAt(0).toUpperCase()}${message.type.slice(1)}`;
  const handler = (node as Record<string, unknown>)[name] ?? node.onMessage;
  if (typeof handler !== "function")
    throw new Error(`there's no handler for the message "${message.type}"; add the method ${name}(from, message)`);

  return handler.call(node, from, message);
}

/** While a handler is at an `await`, retransmissions of its message are ignored, so that they don't pile up. */
export function createEndpoint(ctx: Context): Endpoint {
  const channel = createChannel(ctx);
  const inProgress = new Set<string>();

  const replyLater = async (from: NodeId, askId: string, key: string, result: Promise<unknown>) => {
    inProgress.add(key);
    const value = await result;
    inProgress.delete(key);

    sendReply(ctx, from, askId, value);
  };

  return {
    createContext: (shards) => createContext(ctx, channel, shards) as NodeContext<never>,
    deliver: (node, from, envelope) => {
      if (envelope.answersAsk !== undefined) return channel.receive(envelope);

      // A client's retry with a newer route is a new message.
      const { askId, ...message } = envelope;
      const key = `${from} ${askId} ${message.epoch}`;
      if (inProgress.has(key)) return undefined;

      const result = dispatch(node, from, message);
      if (askId !== undefined && result instanceof Promise) return replyLater(from, askId, key, result);
      return sendReply(ctx, from, askId, result);
    },
    fire: (node, timer) => {
      if (timer === retryTimer) return channel.retransmit();
      if (!node.onTimer) throw new Error(`there's no handler for the timer "${timer}"; add the method onTimer(name)`);
      return node.onTimer(timer);
    },
  };
}
