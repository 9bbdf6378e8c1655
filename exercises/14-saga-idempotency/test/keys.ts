/** Keys that come with more than one request, and keys that come at the same time. */
import { type Always, always, type Goal, type Monitor, type Observed, sometimes } from "@workbook/harness";
import { fieldOf, fieldsOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import type { Movement } from "#given/bank.ts";
import type { Answer, Charge, Debit, Request } from "#given/messages.ts";
import { entriesOf } from "./ledger.ts";

interface Mismatches {
  /** The charges that have come, each by its key, its account and its cents. */
  readonly come: readonly string[];
  /** The key of a mismatch that no second request has earned. */
  readonly unearned?: string;
}

const mismatches: Monitor<Mismatches> = {
  name: "mismatches",
  watches: ["deliver", "send"],
  initial: () => ({ come: [] }),
  observe: (before, event) => {
    const message = event.node === "receiver" ? messageOf(event) : undefined;
    if (message?.type === "charge") {
      const request = `${message.key} ${whatOf(message)}`;
      return before.come.includes(request) ? before : { ...before, come: [...before.come, request].sort() };
    }
    if (message?.type !== "mismatch" || before.unearned !== undefined) return before;
    const { key } = message;
    return before.come.filter((it) => it.startsWith(`${key} `)).length < 2 ? { ...before, unearned: key } : before;
  },
};

/** The receiver answers `mismatch` only if two different requests have come under the key. */
export const mismatchIsEarned: Always = always("an earned mismatch", mismatches, ({ unearned: key }) => {
  return key !== undefined && `the receiver answered mismatch for ${key}, and no other request has come under that key`;
});

interface Use {
  /** Counts each request under the key. A request is known by its account and cents. */
  readonly come: Readonly<Record<string, number>>;
  /** Account and cents of the charge for which the receiver has asked the bank. */
  readonly begun?: string;
  /** The number of the receiver's `charged` and `refused` answers. */
  readonly answered: number;
  /** True while the last request is another charge than the begun one; `put off` once it has got `conflict`. */
  readonly other?: true | "put off";
}

const unused: Use = { come: {}, answered: 0 };

const uses: Monitor<PersistentRecord<Use>> = {
  name: "uses of keys",
  watches: ["deliver", "send"],
  initial: () => noFields,
  observe: (all, event) => {
    const message = event.node === "receiver" ? messageOf(event) : undefined;
    if (message?.key === undefined) return all; // A reply of the bank.
    return withField(all, message.key, used(fieldOf(all, message.key) ?? unused, message));
  },
};

function messageOf(event: Observed): Request | Answer | Debit | undefined {
  return event.kind === "deliver" || event.kind === "send" ? (event.message as unknown as Request | Answer) : undefined;
}

function used(use: Use, message: Request | Answer | Debit): Use {
  if (message.type === "charged" || message.type === "refused") return { ...use, answered: use.answered + 1 };
  if (message.type === "debit") return { ...use, begun: whatOf(message) };
  if (message.type === "conflict") return use.other ? { ...use, other: "put off" } : use;
  const { other: _, ...rest } = use;
  if (message.type !== "charge") return message.type === "refund" || message.type === "mismatch" ? rest : use;
  const what = whatOf(message);
  const come = { ...use.come, [what]: (use.come[what] ?? 0) + 1 };
  return { ...rest, come, ...(use.begun !== undefined && use.begun !== what && { other: true }) };
}

function whatOf({ account, cents }: Charge | Debit): string {
  return `${account} ${cents}`;
}

/**
 * The receiver answers `charged` or `refused` only to requests for the charge that it has begun. Any other request under its key is a
 * mismatch. An answer does not tell to which request it belongs, so this counts both. Use it only where different requests come under
 * one key.
 */
export const eachIsAnsweredHisOwn: Always = always("an answer to the right request", uses, (all) => {
  const [putOff] = fieldsOf(all, ({ other }) => other === "put off")[0] ?? [];
  if (putOff !== undefined) return `another request under ${putOff} got conflict, and not mismatch`;
  const [key] =
    fieldsOf(all, ({ begun, come, answered }) => begun !== undefined && answered > (come[begun] ?? 0))[0] ?? [];
  return key !== undefined && `another request under ${key} got the answer to the first one, and not mismatch`;
});

interface Conflicts {
  /** The number of requests under each key, up to 2. */
  readonly come: PersistentRecord<1 | 2>;
  /** The key of a conflict with no other request. */
  readonly unearned?: string;
}

const conflicts: Monitor<Conflicts> = {
  name: "conflicts",
  watches: ["deliver", "send"],
  initial: () => ({ come: noFields }),
  observe: (before, event) => {
    const message = event.node === "receiver" ? messageOf(event) : undefined;
    if (message?.key === undefined || before.unearned !== undefined) return before;
    const { type, key } = message;
    const known = fieldOf(before.come, key);
    if (event.kind === "deliver") return { come: withField(before.come, key, known ? 2 : 1) };
    return type === "conflict" && known !== 2 ? { ...before, unearned: key } : before;
  },
};

/** The first request under a key never gets `conflict`, whatever the receiver does for other keys. */
export const nobodyHasToWait: Always = always("no conflict", conflicts, ({ unearned: key }) => {
  return key !== undefined && `the receiver answered conflict for ${key}, and that key had not come before`;
});

interface AtTheBank {
  readonly debits: number;
  readonly entries: number;
}

const atTheBank: Monitor<AtTheBank> = {
  name: "charges at the bank",
  watches: ["stable", "compact"],
  initial: () => ({ debits: 0, entries: 0 }),
  observe: (before, event) => {
    if (event.node !== "bank") return { ...before, entries: before.entries + entriesOf(event).length };
    const isDebit = event.kind === "stable" && (event.record as unknown as Movement).type === "debit";
    return isDebit ? { ...before, debits: before.debits + 1 } : before;
  },
};

/** The bank has made two charges, and the receiver has not yet heard of the first. */
export const twoAreAtTheBank: Goal = sometimes("two charges at the bank at once", atTheBank, ({ debits, entries }) => {
  return debits === 2 && entries === 0;
});
