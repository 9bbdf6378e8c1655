/**
 * A `Database` on PostgreSQL. Each transfer also inserts a "commit" row into the `outcome` table, in the same
 * transaction. So that row exists if and only if the change to the balance has committed.
 */
import { createRequire } from "node:module";
import type { Decision } from "@workbook/harness";
import type { Client, ClientConfig } from "pg";
import type { Database, TransactionId } from "./database.ts";

/** The address of a server, and the credentials for it. */
export interface Address {
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly password: string;
}

/** Turns a lock that is never released, or an unresponsive server, into an error instead of a hang. */
const timeoutMs = 10_000;

const schema = `
  CREATE TABLE IF NOT EXISTS account (balance bigint NOT NULL CHECK (balance >= 0));
  CREATE TABLE IF NOT EXISTS outcome (transaction text PRIMARY KEY, decision text NOT NULL);
`;

/** The SQLSTATE code for a violated CHECK constraint. */
const checkViolation = "23514";

/**
 * Creates a client that ignores the environment. Variables such as PGOPTIONS and PGSSLMODE are meant for other servers.
 */
function createClient(config: ClientConfig): Client {
  const { env } = process;
  process.env = Object.fromEntries(Object.entries(env).filter(([name]) => !/^(NODE_)?PG/i.test(name)));
  try {
    // Loaded here, because the package also reads the environment at load time.
    const { Client } = createRequire(import.meta.url)("pg") as typeof import("pg");
    return new Client(config);
  } finally {
    process.env = env;
  }
}

/**
 * Opens a session, which the caller must close.
 * @throws Error when there is no such server, or it is not ready
 */
export async function openSession(address: Address): Promise<Client> {
  const client = createClient({
    ...address,
    database: "postgres",
    connectionTimeoutMillis: timeoutMs,
    query_timeout: 2 * timeoutMs,
    lock_timeout: timeoutMs,
    statement_timeout: timeoutMs,
  });
  // When the server stops, the client emits an error. It can be ignored here, because the next statement fails too.
  client.on("error", () => {});
  try {
    await client.connect();
  } catch (error) {
    await client.end().catch(() => {});
    throw error;
  }
  return client;
}

/** A session with one server. One is enough, since a prepared transaction belongs to no session. */
export class PostgresDatabase implements Database {
  private readonly client: Client;

  private constructor(client: Client) {
    this.client = client;
  }

  /**
   * Connects, and creates the tables.
   * @throws Error when there is no such server, or it is not ready
   */
  static async connect(address: Address): Promise<PostgresDatabase> {
    const client = await openSession(address);
    try {
      await client.query(schema);
    } catch (error) {
      await client.end().catch(() => {});
      throw error;
    }
    return new PostgresDatabase(client);
  }

  /** The version that the server reports: `15.4`. */
  async version(): Promise<string> {
    return String(await this.queryValue("SELECT current_setting('server_version')"));
  }

  /** Ends the session. */
  async close(): Promise<void> {
    await this.client.end();
  }

  async prepare(transaction: TransactionId, change: number): Promise<boolean> {
    await this.client.query("BEGIN");
    try {
      await this.client.query("UPDATE account SET balance = balance + $1", [change]);
      await this.client.query("INSERT INTO outcome VALUES ($1, 'commit')", [transaction]);
      await this.client.query(`PREPARE TRANSACTION ${this.quote(transaction)}`);
      return true;
    } catch (error) {
      await this.client.query("ROLLBACK");
      if ((error as { code?: string }).code === checkViolation) return false;
      throw error;
    }
  }

  async commitPrepared(transaction: TransactionId): Promise<void> {
    await this.client.query(`COMMIT PREPARED ${this.quote(transaction)}`);
  }

  async rollbackPrepared(transaction: TransactionId): Promise<void> {
    await this.client.query(`ROLLBACK PREPARED ${this.quote(transaction)}`);
  }

  async rememberAbort(transaction: TransactionId): Promise<void> {
    await this.client.query("INSERT INTO outcome VALUES ($1, 'abort') ON CONFLICT DO NOTHING", [transaction]);
  }

  async outcomeOf(transaction: TransactionId): Promise<Decision | undefined> {
    const text = "SELECT decision FROM outcome WHERE transaction = $1";
    return (await this.queryValue(text, [transaction])) as Decision | undefined;
  }

  async inDoubt(): Promise<readonly TransactionId[]> {
    const { rows } = await this.client.query<{ gid: string }>("SELECT gid FROM pg_prepared_xacts ORDER BY gid");
    return rows.map(({ gid }) => gid);
  }

  async balance(): Promise<number> {
    return Number(await this.queryValue("SELECT balance FROM account"));
  }

  async reset(balance: number): Promise<void> {
    // Transactions that a buggy coordinator left in doubt still hold their locks.
    for (const transaction of await this.inDoubt()) await this.rollbackPrepared(transaction);
    await this.client.query("TRUNCATE account, outcome");
    await this.client.query("INSERT INTO account VALUES ($1)", [balance]);
  }

  /** Quotes the id as a literal, because these statements take no parameters. */
  private quote(transaction: TransactionId): string {
    return this.client.escapeLiteral(transaction);
  }

  private async queryValue(text: string, values: unknown[] = []): Promise<unknown> {
    const { rows } = await this.client.query<unknown[]>({ text, values, rowMode: "array" });
    return rows[0]?.[0];
  }
}
