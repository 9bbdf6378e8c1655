/** The guarantees of the receiver and the sender. Each requirement checks them all. */
import { type Always, eventually, type Goal } from "@workbook/harness";
import { conserved, exactlyOnce } from "@workbook/properties";
import { allAnswered, truthfulAnswers } from "./answers.ts";
import { mismatchIsEarned, nobodyHasToWait } from "./keys.ts";
import { effectsByAmount, effectsByKey, money } from "./ledger.ts";
import { truthfulOutcomes } from "./outcomes.ts";
import { givesUpAtPatience } from "./patience.ts";
import { pausesAfterConflict } from "./pauses.ts";
import { movesWhatWasAsked, receiptsAreTheBanks } from "./receipts.ts";
import { eachRequestIsAnswered } from "./replies.ts";
import { oneAfterAnother } from "./turns.ts";

/** For runs with the learner's receiver and any sender. */
export const receiverInvariants: readonly Always[] = [
  exactlyOnce(effectsByKey),
  truthfulAnswers,
  receiptsAreTheBanks,
  movesWhatWasAsked,
  mismatchIsEarned,
  nobodyHasToWait,
];

/** The end of each run of a client with the learner's receiver. */
export const receiverGoals: readonly Goal[] = [allAnswered, eachRequestIsAnswered, conserved(eventually, money)];

/**
 * For runs with one of your senders and any receiver. The runs with two crashes leave these out: they have only
 * one payment, and would need over 50% more states.
 */
export const senderInvariants: readonly Always[] = [pausesAfterConflict, oneAfterAnother, givesUpAtPatience];

/**
 * For runs with your receiver and one sender of yours. The sender chooses the keys, so effects count by their amount,
 * too.
 */
export const endToEndInvariants: readonly Always[] = [
  ...receiverInvariants,
  exactlyOnce(effectsByAmount),
  truthfulOutcomes,
];

/** @deprecated Use `receiverInvariants`. @hidden */
export const receiverIsRight = receiverInvariants;

/** @deprecated Use `senderInvariants`. @hidden */
export const senderIsRight = senderInvariants;

/** @deprecated Use `endToEndInvariants`. @hidden */
export const bothAreRight = endToEndInvariants;

/** @deprecated Use `receiverGoals`. @hidden */
export const allIsSettled = receiverGoals;
