/** Compares the receiver's answers under each key with the requests under that key and with the bank's ledger. */
import { type Always, always, type Monitor, type Observed } from "@workbook/harness";
import { fieldOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import type { Movement } from "#given/bank.ts";
import type { Answer, Credit, Debit, Entry, Request } from "#given/messages.ts";
import { entriesOf } from "./ledger.ts";

/** The requests, answers and payments of one key. */
interface Account {
  /** The charges that were asked for, each by its cents and its account. */
  readonly asked: readonly string[];
  /** A refund was asked for. */
  readonly unwanted?: true;
  /** The amount and account of the first debit or ledger entry with this key. All later ones must match it. */
  readonly charge?: string;
  /** The number of the bank's debit. */
  readonly receipt?: number;
  /** The bank has credited the money back. */
  readonly returned?: true;
  readonly declined?: true;
}

interface Books {
  readonly accounts: PersistentRecord<Account>;
  /** The length of the bank's ledger. The number of a movement is its receipt. */
  readonly moved: number;
  /** The first movement of money that nobody asked for, as an error message. */
  readonly unasked?: string;
  /** The first answer that the bank's ledger does not bear out, as an error message. */
  readonly untrue?: string;
}

const emptyAccount: Account = { asked: [] };

const books: Monitor<Books> = {
  name: "the bank's receipts",
  watches: ["stable", "compact", "send"],
  initial: () => ({ accounts: noFields, moved: 0 }),
  observe: (before, event) => {
    if (event.kind === "send") return afterSend(before, event);
    if (event.kind === "stable" && event.node === "bank")
      return afterBankRecord(before, event.record as unknown as Movement);
    return entriesOf(event).reduce((now, entry) => checkAmount(now, entry), before);
  },
};

function afterSend(before: Books, { node, message }: Extract<Observed, { readonly kind: "send" }>): Books {
  if (node === "bank") return before;
  if (node === "receiver") {
    if (before.untrue !== undefined) return before;

    const untrue = findFalseReceipt(before, message as unknown as Answer);
    return untrue === undefined ? before : { ...before, untrue };
  }

  const request = message as unknown as Request;
  const account = accountOf(before, request.key);
  if (request.type === "refund")
    return account.unwanted ? before : withAccount(before, request.key, { unwanted: true });

  const description = describeCharge(request);
  if (account.asked.includes(description)) return before;
  return withAccount(before, request.key, { asked: [...account.asked, description].sort() });
}

function afterBankRecord(before: Books, movement: Movement): Books {
  const { type, key } = movement;
  const next = { ...before, moved: before.moved + 1 };
  if (type === "declined") return withAccount(next, key, { declined: true });

  const noted = withAccount(next, key, type === "debit" ? { receipt: next.moved } : { returned: true });
  return checkAmount(noted, movement);
}

/** A charge has to be one that was asked for. A refund has to give back what was charged. */
function checkAmount(before: Books, movement: Debit | Credit | Entry): Books {
  const isCharge = movement.type === "entry" ? movement.kind === "charge" : movement.type === "debit";
  const { asked, charge } = accountOf(before, movement.key);
  const description = describeCharge(movement);
  if (before.unasked || description === charge) return before;
  if (isCharge && charge === undefined && asked.includes(description))
    return withAccount(before, movement.key, { charge: description });

  const requested = isCharge ? asked.join(" or ") : "";
  const expected = charge ?? (requested || "nothing");
  const where = movement.type === "entry" ? "in the ledger" : "at the bank";
  const kind = isCharge ? "charge" : "refund";
  return {
    ...before,
    unasked: `the ${kind} with key ${movement.key} ${where} is for ${description} instead of ${expected}`,
  };
}

function findFalseReceipt(books: Books, answer: Answer): string | undefined {
  const { type, key } = answer;
  if (type === "mismatch" || type === "conflict") return undefined;

  const { receipt, returned, declined, unwanted } = accountOf(books, key);
  if (type === "charged" && receipt !== answer.receipt)
    return `the charge with key ${key} was answered with receipt ${answer.receipt}, but the bank issued a different one`;
  if (type === "refused" && !declined && !unwanted)
    return `the charge with key ${key} was refused, but the bank didn't decline it`;
  if (type !== "refunded" || receipt === undefined || returned) return undefined;
  return `the charge with key ${key} was reported as refunded, but the bank has not given the money back`;
}

function describeCharge({ account, cents }: { readonly account: string; readonly cents: number }): string {
  return `${cents} cents on ${account}'s account`;
}

function accountOf({ accounts }: Books, key: string): Account {
  return fieldOf(accounts, key) ?? emptyAccount;
}

function withAccount(books: Books, key: string, change: Partial<Account>): Books {
  return { ...books, accounts: withField(books.accounts, key, { ...accountOf(books, key), ...change }) };
}

/**
 * The bank's ledger backs each response: `charged` carries the bank's receipt, `refused` follows a declined debit or a
 * request for a refund, and `refunded` means that any debit has been credited back.
 */
export const receiptsAreTheBanks: Always = always(
  "the bank's receipts",
  books,
  ({ untrue }) => untrue && { code: "false-receipt", sentence: untrue, subjects: [] },
);

/** Each charge was asked for under its key, and each refund gives back what was charged, to the same account. */
export const movesWhatWasAsked: Always = always(
  "the right money",
  books,
  ({ unasked }) => unasked && { code: "wrong-amount", sentence: unasked, subjects: [] },
);
