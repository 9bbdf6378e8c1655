/**
 * Checks that each sender works through its list of payments in order. Senders make up their own keys, so the monitor
 * matches keys to payments by position: the first key that a sender uses belongs to its first payment, and so on.
 */
import {
  type Always,
  always,
  type Diagnosis,
  eventually,
  type Goal,
  type Monitor,
  type NodeId,
} from "@workbook/harness";
import { fieldOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import type { Answer, Outcome, Request } from "#given/messages.ts";
import { type Payment, patience } from "#given/payments.ts";

/** A payment that its sender has requested. */
interface Begun {
  readonly key: string;
  /** The definite responses that the sender has received. */
  readonly heard: readonly Answer["type"][];
  /** How many times the sender has requested this charge since it last restarted. */
  readonly charges: number;
  readonly gaveUp?: true;
  /** The outcome that the sender has reported. */
  readonly shown?: Outcome["outcome"];
}

interface Progress {
  readonly begun: readonly Begun[];
  /** The `conflict` responses since the last restart. After each, the sender may send `patience` more requests. */
  readonly conflicts: number;
}

interface Senders {
  readonly all: PersistentRecord<Progress>;
  /** The sender of each key. */
  readonly owners: PersistentRecord<NodeId>;
  readonly broken?: Diagnosis;
}

const atStart: Progress = { begun: [], conflicts: 0 };

/**
 * Returns an invariant and a goal. The invariant is the lesson's rules 7 and 8: each payment keeps a key of its own,
 * and giving up is final. The goal is that each sender reports an outcome for all its payments.
 */
export function listsAreFollowed(lists: Readonly<Record<NodeId, readonly Payment[]>>): [Always, Goal] {
  const senders: Monitor<Senders> = {
    name: "lists of payments",
    watches: ["send", "deliver", "emit", "crash"],
    initial: () => ({ all: noFields, owners: noFields }),
    observe: (before, event) => {
      const { node } = event;
      const list = lists[node];
      if (!list || before.broken) return before;

      const progress = fieldOf(before.all, node) ?? atStart;
      const next = (now: Progress | Diagnosis, owners = before.owners): Senders =>
        "code" in now
          ? { ...before, broken: { ...now, sentence: `${node} ${now.sentence}`, subjects: [node] } }
          : { all: withField(before.all, node, now), owners };
      if (event.kind === "deliver") return next(afterResponse(progress, event.message as unknown as Answer));
      if (event.kind === "emit") return next(afterOutcome(progress, list, event.observation as unknown as Outcome));
      // A crash resets the sender's counts.
      if (event.kind !== "send")
        return next({ begun: progress.begun.map((payment) => ({ ...payment, charges: 0 })), conflicts: 0 });

      const request = event.message as unknown as Request;
      const owner = fieldOf(before.owners, request.key) ?? node;
      if (owner !== node)
        return next({
          code: "key-of-another-sender",
          sentence: `used the key ${request.key}, which ${owner} has used for another saga`,
        });
      return next(afterRequest(progress, list, request), withField(before.owners, request.key, node));
    },
  };

  const missing = ({ all }: Senders) => {
    for (const [sender, list] of Object.entries(lists)) {
      const open = list.find((_, index) => !fieldOf(all, sender)?.begun[index]?.shown);
      if (open)
        return {
          code: "outcome-unreported",
          sentence: `${sender} never reports the outcome of the payment "${open.step}"`,
          nodes: [sender],
        };
    }
    return undefined;
  };

  return [
    always("the list of payments", senders, ({ broken }) => broken),
    eventually("an outcome of every payment", senders, (state) => missing(state) === undefined, missing),
  ];
}

function afterResponse(progress: Progress, { type, key }: Answer): Progress {
  if (type === "conflict") return { ...progress, conflicts: progress.conflicts + 1 };
  return {
    ...progress,
    begun: progress.begun.map((payment) =>
      payment.key === key ? { ...payment, heard: [...payment.heard, type] } : payment,
    ),
  };
}

/** If the request breaks a rule, returns a diagnosis. The caller prefixes its sentence with the sender's name. */
function afterRequest(progress: Progress, list: readonly Payment[], request: Request): Progress | Diagnosis {
  const { key } = request;
  const index = progress.begun.findIndex((payment) => payment.key === key);
  if (index < 0) {
    if (progress.begun.at(-1)?.heard.length === 0)
      return {
        code: "new-key-too-early",
        sentence: `used the new key ${key} before it had a response for the previous one`,
      };
    if (progress.begun.length === list.length)
      return { code: "too-many-keys", sentence: `used more keys than it has payments: ${key}` };
    return afterRequest({ ...progress, begun: [...progress.begun, { key, heard: [], charges: 0 }] }, list, request);
  }

  const { step, account, cents } = list[index]!;
  const { charges, gaveUp, shown } = progress.begun[index]!;
  if (request.type === "refund")
    return shown === "paid"
      ? { code: "refund-after-paid", sentence: `reported ${step} as paid, but also requested its refund` }
      : updatePayment(progress, index, { gaveUp: true });
  if (request.account !== account || request.cents !== cents)
    return {
      code: "key-of-another-payment",
      sentence: `asked for ${request.cents} cents from ${request.account} using the key of ${step}, which is for ${cents} cents from ${account}`,
    };
  if (gaveUp)
    return { code: "charge-after-giving-up", sentence: `asked for the charge of ${step} after it had given up` };
  if (charges >= patience * (1 + progress.conflicts))
    return {
      code: "too-many-requests",
      sentence: `sent ${charges + 1} requests using the key of ${step}: either it didn't give up, or two payments share this key`,
    };
  return updatePayment(progress, index, { charges: charges + 1 });
}

/** Like `afterRequest`, for a reported outcome. It must match a response that the sender has received. */
function afterOutcome(
  progress: Progress,
  list: readonly Payment[],
  { type, step, outcome }: Outcome,
): Progress | Diagnosis {
  if (type !== "outcome") return progress;

  const index = list.findIndex((payment) => payment.step === step);
  const begun = progress.begun[index];
  if (!begun)
    return {
      code: "outcome-not-requested",
      sentence: `reported ${step} as ${outcome} without requesting it with its own key`,
    };
  if (begun.shown && begun.shown !== outcome)
    return { code: "outcome-changed", sentence: `reported ${step} as ${begun.shown}, and then as ${outcome}` };

  const { heard, gaveUp } = begun;
  if (outcome !== "withdrawn" && gaveUp)
    return { code: "outcome-after-giving-up", sentence: `reported ${step} as ${outcome} after giving up on it` };

  const answer = ({ paid: "charged", refused: "refused", withdrawn: "refunded" } as const)[outcome];
  if (!heard.includes(answer))
    return {
      code: "outcome-not-received",
      sentence: `reported ${step} as ${outcome} without having received ${answer}`,
    };
  return updatePayment(progress, index, { shown: outcome });
}

function updatePayment(progress: Progress, index: number, change: Partial<Begun>): Progress {
  return { ...progress, begun: progress.begun.with(index, { ...progress.begun[index]!, ...change }) };
}
