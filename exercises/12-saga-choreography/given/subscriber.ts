/** Connects a service to the bus: it calls the handler for each event, and requests redelivery after a crash. */
import type { Context, NodeFactory, NodeId } from "@workbook/harness";
import type { ShopEvent } from "./events.ts";
import type { Deliver, Resume } from "./messages.ts";

/** The class of a service. */
// biome-ignore lint/suspicious/noExplicitAny: a service narrows the context to its own records, and mixins need such a constructor
export type ServiceClass = new (...args: any[]) => object;

type Handler = (this: object, event: ShopEvent) => void | Promise<void>;

/** True if a service subscribes to an event, meaning that its class has a method for it. */
export function isSubscribed({ prototype }: ServiceClass, type: ShopEvent["type"]): boolean {
  return handlerOf(prototype as object, type) !== undefined;
}

/**
 * Wraps a service as a node. `rest` holds the constructor arguments that follow the context. After a restart, the node
 * asks the bus to redeliver its events. It emits an observation after handling a cancellation, so that the checker can
 * verify what happens next.
 */
export function subscribed(Service: ServiceClass, ...rest: readonly unknown[]): NodeFactory {
  class Subscribed extends Service {
    readonly toBus: Context<Resume>;

    // biome-ignore lint/suspicious/noExplicitAny: a mixin's constructor takes what the class takes
    constructor(...args: any[]) {
      super(...args);
      expectMethods(this, Service.name);
      this.toBus = args[0] as Context<Resume>;
    }

    onStart(): void | Promise<void> {
      const resume = () => {
        if (this.toBus.restarted) this.toBus.send("bus", { type: "resume" });
      };
      return runAfter((Service.prototype as WithOnStart).onStart?.call(this), resume);
    }

    onDeliver(_bus: NodeId, { event }: Deliver): void | Promise<void> {
      return runAfter(handlerOf(this, event.type)?.call(this, event), () => {
        if (event.type === "orderCancelled") this.toBus.emit({ type: "handled", event: event.type, saga: event.saga });
      });
    }
  }

  return (ctx) => new Subscribed(ctx, ...rest);
}

/**
 * Throws if a handler is a field rather than a method. Subscriptions are read from the class, before there is an
 * instance, so such a handler would never be called.
 */
function expectMethods(service: object, name: string): void {
  const isHandler = ([key, value]: [string, unknown]) => /^on[A-Z]/.test(key) && typeof value === "function";
  const [field] = Object.entries(service).find(isHandler) ?? [];
  if (field)
    throw new TypeError(
      `${name}.${field} is a field, but only a method can subscribe to an event: write ${field}(event) { … }`,
    );
}

interface WithOnStart {
  onStart?(): void | Promise<void>;
}

/** Runs the callback once a handler has finished. If the handler is synchronous, so is the callback. */
function runAfter(result: void | Promise<void>, callback: () => void): void | Promise<void> {
  if (result instanceof Promise) return result.then(callback);
  callback();
}

/** The method that handles an event, such as `onOrderPlaced` for `orderPlaced`. */
function handlerOf(service: object, type: ShopEvent["type"]): Handler | undefined {
  const handlers = service as Readonly<Record<string, Handler | undefined>>;
  return handlers[`on${type.charAt(0).toUpperCase()}${type.slice(1)}`];
}
