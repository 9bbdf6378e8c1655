/** The schedule of a failing run, kept so that it can be replayed once the code is fixed. */
import type { NarratedRun } from "@workbook/diagram/board";
import { budgetsOf } from "@workbook/harness/internal";
import { decodeToken } from "@workbook/token";

export interface Schedule {
  readonly token: string;
  /** What each message was, by its number. A token has only the numbers, and other code may give them to other messages. */
  readonly messages: Readonly<Record<number, string>>;
}

export function toSchedule(token: string, run: NarratedRun): Schedule {
  return { token, messages: identifyMessages(run) };
}

/** True if a token's run has every kind of fault that another's has. A token that can't be read has none of them. */
export function hasFaultsOf(token: string, other: string): boolean {
  try {
    const faults = new Set(listFaults(token));
    return listFaults(other).every((fault) => faults.has(fault));
  } catch {
    return false;
  }
}

function listFaults(token: string): string[] {
  return decodeToken(token).choices.flatMap(budgetsOf);
}

/** Identifies each message by its sender, its receiver and the first word of its label. Its values may change with the fix. */
export function identifyMessages({ arrows }: NarratedRun): Schedule["messages"] {
  return Object.fromEntries(
    arrows.map(({ message, sender, receiver, label }) => [message, `${sender} ${receiver} ${/\w*/.exec(label)}`]),
  );
}
