/** The process around your `Shard`. */
import type { Context, NodeId } from "@workbook/harness";
import type { Envelope } from "./channel.ts";
import { createEndpoint, type Endpoint, type Handlers } from "./endpoint.ts";
import type { NodeContext } from "./messages.ts";

/** Passes everything on to the shard. */
export class Server {
  readonly endpoint: Endpoint;
  readonly shard: Handlers;

  constructor(ctx: Context, shards: readonly NodeId[], createShard: (ctx: NodeContext<never>) => object) {
    this.endpoint = createEndpoint(ctx);
    this.shard = createShard(this.endpoint.createContext(shards));
  }

  onStart(): unknown {
    return this.shard.onStart?.();
  }

  onMessage(from: NodeId, envelope: Envelope): unknown {
    return this.endpoint.deliver(this.shard, from, envelope);
  }

  onTimer(timer: string): unknown {
    return this.endpoint.fire(this.shard, timer);
  }
}
