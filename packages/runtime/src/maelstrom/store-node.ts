/**
 * The part of exercise 05's store that runs in one Maelstrom process: a shard, some clients and, in the first process,
 * the transaction manager. So one Maelstrom node (the "home") hosts several store nodes, each with its own log file.
 */
import { existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import type { Step } from "@workbook/05-transactional-kv/given/plan.ts";
import { manyShards, type ShardMap } from "@workbook/05-transactional-kv/given/shard-map.ts";
import type { Target } from "@workbook/compiler";
import { inProcessExecutor, type LiveRun, type Message, type NodeId, sourceOf } from "@workbook/harness";
import { nodeHostEnvironment } from "@workbook/sandbox";
import { Host, type HostOptions } from "../host.ts";
import { LogFile } from "../log-file.ts";
import { openNodes } from "../node-run.ts";
import { ListClient, PooledClient, type TransactionResult } from "./list-client.ts";
import { type Init, RequestError } from "./protocol.ts";

interface StoreOptions {
  /** The course's folder. */
  readonly root: string;
  readonly target: Target;
  /** The folder of the logs. Logs from before a restart are reused. */
  readonly folder: string;
  /** Sends messages to parts of the store that live elsewhere. */
  readonly send: (home: string, from: NodeId, to: NodeId, message: Message) => void;
  /** Called with the error message if a node can't continue. */
  readonly onFault: (message: string) => void;
}

/** The number of attempts at a transaction before a conflict is reported to the client. */
const maxAttempts = 5;

/** One node's part of the store. */
export class StoreNode {
  private readonly init: Init;
  private readonly options: StoreOptions;
  private readonly placement: Placement;
  private readonly incarnation: number;
  private readonly servers = new Map<NodeId, Host>();
  private readonly clients = new Map<NodeId, PooledClient>();
  /** Idle clients, and the ids of those that haven't been started yet. */
  private readonly idleClients: PooledClient[] = [];
  private readonly unusedClientIds: NodeId[] = [];
  private readonly clientRun: LiveRun;

  private constructor(init: Init, options: StoreOptions, placement: Placement) {
    this.init = init;
    this.options = options;
    this.placement = placement;
    mkdirSync(options.folder, { recursive: true });
    const starts = this.openLog("starts");
    this.incarnation = starts.records().length;
    starts.force(null);
    const { shards, clients } = placement;
    const settings = { shards, manager: "manager", attempts: maxAttempts };
    const nodes = Object.fromEntries(
      clients.map((id) => [id, (ctx: ListClient["ctx"]) => new ListClient(ctx, settings)]),
    );
    const others = Object.fromEntries(["manager", ...Object.keys(shards)].map((id) => [id, () => ({})]));
    const cluster = { name: "list-clients", params: null, nodes: { ...nodes, ...others }, inFlightCap: 1 };
    this.clientRun = inProcessExecutor(sourceOf(cluster), nodeHostEnvironment()).begin();
  }

  /**
   * Loads the store, and starts the nodes that live here.
   * @throws Refusal for a bug in the target's files
   * @throws RequestError when there are too many nodes
   */
  static async open(init: Init, options: StoreOptions): Promise<StoreNode> {
    const placement = placeNodes(init.node_ids);
    const { root, target } = options;
    const { clients, shards } = placement;
    const params = { clients: clients.length, each: 0, shards: Object.keys(shards).length };
    const spec = { root, exerciseId: "05-transactional-kv", target, cluster: { name: "busy-store", params } };
    const { run } = await openNodes(spec);
    const node = new StoreNode(init, options, placement);
    await node.start(run);
    return node;
  }

  /** Delivers a message to a node of the store that lives here. */
  deliver(from: NodeId, to: NodeId, message: Message): void {
    (this.servers.get(to) ?? this.clients.get(to))?.deliver(from, message);
  }

  /**
   * Runs a transaction, without a time limit.
   * @throws RequestError when too many are already running
   */
  async run(steps: readonly Step[]): Promise<TransactionResult> {
    const client = this.idleClients.pop() ?? (await this.startNextClient());
    const result = await client.run(steps);
    this.idleClients.push(client);
    return result;
  }

  private async start(run: LiveRun): Promise<void> {
    const isLocal = (id: NodeId) => this.placement.homeOf(id) === this.init.node_id;
    for (const id of ["manager", ...Object.keys(this.placement.shards)].filter(isLocal)) {
      const host = new Host(this.hostOptions(id, run));
      this.servers.set(id, host);
      host.start();
    }
    await Promise.all([...this.servers.values()].map((host) => host.settled));
    for (const id of this.placement.clients.filter(isLocal)) {
      if (existsSync(this.logPath(id))) void this.startClient(id).then((client) => this.idleClients.push(client));
      else this.unusedClientIds.push(id);
    }
  }

  private async startNextClient(): Promise<PooledClient> {
    const id = this.unusedClientIds.shift();
    if (id === undefined) throw new RequestError("temporarily-unavailable", "too many concurrent transactions");
    return this.startClient(id);
  }

  private async startClient(id: NodeId): Promise<PooledClient> {
    const client = new PooledClient(this.hostOptions(id, this.clientRun));
    this.clients.set(id, client);
    await client.start();
    return client;
  }

  private hostOptions(id: NodeId, run: LiveRun): HostOptions {
    return {
      run,
      id,
      log: this.openLog(id),
      incarnation: this.incarnation,
      seed: Math.floor(Math.random() * 2 ** 31),
      send: (to, message) => this.send(id, to, message),
      onFault: ({ message }) => this.options.onFault(`${id}: ${message}`),
      // Clients of several processes compare their starting times, so all use the same clock.
      now: Date.now,
    };
  }

  private send(from: NodeId, to: NodeId, message: Message): void {
    const home = this.placement.homeOf(to);
    if (home === this.init.node_id) this.deliver(from, to, message);
    else if (home !== undefined) this.options.send(home, from, to, message);
  }

  private openLog(name: string): LogFile {
    return new LogFile(this.logPath(name));
  }

  private logPath(name: string): string {
    return join(this.options.folder, `${name}.log`);
  }
}

// Placement of the store's nodes. Every Maelstrom node has a shard, and the first one also has the manager. All of them
// have clients, because any node may receive a transaction.

/** The number of clients on each of Maelstrom's nodes, which limits its concurrent transactions. */
const clientsPerNode = 40;
/**
 * The largest cluster in which client numbers have at most three digits. The digits break ties between clients that
 * begin in the same millisecond.
 */
const maxNodes = 24;

interface Placement {
  readonly shards: ShardMap;
  /** All clients, idle ones included. */
  readonly clients: readonly NodeId[];
  /** The name of the Maelstrom node on which one of the store's nodes lives; `undefined` if there is no such node. */
  homeOf(id: NodeId): string | undefined;
}

/**
 * Places the store's nodes.
 * @throws RequestError when there are too many nodes
 */
export function placeNodes(nodeIds: readonly string[]): Placement {
  const count = nodeIds.length;
  if (count > maxNodes)
    throw new RequestError("not-supported", `the store has at most ${maxNodes} nodes, and there are ${count}`);
  const shards = manyShards(count, 0);
  const clients = Array.from({ length: count * clientsPerNode }, (_, index) => `c${index + 1}`);
  const homes = new Map<NodeId, string>([["manager", nodeIds[0]!]]);
  for (const [index, shard] of Object.keys(shards).entries()) homes.set(shard, nodeIds[index]!);
  for (const [index, client] of clients.entries()) homes.set(client, nodeIds[index % count]!);
  return { shards, clients, homeOf: (id) => homes.get(id) };
}
