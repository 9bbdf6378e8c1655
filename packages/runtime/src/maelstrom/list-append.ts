/**
 * The txn-list-append workload: a generator of random transactions, and their history as the clients saw it.
 * [Maelstrom, Elle20]
 */
import type { Value } from "@workbook/05-transactional-kv/given/messages.ts";
import type { Step } from "@workbook/05-transactional-kv/given/plan.ts";
import type { History, Operation, Transaction } from "@workbook/properties";
import * as z from "zod";
import { type Body, isDefinite, RequestError } from "./protocol.ts";

// The store has only plain values, so a list is stored as JSON, and an append is a read-modify-write.

const read = z.tuple([z.literal("r"), z.json(), z.null()]);
const append = z.tuple([z.literal("append"), z.json(), z.json()]);

/** `["r", key, null]`, or `["append", key, element]`. */
export type MicroOperation = z.infer<typeof read> | z.infer<typeof append>;

/** An operation that was carried out. A read has the list that it found, or `null` before the first append. */
type CompletedOperation = ["r", z.infer<z.ZodJSONSchema>, unknown[] | null] | z.infer<typeof append>;

/**
 * Parses the operations of a `txn`.
 * @throws RequestError when it is malformed, or has an operation that is neither a read nor an append
 */
export function parseTransaction(txn: unknown): MicroOperation[] {
  const shape = z.array(z.tuple([z.string(), z.json(), z.json()])).safeParse(txn);
  if (!shape.success) throw new RequestError("malformed-request", "a txn is a list of [operation, key, value]");
  return shape.data.map((operation) => {
    if (operation[0] !== "r" && operation[0] !== "append")
      throw new RequestError("not-supported", `only r and append are supported, not ${operation[0]}`);
    const parseResult = z.union([read, append]).safeParse(operation);
    if (!parseResult.success)
      throw new RequestError("malformed-request", "the value of an r must be null in a request");
    return parseResult.data;
  });
}

/**
 * The store's steps for a transaction. An append becomes a read and a write. For now, the write's value is only the new
 * element: `ListClient` replaces it with the whole list once the read has returned.
 */
export function toSteps(txn: readonly MicroOperation[]): Step[] {
  return txn.flatMap((operation): Step[] => {
    const key = JSON.stringify(operation[1]);
    const readStep: Step = { kind: "read", key };
    return operation[0] === "r" ? [readStep] : [readStep, { kind: "write", key, value: JSON.stringify(operation[2]) }];
  });
}

export function appendToList(list: Value, element: string): string {
  return JSON.stringify([...(parseList(list) ?? []), JSON.parse(element) as unknown]);
}

/**
 * Adds the results of the reads to a transaction. `readValues` has an entry for each append too, because an append
 * starts with a read.
 */
export function withReadResults(txn: readonly MicroOperation[], readValues: readonly Value[]): CompletedOperation[] {
  return txn.map((operation, index) => {
    return operation[0] === "r" ? ["r", operation[1], parseList(readValues[index] ?? null)] : operation;
  });
}

function parseList(value: Value): unknown[] | null {
  return value === null ? null : (JSON.parse(value) as unknown[]);
}

// The load: a few reads and appends on a few keys at a time.

const activeKeyCount = 6;
const maxOperations = 4;
/** The maximum length of a list. A key whose list is full is retired, and a fresh key takes its place. */
const maxAppends = 16;

/** Generates transactions. No element is appended to the same key twice. */
export class ListWorkload {
  private readonly random: () => number;
  private readonly keys: number[] = [];
  private readonly appends: number[] = [];

  constructor(random: () => number) {
    this.random = random;
    for (let key = 0; key < activeKeyCount; key++) this.addKey();
  }

  get allKeys(): readonly number[] {
    return [...this.appends.keys()];
  }

  next(): MicroOperation[] {
    return Array.from({ length: 1 + Math.floor(this.random() * maxOperations) }, () => this.nextOperation());
  }

  private nextOperation(): MicroOperation {
    const index = Math.floor(this.random() * this.keys.length);
    const key = this.keys[index]!;
    if (this.random() < 0.5) return ["r", key, null];
    const element = ++this.appends[key]!;
    if (element >= maxAppends) {
      this.keys.splice(index, 1);
      this.addKey();
    }
    return ["append", key, element];
  }

  private addKey(): void {
    this.keys.push(this.appends.length);
    this.appends.push(0);
  }
}

/** Records transactions as they begin and end. */
export class ListHistory {
  private readonly transactions: Transaction[] = [];
  /**
   * Each client's session number. After a transaction with an unknown outcome, the client starts a new session, because
   * that transaction may still take effect after its later ones.
   */
  private readonly sessions = new Map<string, number>();

  get history(): History {
    return { transactions: this.transactions };
  }

  /** The number of transactions that have begun. */
  get count(): number {
    return this.transactions.length;
  }

  /**
   * Records that a transaction begins. Returns a function that takes the reply, or `undefined` if there is none, and
   * returns the outcome.
   */
  begin(client: string, txn: readonly MicroOperation[]): (reply: Body | undefined) => Transaction["outcome"] {
    const index = this.transactions.length;
    const session = this.sessions.get(client) ?? 0;
    const transaction: Transaction = {
      id: `T${index + 1}`,
      session: `${client}.${session}`,
      outcome: "unknown",
      operations: txn.filter(([kind]) => kind === "append").map(toOperation),
      beganAt: performance.now(),
    };
    this.transactions.push(transaction);
    return (reply) => {
      const outcome = classifyReply(reply);
      if (outcome === "unknown") this.sessions.set(client, session + 1);
      else this.transactions[index] = { ...transaction, ...readOperations(reply), outcome, endedAt: performance.now() };
      return outcome;
    };
  }
}

function classifyReply(reply: Body | undefined): Transaction["outcome"] {
  if (reply?.type === "txn_ok") return "committed";
  return reply?.type === "error" && isDefinite(reply["code"]) ? "aborted" : "unknown";
}

function readOperations(reply: Body | undefined): Partial<Pick<Transaction, "operations">> {
  return reply?.type === "txn_ok" ? { operations: (reply["txn"] as unknown[][]).map(toOperation) } : {};
}

function toOperation([kind, key, value]: readonly unknown[]): Operation {
  if (kind === "append") return { kind, key: String(key), value: value as number };
  return { kind: "list", key: String(key), values: (value ?? []) as number[] };
}
