/** Database clients as generators, so that a scheduler decides when each of their statements runs. */
import { escapeLiteral, type QueryResult } from "pg";

/** Yields SQL, and gets its result back. A failed statement is thrown into it, and has ended its transaction. */
export type Script<T = void> = Generator<string, T, QueryResult>;

/** An error from the server, or a lost connection. */
export class SqlFailure extends Error {
  readonly sqlState: string;

  constructor(sqlState: string, message: string) {
    super(message);
    this.sqlState = sqlState;
  }
}

export const connectionFailure = "08006";
const serializationFailure = "40001";
const deadlockDetected = "40P01";
const retriableStates = new Set([connectionFailure, serializationFailure, deadlockDetected]);

type Values = Readonly<Record<string, string | number>>;

/** Fills in the `:name` parameters. */
export function bind(sql: string, parameters: Values): string {
  return sql.replace(/(?<!:):(\w+)/g, (_, name: string) => {
    const value = parameters[name];
    if (value === undefined) throw new Error(`the test has no value for :${name} in ${sql}`);
    return typeof value === "number" ? String(value) : escapeLiteral(value);
  });
}

/** What a series of statements gave: all the rows that they returned, and how many rows the last one matched. */
export interface Reply {
  readonly rows: QueryResult["rows"];
  readonly rowCount: number;
}

/**
 * Sends the statements one by one. A write outside of a transaction gets its own, with a separate `COMMIT`. That has
 * the effect of autocommit, but lets other clients run while the write holds its locks.
 */
export function* execute(statements: readonly string[], parameters: Values = {}): Script<Reply> {
  const isTransaction = statements[0]?.startsWith("BEGIN");
  const rows: QueryResult["rows"] = [];
  let rowCount = 0;

  for (const statement of statements) {
    const needsTransaction = !isTransaction && !statement.startsWith("SELECT");
    const sql = bind(statement, parameters);
    const result = yield needsTransaction ? `BEGIN; ${sql}` : sql;
    if (needsTransaction) yield "COMMIT";

    rows.push(...result.rows);
    rowCount = result.rowCount ?? 0;
  }
  return { rows, rowCount };
}

/** Returns `undefined` if the script fails for a reason that calls for a retry. */
export function* attempt<T>(script: Script<T>): Script<T | undefined> {
  try {
    return yield* script;
  } catch (error) {
    if (error instanceof SqlFailure && retriableStates.has(error.sqlState)) return undefined;
    throw error;
  }
}

/** Starts over after a lost connection, a serialization failure or a deadlock. */
export function* retry<T extends object>(start: () => Script<T>): Script<T> {
  for (;;) {
    const result = yield* attempt(start());
    if (result !== undefined) return result;
  }
}

/** A client that makes one write, and doesn't care whether it took effect. */
export function* writeOnce(sql: string): Script {
  yield* attempt(execute([sql]));
}
