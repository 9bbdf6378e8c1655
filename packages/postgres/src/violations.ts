/** Checks the final state of a crash run for atomicity, agreement and termination. [BHG87 ch. 7] */
import type { Decision } from "@workbook/harness";
import { type CrashPlan, type FinalState, participantId, type Scenario } from "./crash-run.ts";

/** The outcome of a transfer, as the accounts show it. "torn" is a violation of atomicity. */
export type TransferOutcome = Decision | "torn";

/** The outcome that the databases show. A transaction in doubt has not changed anything that a reader sees. */
export function classifyTransfer({ balances, changes }: Scenario, ending: FinalState): TransferOutcome {
  const deltas = ending.balances.map((balance, index) => balance - balances[index]!);
  if (deltas.every((change) => change === 0)) return "abort";
  return deltas.every((change, index) => change === changes[index]) ? "commit" : "torn";
}

/** The violations at the end of a run, as messages that say what is wrong, where, and what to do. */
export function violationsOf(scenario: Scenario, plan: CrashPlan, ending: FinalState): string[] {
  if (ending.isCutOff) return [...ending.faults];
  return [
    ...ending.faults,
    ...checkCrashReached(plan, ending),
    ...checkNoneInDoubt(ending),
    ...checkAtomicity(scenario, ending),
    ...checkAgreement(scenario, ending),
    ...checkFailureFreeOutcome(scenario, plan, ending),
  ];
}

function checkCrashReached({ crashAfter = 0 }: CrashPlan, { effects }: FinalState): string[] {
  if (effects.length >= crashAfter) return [];
  return [
    `It has only ${effects.length} effects in this run, so it did not crash: the steps of a coordinator may depend only on its messages, timers and log.`,
  ];
}

function checkNoneInDoubt(ending: FinalState): string[] {
  const participants = ending.inDoubt.flatMap((transactions, index) =>
    transactions.length > 0 ? [participantId(index)] : [],
  );
  if (participants.length === 0) return [];
  return [
    `In doubt forever: ${participants.join(" and ")} voted Yes and never heard the outcome; pg_prepared_xacts has the transaction, and it holds its locks. Send the decision until every participant has acknowledged it, even after a restart, and answer inquiries.`,
  ];
}

function checkAtomicity(scenario: Scenario, ending: FinalState): string[] {
  if (classifyTransfer(scenario, ending) !== "torn") return [];
  const sum = (balances: readonly number[]) => balances.reduce((total, balance) => total + balance, 0);
  const accounts = ending.balances.map((balance, index) => {
    const before = scenario.balances[index]!;
    return `${participantId(index)} ${balance === before ? `kept ${before}` : `went from ${before} to ${balance}`}`;
  });
  return [
    `The transfer is torn: ${accounts.join(", ")}; the total was ${sum(scenario.balances)} and is now ${sum(ending.balances)}. One database committed and one did not: force the decision to the log before you send it, and send the same decision after a restart.`,
  ];
}

function checkAgreement(scenario: Scenario, ending: FinalState): string[] {
  const decisions = [...new Set(ending.decisions)];
  if (decisions.length > 1)
    return [
      `It decided ${ending.decisions.join(", then ")}. A decision also binds a coordinator that restarts: read the log before you decide.`,
    ];
  const outcome = classifyTransfer(scenario, ending);
  const isUnresolved = outcome === "torn" || ending.inDoubt.some((transactions) => transactions.length > 0);
  if (isUnresolved || outcome === (decisions[0] ?? "abort")) return [];
  const decisionText = decisions[0] ? `decided ${decisions[0]}` : "decided nothing";
  return [
    `It ${decisionText}, but the databases show ${outcome}: send the participants the decision that you pass to ctx.decide.`,
  ];
}

/** Without a crash, the outcome must be the expected one. */
function checkFailureFreeOutcome(scenario: Scenario, { crashAfter }: CrashPlan, ending: FinalState): string[] {
  if (crashAfter !== undefined || classifyTransfer(scenario, ending) === scenario.outcome) return [];
  return [`Nothing failed, but the outcome is not ${scenario.outcome}: look at how your onVote counts the votes.`];
}
