/**
 * Decides whether a search that has stopped at too many messages has found a flood, and if so, names the line that
 * sends them.
 */
import { replayHistory } from "@workbook/explorer/internal";
import type { SearchResult, Violation } from "@workbook/harness";
import { readClassName } from "@workbook/harness/internal";
import { describeEnding } from "@workbook/simulator/internal";
import { findGrowth } from "../diagnosis/growth.ts";
import { formatCount } from "../numbers.ts";
import type { TargetCode } from "../platform.ts";
import { type Flood, findEcho, findGrowingRounds, type Sender, type Suspect } from "./find-flood.ts";
import type { FloodPolicy } from "./policies.ts";
import { floodSuspicion } from "./rounds.ts";

/** A flood in words. Without a `sentence`, that of the violation stands. */
interface ConfirmedFlood {
  readonly sentence?: string;
  readonly note: string;
}

/** This many of a node's inputs show what grows. A flood's later steps are huge. */
const inputsToInspect = 16;

/**
 * Returns `undefined` for a burst.
 *
 * @param stop the violation at which the run ended: the cap on messages in flight, or a sign of a flood
 */
export async function confirmFlood(
  suspect: Suspect,
  stop: Pick<Violation, "property">,
  policy: FloodPolicy | undefined,
  code: TargetCode,
): Promise<ConfirmedFlood | undefined> {
  const hasShownSign = stop.property === floodSuspicion.rule;
  const echo = hasShownSign ? undefined : await findEcho(suspect);
  if (echo) return describeEcho(await findCulprit(echo, suspect, code));

  // In a large workload, a backlog can overflow the network and then grow for a long time.
  const mayGrow = policy && (hasShownSign || policy.sign === "growth");
  const growth = mayGrow ? await findGrowingRounds(suspect, policy.mayLose) : undefined;
  const culprit = growth && (await findCulprit(growth, suspect, code));
  return culprit && describeGrowth(culprit);
}

/** Puts a flood's description into the result of the search that has found it. */
export function reportFlood<R extends SearchResult>(result: R, violation: Violation, flood: ConfirmedFlood): R {
  const { sentence = violation.sentence, note } = flood;
  const { trace } = violation;
  const reworded = { ...trace, violation: trace.violation && { ...trace.violation, sentence } };
  // The search's own notes would suggest other causes, such as a limit on retries.
  const notes = trace.omittedEvents ? [note, describeEnding(violation)] : [note];
  return { ...result, violation: { ...violation, sentence, trace: reworded }, notes };
}

interface Culprit {
  readonly sender: Sender;
  /** Such as `decision messages (coordinator.ts:31)`. */
  readonly messages: string;
  /** A sentence on the value that grows. */
  readonly cause: string | undefined;
}

/** The first sender that runs the graded code. A provided node may queue whatever it's sent. */
async function findCulprit({ senders }: Flood, { executor }: Suspect, code: TargetCode): Promise<Culprit | undefined> {
  const provided = code.labels?.provided ?? [];

  for (const sender of senders.filter(({ messages }) => messages > 0)) {
    const inputs = sender.inputs.slice(0, Math.min(inputsToInspect, sender.inputs.length - Number(sender.hasOverrun)));
    const history = await replayHistory(sender.node, inputs, executor);
    const className = readClassName(history.steps.at(-1)?.fields ?? "");
    if (provided.includes(sender.node) || provided.includes(className)) continue;

    const type = sender.usualType;
    const location = code.changes({ className, message: type });
    const messages = [type, "messages", location && `(${location})`].filter(Boolean).join(" ");
    return { sender, messages, cause: findGrowth(history, code, "pumped")?.text };
  }
  return undefined;
}

function describeEcho(culprit: Culprit | undefined): ConfirmedFlood {
  const finding = "the checker continued this run without any fault or timeout, and messages kept causing new ones";
  return { note: culprit ? `${finding}, above all ${culprit.sender.node}'s ${culprit.messages}` : finding };
}

function describeGrowth({ sender, messages, cause }: Culprit): ConfirmedFlood {
  const largest = sender.rounds.largest.messages;
  const finding = `the checker continued this run, and stopped when one round had ${formatCount(largest)} messages.`;
  return {
    sentence: `${sender.node} floods the network: it sends more ${messages} from round to round, without limit`,
    note: [finding, cause].filter(Boolean).join(" "),
  };
}
