import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { withTimeout } from "@workbook/test-kit";
import { expect, it } from "vitest";
import { PostgresDatabase } from "../src/postgres-database.ts";

const authenticated = Buffer.from([0x52, 0, 0, 0, 8, 0, 0, 0, 0]);
const ready = Buffer.from([0x5a, 0, 0, 0, 5, 0x49]);

/** An answer of PostgreSQL's protocol that refuses a statement. */
function refusal(message: string): Buffer {
  const fields = Buffer.from(`SERROR\0C42501\0M${message}\0\0`);
  const length = Buffer.alloc(4);
  length.writeUInt32BE(fields.length + 4);
  return Buffer.concat([Buffer.from("E"), length, fields]);
}

it("a session that cannot make its tables says why, and is closed", async () => {
  const server = createServer((socket) => {
    socket.once("data", () => {
      socket.write(Buffer.concat([authenticated, ready]));
      socket.once("data", () => socket.write(Buffer.concat([refusal("no tables here"), ready])));
    });
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const closed = once(server, "connection").then(([socket]: Socket[]) => once(socket!.resume(), "close"));
  const { port } = server.address() as AddressInfo;
  const connecting = PostgresDatabase.connect({ host: "127.0.0.1", port, user: "workbook", password: "secret" });
  await expect(connecting).rejects.toThrow("no tables here");
  await withTimeout("the client to close its connection", closed);
  server.close();
});
