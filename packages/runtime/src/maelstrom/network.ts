/**
 * The network between Maelstrom's nodes and clients. It delays messages, and between nodes it may lose them, or block
 * them with a partition.
 */

import { createInterface } from "node:readline";
import type { Target } from "@workbook/grading";
import { RestartableProcess } from "../child-process.ts";
import { type Body, type Envelope, errorCodes, parseLine } from "./protocol.ts";

interface NetworkOptions {
  /** Returns a number in [0, 1). */
  readonly random: () => number;
  /** The longest delay of a message in milliseconds. Delays differ, so that messages overtake each other. */
  readonly maxDelayMs: number;
  /** The probability that a message between nodes is lost. */
  readonly loss: number;
}

type Receive = (message: Envelope) => void;

/** Delivers messages to the nodes and clients that have joined. */
export class Network {
  private readonly options: NetworkOptions;
  private readonly nodes = new Map<string, Receive>();
  private readonly clients = new Map<string, Receive>();
  private readonly inFlight = new Set<NodeJS.Timeout>();
  /** The nodes on one side of a partition. */
  private partitionSide: ReadonlySet<string> = new Set();

  constructor(options: NetworkOptions) {
    this.options = options;
  }

  /** Adds a node, which receives the messages to its name. */
  addNode(id: string, receive: Receive): void {
    this.nodes.set(id, receive);
  }

  /** Adds a client, which receives the replies to its name. Its messages are not lost. */
  addClient(id: string, receive: Receive): void {
    this.clients.set(id, receive);
  }

  send(message: Envelope): void {
    const { src, dest, body } = message;
    const receive = this.nodes.get(dest) ?? this.clients.get(dest);
    if (!receive) {
      const error = { type: "error", code: errorCodes["node-not-found"], text: `there is no ${dest}` };
      if (body.msg_id !== undefined && dest !== src)
        this.send({ src: dest, dest: src, body: { ...error, in_reply_to: body.msg_id } });
      return;
    }
    if (this.isBetweenNodes(message) && (this.isPartitioned(message) || this.options.random() < this.options.loss))
      return;
    this.runAfterDelay(() => {
      if (!this.isBetweenNodes(message) || !this.isPartitioned(message)) receive(message);
    });
  }

  /** Separates these nodes from all others. Messages in flight between the two sides are lost. */
  partition(side: readonly string[]): void {
    this.partitionSide = new Set(side);
  }

  heal(): void {
    this.partitionSide = new Set();
  }

  /** Drops all messages in flight. */
  close(): void {
    for (const timer of this.inFlight) clearTimeout(timer);
    this.inFlight.clear();
  }

  private isBetweenNodes({ src, dest }: Envelope): boolean {
    return this.nodes.has(src) && this.nodes.has(dest);
  }

  private isPartitioned({ src, dest }: Envelope): boolean {
    return this.partitionSide.has(src) !== this.partitionSide.has(dest);
  }

  private runAfterDelay(action: () => void): void {
    const timer = setTimeout(() => {
      this.inFlight.delete(timer);
      action();
    }, this.options.random() * this.options.maxDelayMs);
    this.inFlight.add(timer);
  }
}

// Clients.

/** The timeout for a reply. It's longer than the node's own, so that the node's timeout error arrives first. */
const replyTimeoutMs = 5_000;

/** A client with one request at a time. */
export class MaelstromClient {
  readonly id: string;
  private readonly network: Network;
  private pendingRequest:
    | { readonly node: string; readonly msgId: number; readonly resolve: (reply?: Body) => void }
    | undefined;
  private lastMessageId = 0;

  constructor(id: string, network: Network) {
    this.id = id;
    this.network = network;
    network.addClient(id, ({ body }) => {
      if (body.in_reply_to === this.pendingRequest?.msgId) this.pendingRequest?.resolve(body);
    });
  }

  /** Sends a request. Returns `undefined` if there is no reply. */
  async request(node: string, body: Body): Promise<Body | undefined> {
    const msgId = ++this.lastMessageId;
    let timer: NodeJS.Timeout | undefined;
    try {
      return await new Promise<Body | undefined>((resolve) => {
        this.pendingRequest = { node, msgId, resolve };
        timer = setTimeout(() => resolve(undefined), replyTimeoutMs);
        this.network.send({ src: this.id, dest: node, body: { ...body, msg_id: msgId } });
      });
    } finally {
      clearTimeout(timer);
      this.pendingRequest = undefined;
    }
  }

  /** Stops waiting for a reply from this node, or by default from any node. */
  giveUp(node?: string): void {
    if (node === undefined || this.pendingRequest?.node === node) this.pendingRequest?.resolve();
  }
}

// Nodes.

/** The name of the sender of `init`. */
const driver = "driver";

/** The settings that all nodes share. */
interface ChildOptions {
  /** The path of the program, built from `node-main.ts`. */
  readonly program: string;
  readonly target: Target;
  /** The folder of the logs. */
  readonly folder: string;
  readonly nodeIds: readonly string[];
  readonly network: Network;
  /** Called with the error message if a node can't continue. */
  readonly onFault: (message: string) => void;
}

/** A node's process. */
export class NodeChild extends RestartableProcess {
  /** True if the node has reported that it is ready, and hasn't been killed since. */
  isUp = false;
  private readonly options: ChildOptions;

  constructor(id: string, options: ChildOptions) {
    super(id);
    this.options = options;
    options.network.addNode(id, (message) => this.receive(message));
  }

  /** Starts the process, and waits until the node is ready. */
  async start(): Promise<void> {
    const { program, folder, target, nodeIds, onFault } = this.options;
    const child = this.spawn([program, "--log", folder, ...argumentsFor(target)], onFault);
    child.stdin.on("error", () => {}); // Writing to a killed process fails.
    child.on("exit", () => {
      this.isUp = false;
    });
    const startup = new Promise<void>((resolve) => {
      createInterface({ input: child.stdout }).on("line", (line) => this.handleLine(line, resolve));
      child.once("exit", () => resolve());
    });
    const init = { type: "init", msg_id: 0, node_id: this.id, node_ids: [...nodeIds] };
    this.receive({ src: driver, dest: this.id, body: init });
    await startup;
  }

  override kill(): Promise<void> {
    this.isUp = false;
    return super.kill();
  }

  private receive(message: Envelope): void {
    if (this.child?.stdin?.writable) this.child.stdin.write(`${JSON.stringify(message)}\n`);
  }

  private handleLine(line: string, onReady: () => void): void {
    const message = parseLine(line);
    if (!message) return this.options.onFault(`${this.id} wrote a line that isn't a message: ${line.slice(0, 200)}`);
    if (message.dest !== driver) return this.options.network.send(message);
    this.isUp = message.body.type === "init_ok";
    if (!this.isUp) this.options.onFault(`${this.id}: ${String(message.body["text"])}`);
    onReady();
  }
}

function argumentsFor({ kind, name, dir }: Target): string[] {
  if (kind === "submission") return dir === undefined ? [] : ["--store", dir];
  return name === undefined ? [`--${kind}`] : [`--${kind}`, name];
}
