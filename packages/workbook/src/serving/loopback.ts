/** HTTP servers on the loopback interface: listening, forwarding to a child's server, and guarding one. */
import { once } from "node:events";
import {
  type IncomingMessage,
  type RequestListener,
  type Server,
  ServerResponse,
  request as sendRequest,
} from "node:http";
import { connect, type Server as NetServer } from "node:net";
import { type Duplex, finished, pipeline, type Readable } from "node:stream";
import type { RunningSite } from "../ports.ts";

export const loopback = "127.0.0.1";

/** Rejects if the port is taken. */
export async function listen(server: Server, port: number): Promise<RunningSite> {
  await once(server.listen(port, loopback), "listening");

  const close = async () => server.close().closeAllConnections();
  return { url: `http://${loopback}:${port}/`, close };
}

export function pathOf({ url = "" }: IncomingMessage): string {
  return url.replace(/\?.*/s, "");
}

/**
 * Ties a stream that is piped into the response to it: if either fails or the visitor leaves, the other is closed.
 * `pipe` alone leaves its source open, and on newer versions of Node.js, `pipeline` throws if the visitor has left.
 */
export function closeWithSource(response: ServerResponse): void {
  response.once("pipe", (source: Readable) => {
    source.on("error", () => response.destroy());
    finished(response, () => source.destroy());
  });
}

export function forward(request: IncomingMessage, response: ServerResponse, port: number): void {
  const { method, url: path, headers } = request;
  const outgoing = sendRequest({ host: loopback, port, method, path, headers, agent: false }, (answer) => {
    response.writeHead(answer.statusCode ?? 502, answer.headers);
    closeWithSource(response);
    answer.pipe(response);
  });

  outgoing.on("error", () => response.destroy());
  finished(response, () => outgoing.destroy());
  request.pipe(outgoing);
}

/** Forwards a WebSocket, or closes it if there's no server to forward it to. */
export async function forwardSocket(request: IncomingMessage, socket: Duplex, target?: Promise<number>): Promise<void> {
  socket.on("error", () => {});
  const port = await target?.catch(() => undefined);
  if (port === undefined || socket.destroyed) return void socket.destroy();

  const headers = Object.entries(request.headers).map(([name, value]) => `${name}: ${value}\r\n`);
  const upstream = connect(port, loopback);
  upstream.write(`GET ${request.url} HTTP/1.1\r\n${headers.join("")}\r\n`);
  pipeline(socket, upstream, socket, () => {});
}

/**
 * Rejects requests and WebSockets before any of the server's listeners sees them. A middleware wouldn't do, because
 * Vite and Vitest take their WebSockets straight from the server.
 */
export function guard(
  server: NetServer,
  isAllowed: (request: IncomingMessage) => boolean,
  refuse: RequestListener,
): void {
  const emit: (event: string, ...args: unknown[]) => boolean = server.emit.bind(server);

  server.emit = (event: string, ...args: unknown[]) => {
    const [request, reply] = args as [IncomingMessage, ServerResponse | Duplex];
    const isRequest = event === "request" || event === "upgrade";
    if (!isRequest || isAllowed(request)) return emit(event, ...args);

    if (reply instanceof ServerResponse) refuse(request, reply);
    else reply.destroy();
    return true;
  };
}
