/**
 * The database of exercise 17 in PostgreSQL. Each request of the relay is one statement, and each transaction of the
 * shop has a session.
 */
import type { Removal } from "@workbook/17-outbox/given/database.ts";
import type { Commit, Commits, Done, Row, Rows, Statement } from "@workbook/17-outbox/given/messages.ts";
import type { Action } from "@workbook/17-outbox/given/scripts.ts";
import type { Client } from "pg";
import { CoordinatorFault } from "../coordinator-host.ts";
import { type Address, openSession } from "../postgres-database.ts";

const schema = `
  CREATE TABLE orders (key text PRIMARY KEY, state text NOT NULL);
  CREATE TABLE outbox (id bigserial PRIMARY KEY, key text NOT NULL, event text NOT NULL);
`;

/** A replication slot can't move backwards, but an `advance` from before a crash can arrive late. */
const advanceSlotSql = `
  SELECT pg_replication_slot_advance(slot_name, $1) FROM pg_replication_slots
  WHERE slot_name = 'relay' AND confirmed_flush_lsn < $1
`;

/** An insert into the outbox, as the plugin `test_decoding` writes it. */
const insertPattern = /^table public\.outbox: INSERT: id\[bigint\]:(\d+) key\[text\]:'(.*)' event\[text\]:'(.*)'$/;

export interface StatementResult {
  readonly reply: Rows | Commits | Done;
  readonly removal?: Removal;
}

/** The tables, the slot and the sessions in one server. */
export class SqlOutbox {
  /** A readable log of the statements since the last reset, each with its session and its result. */
  transcript: string[] = [];
  private readonly address: Address;
  private readonly relay: Client;
  private readonly openSessions = new Map<string, Client>();
  private readonly idleSessions: Client[] = [];
  /** Why the server has no replication slot, if it has none. A polling relay doesn't need one. */
  private slotError: string | undefined;

  private constructor(address: Address, relay: Client) {
    this.address = address;
    this.relay = relay;
  }

  /** Creates an outbox on a fresh server, calls `use` with it, and then closes all sessions. */
  static async with<T>(address: Address, use: (outbox: SqlOutbox) => Promise<T>): Promise<T> {
    const outbox = new SqlOutbox(address, await openSession(address));
    const { relay, openSessions, idleSessions } = outbox;
    try {
      await relay.query(schema);
      await relay.query("SELECT pg_create_logical_replication_slot('relay', 'test_decoding')").catch((error: Error) => {
        outbox.slotError = error.message;
      });
      return await use(outbox);
    } finally {
      await Promise.allSettled([relay, ...openSessions.values(), ...idleSessions].map((session) => session.end()));
    }
  }

  /** Rolls back open transactions, empties the tables and the slot, and restarts the ids at 1. */
  async reset(): Promise<void> {
    for (const by of [...this.openSessions.keys()]) await this.perform({ type: "rollback", by });
    await this.relay.query("DELETE FROM outbox; DELETE FROM orders; SELECT setval('outbox_id_seq', 1, false)");
    await this.relay.query(advanceSlotSql, [formatLsn(Number.MAX_SAFE_INTEGER)]);
    this.transcript = [];
  }

  /** Executes an action of the shop. The ids come from the server's sequence. */
  async perform(action: Action): Promise<void> {
    const session = this.openSessions.get(action.by) ?? (await this.begin(action.by));
    if (action.type !== "insert") {
      await session.query(action.type);
      this.openSessions.delete(action.by);
      this.idleSessions.push(session);
      return this.addToTranscript(action.by, action.type.toUpperCase());
    }
    const values = [action.key, action.event];
    await session.query("INSERT INTO orders VALUES ($1, $2) ON CONFLICT (key) DO UPDATE SET state = $2", values);
    const { rows } = await session.query("INSERT INTO outbox (key, event) VALUES ($1, $2) RETURNING id", values);
    if (Number(rows[0].id) !== action.id) throw new Error(`the sequence gave the id ${rows[0].id}, not ${action.id}`);
    this.addToTranscript(action.by, `INSERT ${values.join(" ")}`, [action]);
  }

  /**
   * Executes a statement of the relay.
   * @throws CoordinatorFault when the exercise has no such statement, or a value isn't an integer
   */
  async execute(statement: Statement): Promise<StatementResult> {
    switch (statement.type) {
      case "select":
        return this.select(requireInteger(statement.after));
      case "delete":
        return this.delete("id = ANY($1)", [statement.ids].flat().map(requireInteger));
      case "deleteUpTo":
        return this.delete("id <= $1", requireInteger(statement.id));
      case "peek":
        return this.peek();
      case "advance":
        return this.advance(formatLsn(requireInteger(statement.lsn)));
      default:
        throw new CoordinatorFault(`The database doesn't support the request ${JSON.stringify(statement)}.`);
    }
  }

  private async select(after: number): Promise<StatementResult> {
    const rows = await this.queryRows("SELECT id, key, event FROM outbox WHERE id > $1 ORDER BY id", after);
    this.addToTranscript("relay", `SELECT … WHERE id > ${after}`, rows);
    return { reply: { type: "rows", rows } };
  }

  private async delete(condition: string, value: number | number[]): Promise<StatementResult> {
    const rows = await this.queryRows(`DELETE FROM outbox WHERE ${condition} RETURNING id, key, event`, value);
    this.addToTranscript("relay", `DELETE … WHERE ${condition.replace("$1", JSON.stringify(value))}`, rows);
    return { reply: { type: "done" }, removal: { type: "deleted", ids: rows.map(({ id }) => id) } };
  }

  private async peek(): Promise<StatementResult> {
    const commits = await this.readCommits();
    this.addToTranscript("relay", "pg_logical_slot_peek_changes", rowsIn(commits));
    return { reply: { type: "commits", commits } };
  }

  private async advance(lsn: string): Promise<StatementResult> {
    const rowsBefore = rowsIn(await this.readCommits());
    await this.relay.query(advanceSlotSql, [lsn]);
    const remainingIds = rowsIn(await this.readCommits()).map(({ id }) => id);
    const consumedRows = rowsBefore.filter(({ id }) => !remainingIds.includes(id));
    this.addToTranscript("relay", "pg_replication_slot_advance", consumedRows);
    return { reply: { type: "done" }, removal: { type: "advanced", ids: consumedRows.map(({ id }) => id) } };
  }

  /** The transactions in the slot that have inserted into the outbox. */
  private async readCommits(): Promise<Commit[]> {
    if (this.slotError !== undefined)
      throw new Error(`the server has no replication slot: ${this.slotError}. Install PostgreSQL's package "contrib".`);
    const text = "SELECT lsn - '0/0' AS lsn, data FROM pg_logical_slot_peek_changes('relay', NULL, NULL)";
    const commits: Commit[] = [];
    const rows: Row[] = [];
    for (const { lsn, data } of (await this.relay.query<{ lsn: string; data: string }>(text)).rows) {
      const [, id, key = "", event = ""] = insertPattern.exec(data) ?? [];
      if (id !== undefined) rows.push({ id: Number(id), key, event });
      if (data.startsWith("COMMIT") && rows.length > 0) commits.push({ lsn: Number(lsn), rows: rows.splice(0) });
    }
    return commits;
  }

  /** Converts the ids, because the client returns a `bigint` as a string. */
  private async queryRows(text: string, value: number | number[]): Promise<Row[]> {
    const { rows } = await this.relay.query<Row>(text, [value]);
    return rows.map((row) => ({ ...row, id: Number(row.id) }));
  }

  private async begin(transaction: string): Promise<Client> {
    const session = this.idleSessions.pop() ?? (await openSession(this.address));
    this.openSessions.set(transaction, session);
    await session.query("BEGIN");
    return session;
  }

  private addToTranscript(session: string, statement: string, rows?: readonly Row[]): void {
    const result = rows ? `→ ${rows.length === 0 ? "no row" : `id ${rows.map(({ id }) => id).join(", ")}`}` : "";
    this.transcript.push(`${session.padEnd(5)}  ${statement.padEnd(30)}  ${result}`.trimEnd());
  }
}

function rowsIn(commits: readonly Commit[]): Row[] {
  return commits.flatMap(({ rows }) => rows);
}

function requireInteger(value: number): number {
  if (Number.isSafeInteger(value)) return value;
  throw new CoordinatorFault(`The relay sent ${JSON.stringify(value)} to the database, which expected an integer.`);
}

/** Formats an LSN as PostgreSQL does: two 32-bit halves in hexadecimal. */
function formatLsn(lsn: number): string {
  const position = Math.max(0, lsn);
  return `${Math.floor(position / 2 ** 32).toString(16)}/${(position % 2 ** 32).toString(16)}`;
}
