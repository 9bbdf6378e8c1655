/** When the receiver must respond `mismatch` or `conflict`, and that it works on different keys concurrently. */
import {
  type Always,
  always,
  type Diagnosis,
  eventually,
  type Goal,
  type Monitor,
  type Observed,
  sometimes,
} from "@workbook/harness";
import { fieldOf, fieldsOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import type { Movement } from "#given/bank.ts";
import type { Answer, Charge, Credit, Debit, Request } from "#given/messages.ts";
import { entriesOf } from "./ledger.ts";

interface Mismatches {
  /** The account and cents of the charges under each key, or `several` once they differ. */
  readonly come: PersistentRecord<string>;
  /** A key that got `mismatch` although no two different charges had arrived with it. */
  readonly unearned?: string;
}

const mismatches: Monitor<Mismatches> = {
  name: "mismatches",
  watches: ["deliver", "send"],
  initial: () => ({ come: noFields }),
  observe: (before, event) => {
    const message = event.node === "receiver" ? messageOf(event) : undefined;
    if (message?.type === "charge") {
      const charge = describeCharge(message);
      const known = fieldOf(before.come, message.key) ?? charge;
      return { ...before, come: withField(before.come, message.key, known === charge ? charge : "several") };
    }
    if (message?.type !== "mismatch" || before.unearned !== undefined) return before;

    const { key } = message;
    return fieldOf(before.come, key) === "several" ? before : { ...before, unearned: key };
  },
};

/** The receiver answers `mismatch` only if two different requests have come under the key. */
export const mismatchIsEarned: Always = always("an earned mismatch", mismatches, ({ unearned: key }) => {
  return (
    key !== undefined && {
      code: "needless-mismatch",
      sentence: `the receiver responded mismatch for ${key}, but no different request has arrived with that key`,
      subjects: ["receiver"],
    }
  );
});

interface KeyUsage {
  /** How often each distinct charge has arrived with this key. A charge is identified by its account and cents. */
  readonly come: PersistentRecord<number>;
  /** Account and cents of the charge for which the receiver has asked the bank. */
  readonly begun: string | undefined;
  /** The number of the receiver's `charged` and `refused` answers. */
  readonly answered: number;
  /** The number of its `mismatch` answers. */
  readonly mismatched: number;
  /** True while the latest request is a charge that differs from `begun`, and `put off` once that got `conflict`. */
  readonly other: true | "put off" | undefined;
  /** The type of the latest message with this key that the receiver has sent or received. */
  readonly latest: Message["type"] | undefined;
}

const unused: KeyUsage = {
  come: noFields,
  begun: undefined,
  answered: 0,
  mismatched: 0,
  other: undefined,
  latest: undefined,
};

interface KeyUsages {
  readonly all: PersistentRecord<KeyUsage>;
  /** For each key, how many requests are still owed a `mismatch`. After a crash, the receiver owes none. */
  readonly owed: PersistentRecord<number>;
  readonly wrong: Diagnosis | undefined;
}

const uses: Monitor<KeyUsages> = {
  name: "uses of keys",
  watches: ["deliver", "send", "crash"],
  initial: () => ({ all: noFields, owed: noFields, wrong: undefined }),
  observe: (before, event) => {
    if (event.node !== "receiver") return before;
    if (event.kind === "crash") return { ...before, owed: noFields };

    const message = messageOf(event);
    if (message?.key === undefined) return before; // A reply of the bank.

    const { type, key } = message;
    const use = afterMessage(fieldOf(before.all, key) ?? unused, message);
    const needsMismatch = type === "charge" && use.other !== undefined;
    const owed = (fieldOf(before.owed, key) ?? 0) + Number(needsMismatch) - Number(type === "mismatch");
    return {
      all: withField(before.all, key, use),
      owed: withField(before.owed, key, owed > 0 ? owed : undefined),
      wrong: before.wrong ?? findWrongResponse(key, use),
    };
  },
};

function findWrongResponse(key: string, { come, begun, answered, mismatched, other }: KeyUsage): Diagnosis | undefined {
  if (begun === undefined) return undefined;
  if (other === "put off")
    return {
      code: "conflict-instead-of-mismatch",
      sentence: `a different request with key ${key} got conflict instead of mismatch`,
      subjects: [],
    };

  const matchingRequests = fieldOf(come, begun) ?? 0;
  if (answered > matchingRequests)
    return {
      code: "response-instead-of-mismatch",
      sentence: `a different request with key ${key} got the original request's response instead of mismatch`,
      subjects: [],
    };

  const differentRequests = fieldsOf(come).reduce((sum, [, count]) => sum + count, -matchingRequests);
  if (mismatched <= differentRequests) return undefined;

  const sentence = `a retry of the original request with key ${key} got mismatch`;
  return { code: "mismatch-for-a-retry", sentence, subjects: [] };
}

type Message = Request | Answer | Debit | Credit;

function messageOf(event: Observed): Message | undefined {
  return event.kind === "deliver" || event.kind === "send" ? (event.message as unknown as Message) : undefined;
}

/** Builds the result without spreads, which are slow for objects whose fields come and go. */
function afterMessage({ come, begun, answered, mismatched, other, latest }: KeyUsage, message: Message): KeyUsage {
  // The same response twice in a row may be meant for one request, so it counts once.
  const isRepeat = message.type === latest;

  switch (message.type) {
    case "charged":
    case "refused":
      if (!isRepeat) answered++;
      break;
    case "debit":
      begun = describeCharge(message);
      break;
    case "conflict":
      if (other) other = "put off";
      break;
    case "mismatch":
      if (!isRepeat) mismatched++;
      other = undefined;
      break;
    case "refund":
      other = undefined;
      break;
    case "charge": {
      const charge = describeCharge(message);
      come = withField(come, charge, (fieldOf(come, charge) ?? 0) + 1);
      other = begun !== undefined && begun !== charge ? true : undefined;
    }
  }
  return { come, begun, answered, mismatched, other, latest: message.type };
}

function describeCharge({ account, cents }: Charge | Debit): string {
  return `${account} ${cents}`;
}

/**
 * Once the receiver has sent a charge to the bank, only retries of that charge may get `charged` or `refused`, and any
 * other charge with its key must get `mismatch`. A response names only the key, not the request, so this compares the
 * number of responses of each kind with the number of requests. Use it only where different charges share a key.
 */
export const responsesMatchRequests: Always = always("an answer to the right request", uses, ({ wrong }) => wrong);

/** Every charge that differs from the one begun with its key gets `mismatch`, unless the receiver crashes. */
export const reportsEveryMismatch: Goal = eventually(
  "a mismatch for each other request under a known key",
  uses,
  ({ owed }) => owed === noFields,
  ({ owed }) => ({
    code: "mismatch-unreported",
    sentence: `the receiver never responds mismatch to a different charge with key ${fieldsOf(owed)[0]?.[0]}`,
    nodes: ["receiver"],
  }),
);

/** How far the receiver has got with a key. It may respond `conflict` only while `charging` or `refunding`. */
type Work = "first request" | "charging" | "answered" | "refunding" | "refunded";

interface Conflicts {
  readonly work: PersistentRecord<Work>;
  readonly unearned?: string;
}

const conflicts: Monitor<Conflicts> = {
  name: "conflicts",
  watches: ["deliver", "send"],
  initial: () => ({ work: noFields }),
  observe: (before, event) => {
    const message = event.node === "receiver" ? messageOf(event) : undefined;
    if (message?.key === undefined || before.unearned !== undefined) return before;

    const { type, key } = message;
    const work = fieldOf(before.work, key);
    if (type !== "conflict") return { work: withField(before.work, key, workAfter(work, type)) };
    if (work === "charging" || work === "refunding") return before;

    const why =
      work === "answered" || work === "refunded" ? "the bank had already replied" : "it had never seen that key";
    return { ...before, unearned: `the receiver responded conflict for ${key}, although ${why}` };
  },
};

function workAfter(work: Work | undefined, type: Message["type"]): Work {
  if (work === undefined) return "first request";
  if (type === "refunded") return "refunded";
  if (type === "credit" || (type === "refund" && work !== "refunded")) return "refunding";
  if (work === "refunding" || work === "refunded") return work;
  if (type === "charged" || type === "refused") return "answered";

  const startsCharging = work === "first request" ? type === "charge" : type === "debit";
  return startsCharging ? "charging" : work;
}

/** The receiver responds `conflict` only while a charge or a refund with the same key is in progress. */
export const nobodyHasToWait: Always = always(
  "no conflict",
  conflicts,
  ({ unearned }) => unearned && { code: "needless-conflict", sentence: unearned, subjects: ["receiver"] },
);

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

/** The receiver sends this many debits to the bank before the first reply, unless it crashes. */
export function allAreAtTheBank(charges: number): Goal {
  const monitor: Monitor<{ readonly asked: number; readonly hasWaited?: true }> = {
    name: "charges before the first reply",
    watches: ["send", "crash"],
    initial: () => ({ asked: 0 }),
    observe: (before, event) => {
      if (before.hasWaited || before.asked === charges) return before;

      // Monitors can't see the reply to a call arrive, so stop counting debits as soon as the bank sends a reply.
      if (event.node === "bank") return { ...before, hasWaited: true };
      if (event.node !== "receiver") return before;
      if (event.kind === "send") return event.to === "bank" ? { asked: before.asked + 1 } : before;
      return { asked: charges }; // After a crash, the goal counts as reached.
    },
  };
  const missing = ({ asked }: { readonly asked: number }) => ({
    code: "charges-serialized",
    sentence: `the receiver has asked the bank about only ${asked} of ${charges} charges, and keeps the others waiting for its reply`,
    nodes: ["receiver"],
  });
  return eventually(`${charges} charges at the bank at once`, monitor, ({ asked }) => asked === charges, missing);
}
