/** The schedule of a failing run, kept so that it can be replayed once the code is fixed. */
import type { PlayedRun } from "@workbook/adversary/play";
import type { NarratedRun } from "@workbook/diagram/board";
import type { Choice } from "@workbook/harness";
import { budgetsOf, isLinkFault } from "@workbook/harness/internal";
import { decodeToken } from "@workbook/token";

/** A message's sender, receiver and kind, such as "1 0 vote". Browsers have stored grades in this format. */
type MessageIdentity = string;

export interface Schedule {
  readonly token: string;
  /**
   * What each message was, by its number. A token has only the numbers, and other code may give them to other messages.
   */
  readonly messages: Readonly<Record<number, MessageIdentity>>;
}

export function toSchedule(token: string, run: NarratedRun): Schedule {
  return { token, messages: identifyMessages(run) };
}

/** True if two schedules break the same property with the same faults. False if a token can't be decoded. */
export function isSameStory(left: Schedule, right: Schedule): boolean {
  const summarize = ({ token, messages }: Schedule) => {
    const { choices, violation } = decodeToken(token);
    return [violation?.property, ...listFaults(choices, messages)].join();
  };

  try {
    return summarize(left) === summarize(right);
  } catch {
    return false;
  }
}

/**
 * True if a replayed run has every fault of a schedule. With changed code, the replay may end early, or a fault may hit
 * a different message.
 */
export function showsFaultsOf(
  { choices, run }: Pick<PlayedRun, "choices" | "run">,
  { token, messages }: Schedule,
): boolean {
  const shownFaults = listFaults(choices, identifyMessages(run));
  return listFaults(decodeToken(token).choices, messages).every((fault) => shownFaults.includes(fault));
}

/**
 * The distinct faults, sorted. A loss or a duplicate names its kind of message, because a lost request isn't a lost
 * reply.
 */
function listFaults(choices: readonly Choice[], messages: Schedule["messages"]): string[] {
  const faults = choices.flatMap((choice) =>
    "message" in choice && isLinkFault(choice.kind)
      ? `${choice.kind} ${readKind(messages[choice.message])}`
      : budgetsOf(choice),
  );
  return [...new Set(faults)].sort();
}

/**
 * Identifies each message by its sender, its receiver and the first word of its label. Its values may change with the
 * fix.
 */
export function identifyMessages({ arrows }: NarratedRun): Schedule["messages"] {
  return Object.fromEntries(
    arrows.map(({ message, sender, receiver, label }) => {
      const [kind] = label.split(/\W/);
      return [message, `${sender} ${receiver} ${kind}`];
    }),
  );
}

function readKind(identity: MessageIdentity | undefined): string | undefined {
  const [_sender, _receiver, kind] = identity?.split(" ") ?? [];
  return kind;
}
