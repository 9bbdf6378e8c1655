/** A visitor of a loopback server, who may leave at any moment. */
import { once } from "node:events";
import { connect, type Socket } from "node:net";

/** A closed tab ends its connections. A killed process, or one that has data left to read, resets them. */
export const waysToLeave = [
  { way: "closes the connection", leave: (socket: Socket) => socket.destroy() },
  { way: "resets the connection", leave: (socket: Socket) => socket.resetAndDestroy() },
];

export const webSocketHeaders = {
  connection: "upgrade",
  upgrade: "websocket",
  "sec-websocket-version": "13",
  "sec-websocket-key": btoa("sixteen letters."),
};

/** Sends the head of a request, and reads nothing. */
export async function startVisit(url: string | URL, headers: Record<string, string> = {}, method = "GET") {
  const { host, port, pathname, search } = new URL(url);
  const socket = connect(Number(port), "127.0.0.1");
  await once(socket, "connect");
  socket.on("error", () => {});

  const lines = Object.entries({ host, ...headers }).map(([name, value]) => `${name}: ${value}\r\n`);
  await new Promise((resolve) =>
    socket.write(`${method} ${pathname}${search} HTTP/1.1\r\n${lines.join("")}\r\n`, resolve),
  );
  return socket;
}
