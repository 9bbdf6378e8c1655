/**
 * Converts Jepsen's histories, in which an invocation and its completion are separate entries, and only their order
 * counts.
 */
import type { History, Operation, RegisterOperation, Transaction } from "@workbook/properties";
import * as z from "zod";
import { parse } from "./validation.ts";

/** An entry of a Jepsen history, as in its JSON form. Other fields, such as `time` and `index`, are ignored. */
export interface JepsenOperation {
  /** `invoke`, and then `ok` if it took effect, `fail` if it didn't, or `info` if that is unknown. */
  readonly type: string;
  /** The client. The entries of `"nemesis"` are skipped, and so is any `info` that completes nothing. */
  readonly process: number | string;
  /** For a register, `read`, `write` or `cas`. */
  readonly f?: string;
  /**
   * For a register, its value, or `[expected, value]` for `cas`. For a transaction, a list such as
   * `[["append", "x", 1], ["r", "x", [1]]]`.
   */
  readonly value?: unknown;
  /** The register, if there are several. Jepsen's `[key, value]` tuples work too. */
  readonly key?: unknown;
}

/** An invocation with its completion. The times are positions in the history. */
interface Call {
  readonly invocation: JepsenOperation;
  readonly invokedAt: number;
  completion?: JepsenOperation;
  returnedAt?: number;
}

export function isJepsen(history: unknown): history is readonly JepsenOperation[] {
  return Array.isArray(history) && history.some((entry) => "process" in Object(entry) && "type" in entry);
}

const name = z.union([z.string(), z.number()]);
/** An array would be taken for a tuple or a list. */
const datum = z.union([name, z.record(z.string(), z.unknown())]);
const entrySchema = z.object({ type: z.enum(["invoke", "ok", "fail", "info"]), process: name });

function pairCalls(history: readonly JepsenOperation[]): Call[] {
  const calls: Call[] = [];
  const pendingCalls = new Map<unknown, Call>();
  for (const [index, entry] of history.entries()) {
    if (entry?.process === "nemesis") continue;

    const { type, process } = parse(entrySchema, entry, `entry ${index} of the history`);
    const call = pendingCalls.get(process);

    if (type === "invoke" && !call) {
      const newCall = { invocation: entry, invokedAt: index };
      calls.push(newCall);
      pendingCalls.set(process, newCall);
    } else if (type !== "invoke" && call) {
      call.completion = entry;
      call.returnedAt = index;
      pendingCalls.delete(process);
    } else if (type !== "info") {
      const problem = call ? `invokes again before entry ${call.invokedAt} has completed` : "has no invoke to complete";
      throw new TypeError(`In entry ${index} of the history: process ${process} ${problem}. List the entries in order`);
    }
  }
  return calls;
}

/** A call that ended with `info`, or never ended, may or may not have taken effect. */
function outcomeOf<const Outcome>(
  completion: Call["completion"],
  names: { ok: Outcome; fail: Outcome },
): Outcome | "unknown" {
  const type = completion?.type;
  return type === "ok" || type === "fail" ? names[type] : "unknown";
}

/** Only `ok` has a result. Any other completion may have an error in place of its value. */
function readValue<T>(schema: z.ZodType<T>, { invocation, invokedAt, completion, returnedAt }: Call): T {
  const isUpdate = invocation.f === "write" || invocation.f === "cas";
  const hasResult = completion?.type === "ok" && !isUpdate;
  const { value = null } = hasResult ? completion : invocation;
  return parse(schema, value, `the value of entry ${hasResult ? returnedAt : invokedAt} of the history`);
}

/** A value for the only register, or a tuple with the register's key. */
function keyed<T>(schema: z.ZodType<T>, expected: string) {
  const tuple = z.tuple([name, schema]).transform(([key, value]) => ({ key, value }));
  const bare = schema.transform((value) => ({ key: undefined, value }));
  return z.union([bare, tuple], `expected ${expected}, or [key, ${expected}]`);
}

const valueSchema = keyed(datum.nullable(), "a string, a number, an object or null");
const casSchema = keyed(z.tuple([datum.nullable(), datum.nullable()]), "[expected, value]");
const functionSchema = z.enum(["read", "write", "cas"]);

export function toRegisterHistory(history: readonly JepsenOperation[]): RegisterOperation<unknown>[] {
  return pairCalls(history).map((call): RegisterOperation<unknown> => {
    const { invocation, invokedAt, completion, returnedAt } = call;
    const f = parse(functionSchema, invocation.f, `the f of entry ${invokedAt} of the history`);
    const outcome = outcomeOf(completion, { ok: "ok", fail: "failed" });
    const common = (key: unknown = invocation.key ?? "register") =>
      ({
        session: `process ${invocation.process}`,
        key: `${key}`,
        invokedAt,
        outcome,
        ...(returnedAt && { returnedAt }),
      }) as const;

    if (f === "cas") {
      const { key, value } = readValue(casSchema, call);
      return { ...common(key), kind: "cas", expected: value[0], value: value[1], result: true };
    }

    const { key, value } = readValue(valueSchema, call);
    return f === "read" ? { ...common(key), kind: "read", result: value } : { ...common(key), kind: "write", value };
  });
}

const transactionSchema = z.array(
  z.union(
    [
      z.tuple([z.enum(["append", "w"]), name, datum]),
      z.tuple([z.literal("r"), name, z.union([datum, z.array(datum)]).nullable()]),
    ],
    'expected ["r", key, value], ["w", key, value] or ["append", key, value]',
  ),
);

export function toTransactionHistory(history: readonly JepsenOperation[]): History<unknown> {
  const calls = pairCalls(history).map((call) => ({ ...call, parts: readValue(transactionSchema, call) }));

  // A read of an empty list has the value null, so only the other operations show which keys hold lists.
  const parts = calls.flatMap((call) => call.parts);
  const listKeys = new Set(
    parts.filter(([f, , value]) => f === "append" || Array.isArray(value)).map(([, key]) => `${key}`),
  );

  const transactions = calls.map(({ invocation, invokedAt, completion, returnedAt, parts }): Transaction<unknown> => {
    const outcome = outcomeOf(completion, { ok: "committed", fail: "aborted" });
    const operations = parts.flatMap(([f, name, value]): Operation<unknown>[] => {
      const key = `${name}`;
      if (f !== "r") return [{ kind: f === "w" ? "write" : "append", key, value }];
      if (outcome !== "committed") return [];
      if (Array.isArray(value)) return [{ kind: "list", key, values: value }];
      return [value === null && listKeys.has(key) ? { kind: "list", key, values: [] } : { kind: "read", key, value }];
    });

    const end = outcome !== "unknown" && { session: `process ${invocation.process}`, endedAt: returnedAt! };
    return { id: `T${invokedAt}`, outcome, operations, beganAt: invokedAt, ...end };
  });
  return { transactions };
}
