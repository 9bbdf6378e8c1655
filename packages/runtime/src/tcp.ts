/**
 * Messages between processes of one machine: newline-delimited JSON over TCP on the loopback interface. As in the
 * simulator, messages may be lost: those to a process that is down, and perhaps those in flight when a connection
 * breaks.
 */
import { createServer, type Server, Socket } from "node:net";
import { createInterface } from "node:readline";
import type { Message, NodeId } from "@workbook/harness";

const loopback = "127.0.0.1";

interface Frame {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
}

/** The port on which each node listens. */
export type Ports = Readonly<Record<NodeId, number>>;

/** A transport between the nodes of this process and all others. */
export class TcpTransport {
  private readonly ports: Ports;
  private readonly connections = new Map<NodeId, Socket>();
  private readonly servers: Server[] = [];
  private readonly incomingSockets = new Set<Socket>();

  constructor(ports: Ports) {
    this.ports = ports;
  }

  /** Receives the messages for a node of this process. */
  async listen(id: NodeId, receive: (from: NodeId, message: Message) => void): Promise<void> {
    const server = createServer((socket) => {
      this.incomingSockets.add(socket);
      socket.on("close", () => this.incomingSockets.delete(socket));

      // A killed process resets its connections. Until it closes, the reader emits the socket's errors as its own.
      const lines = createInterface({ input: socket });
      socket.on("error", () => {});
      lines.on("error", () => {});
      lines.on("line", (line) => {
        const frame = parseFrame(line);
        if (frame?.to === id) receive(frame.from, frame.message);
      });
    });
    this.servers.push(server);
    await new Promise<void>((resolve, reject) => {
      server.once("error", reject);
      server.listen(this.ports[id], loopback, resolve);
    });
  }

  /** Sends a message, which is lost if the receiver is down. */
  send(from: NodeId, to: NodeId, message: Message): void {
    const frame: Frame = { from, to, message };
    this.getConnection(to).write(`${JSON.stringify(frame)}\n`);
  }

  /** Ends all connections and stops listening. */
  async close(): Promise<void> {
    for (const socket of [...this.connections.values(), ...this.incomingSockets]) socket.destroy();
    await Promise.all(this.servers.map((server) => new Promise((resolve) => server.close(resolve))));
  }

  private getConnection(to: NodeId): Socket {
    const cachedSocket = this.connections.get(to);
    if (cachedSocket && !cachedSocket.destroyed) return cachedSocket;
    const socket = new Socket();
    socket.setNoDelay(true);
    socket.on("error", () => socket.destroy());
    socket.connect(this.ports[to]!, loopback);
    this.connections.set(to, socket);
    return socket;
  }
}

/** Returns `undefined` for a line that was truncated by a broken connection. */
function parseFrame(line: string): Frame | undefined {
  try {
    return JSON.parse(line) as Frame;
  } catch {
    return undefined;
  }
}
