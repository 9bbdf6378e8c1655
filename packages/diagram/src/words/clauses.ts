/** Breaks a step down into clauses, from which the narration and an event's sentence are built. */
import type { NodeId, Plain, Trace, TracedMessage, TraceStep } from "@workbook/harness";
import { isNodeEvent, itemAt, nodeEvents } from "@workbook/harness/internal";
import { labelRun, type RunLabels, type TracedEffect, type Wording } from "../labels/run-labels.ts";
import { joinWithAnd } from "../labels/templates.ts";
import { partitionSides } from "../layout/rows.ts";
import { crashesIn, firesEarly, type IndexedRun } from "../layout/run-index.ts";
import { printable } from "../strings/printable.ts";

/** One event of a step. */
export interface Clause {
  readonly topic:
    | "start"
    | "arrival"
    | "timer"
    | "print"
    | "send"
    | "record"
    | "observation"
    | "decision"
    | "fault"
    | "loss";
  readonly subject: string;
  readonly verb: string;
  /** A shorter verb phrase, without what the arrows and marks of a board show anyway. */
  readonly brief?: string;
  /** The subject of that phrase, if it's another. */
  readonly briefSubject?: string;
  /** True for a message that the labels give no verb, so that sending it says little about what the node has done. */
  readonly isBare?: boolean;
  /** For an arrival: true if the node has received that message before. */
  readonly isRepeat?: boolean;
}

/** A step, and what is needed to word it. */
interface Context extends IndexedRun {
  readonly labels: RunLabels;
  readonly step: TraceStep;
  readonly index: number;
  readonly node: NodeId;
  /** The node's name in a sentence. */
  readonly subject: string;
}

/** The clauses of a step, in order: its cause, the node's actions, and the messages that are lost. */
export function listClauses(index: number, run: IndexedRun): Clause[] {
  const labels = labelRun(run.trace);
  const step = itemAt(run.trace.steps, index);
  const { node = "", choice, failure } = step;
  const subject = labels.node(node);
  const context = { ...run, labels, step, index, node, subject };

  const actions = step.printed.map(
    (line): Clause => ({ topic: "print", subject, verb: `prints “${printable(line)}”` }),
  );
  if (choice.kind !== "retransmit") actions.push(...describeEffects(step.effects, context));
  const finding = labels.violation(index);
  if (finding) actions.push(...describeObservation(finding, context));
  if (crashesIn(step)) actions.push(describeCrash(actions.length > 0, context));
  if (failure !== undefined) actions.push(describeFailure(failure, context));

  const losses = (choice.kind === "drop" ? [] : step.lost).map((number): Clause => {
    const reason = run.deliveries.get(number)?.lost?.reason ?? "lost";
    const message = run.messages.get(number);
    const verb = `loses ${describeMessage(message, labels)} (${reason})`;
    const brief = message ? `${labels.message(message).label} to ${printable(message.to)}` : "a message";
    return { topic: "loss", subject: "the network", verb, brief };
  });
  return [...describeCause(actions.length > 0, context), ...actions, ...losses];
}

function describeCause(hasActions: boolean, context: Context): Clause[] {
  const { step, labels, index, node, subject } = context;
  const { choice } = step;
  const early = firesEarly(choice) ? " early" : "";

  switch (choice.kind) {
    case "deliver":
      return [describeArrival(choice.message, context)];
    case "timer": {
      const { label, verb, subject: other } = labels.timer(choice.name, node, index);
      const action = verb();
      const note = early && " (the timer fires early)";
      if (action)
        return [
          { topic: "timer", subject: other ?? subject, verb: action + note, brief: action + (early && " (early)") },
        ];
      if (label === "" && hasActions) return [];

      const timer = `${subject}'s “${printable(choice.name)}” timer`;
      const brief = hasActions && { brief: `times out${early}`, briefSubject: subject };
      return [{ topic: "timer", subject: timer, verb: `fires${early}`, ...brief }];
    }
    case "wake":
      return [{ topic: "timer", subject, verb: `wakes up${early}` }];
    case "expire": {
      const verb = `times out${early} waiting for a reply to ${labels.call(choice.call, node, index).noun}`;
      return [{ topic: "timer", subject, verb, brief: `times out${early}` }];
    }
    case "retransmit":
      return [{ topic: "send", subject, verb: `retransmits ${labels.call(choice.call, node, index).noun}${early}` }];
    case "crash":
      return [];
    default:
      if (!isNodeEvent(choice)) return [describeNetworkEvent(context)];
      return [{ topic: choice.kind === "start" ? "start" : "fault", subject, verb: nodeEvents[choice.kind].verb }];
  }
}

function describeArrival(number: number, { messages, repeats, labels, index, subject }: Context): Clause {
  const message = messages.get(number);
  if (!message) return { topic: "arrival", subject, verb: "receives a message" };

  const { noun } = labels.message(message);
  const isRepeat = repeats.has(index);
  const again = isRepeat ? " again" : "";
  const verb = `receives ${noun} from ${labels.node(message.from)}${again}`;
  return { topic: "arrival", subject, verb, brief: `receives ${noun}${again}`, isRepeat };
}

function describeNetworkEvent({ trace, messages, labels, step }: Context): Clause {
  const { choice, lost } = step;
  if (choice.kind === "partition") {
    const [left, right] = partitionSides(trace, choice.side).map((side) =>
      joinWithAnd(side.map((id) => labels.node(id))),
    );
    return { topic: "fault", subject: "a partition", verb: `separates ${left} from ${right}` };
  }

  if (!("message" in choice)) return { topic: "fault", subject: "the partition", verb: "heals" };
  const message = messages.get(choice.message);
  const dropVerb = lost.length > 0 ? "loses" : "forgets";
  const action = choice.kind === "duplicate" ? "duplicates" : dropVerb;
  const brief = `${action} ${message ? labels.message(message).noun : "a message"}`;
  return { topic: "fault", subject: "the network", verb: `${action} ${describeMessage(message, labels)}`, brief };
}

function describeMessage(message: TracedMessage | undefined, labels: RunLabels): string {
  if (!message) return "a message";
  return `${labels.message(message).noun} from ${labels.node(message.from)} to ${labels.node(message.to)}`;
}

/** Consecutive sends of one message. */
interface Multicast {
  wording: ReturnType<Context["labels"]["payload"]>;
  readonly to: NodeId[];
  readonly isReply: boolean;
}

/** Sending the same message to several nodes is one clause. */
function describeEffects(effects: readonly TracedEffect[], context: Context): Clause[] {
  const parts: (Clause | Multicast)[] = [];
  for (const effect of effects) {
    if (!("to" in effect)) {
      parts.push(...describeLocalEffect(effect, context));
      continue;
    }

    const wording = context.labels.payload(effect, context.node, context.index);
    const last = parts.at(-1);
    if (last && "wording" in last && last.wording.label === wording.label) {
      last.wording = wording;
      last.to.push(effect.to);
    } else {
      parts.push({ wording, to: [effect.to], isReply: effect.kind === "reply" });
    }
  }
  return parts.map((part) => ("wording" in part ? describeMulticast(part, context) : part));
}

function describeMulticast({ wording, to, isReply }: Multicast, { labels, subject }: Context): Clause {
  const receivers = [...new Set(to)];
  const repeats = to.length === 2 * receivers.length ? " twice" : "";
  const action = wording.verb(to);
  if (action !== undefined)
    return {
      topic: "send",
      subject: wording.subject ?? subject,
      verb: action,
      brief: wording.verb(receivers) + repeats,
    };

  const reply = wording.noun.startsWith("“") ? "replies" : "replies with";
  const brief = `${isReply ? reply : "sends"} ${wording.noun}${repeats}`;
  const verb = `sends ${wording.noun} to ${joinWithAnd(to.map((id) => labels.node(id)))}`;
  return { topic: "send", subject, verb, brief, isBare: true };
}

/** Setting a timer or sleeping has no clause, because diagrams don't show it. */
function describeLocalEffect(effect: TracedEffect, context: Context): Clause[] {
  const { labels, node, index, subject } = context;
  switch (effect.kind) {
    case "decide":
      return [{ topic: "decision", subject, verb: `decides to ${effect.decision}`, brief: `${effect.decision}s` }];
    case "emit":
      return describeObservation(labels.payload(effect, node, index), context);
    case "compact": {
      const records = joinWithAnd(effect.records.map((record) => labels.record(record, node, index).noun));
      const verb = records === "" ? "empties its log" : `replaces its log with ${records}`;
      return [{ topic: "record", subject, verb, brief: effect.records.length > 1 ? "compacts its log" : verb }];
    }
    case "write":
    case "force": {
      const wording = labels.effect(effect, node, index);
      if (!wording) return [{ topic: "record", subject, verb: "forces its log" }];
      // A record with a verb stands for an action, such as a charge in a service's ledger.
      const action = wording.verb();
      const note = effect.kind === "write" ? " (not forced)" : "";
      if (action) return [{ topic: "observation", subject: wording.subject ?? subject, verb: action + note }];
      const brief = `${effect.kind}s ${wording.noun}`;
      return [{ topic: "record", subject, verb: `${brief} to its log`, brief }];
    }
    default:
      return [];
  }
}

function describeObservation({ label, noun, verb, subject }: Wording, context: Context): Clause[] {
  const action = verb();
  if (action) return [{ topic: "observation", subject: subject ?? context.subject, verb: action }];
  return label === "" ? [] : [{ topic: "observation", subject: context.subject, verb: `reports ${noun}` }];
}

/** The reason is left out if the run's verdict gives it. */
function describeFailure(failure: string, { trace, subject }: Context): Clause {
  const isVerdict = trace.violation?.sentence.includes(failure);
  return { topic: "fault", subject, verb: isVerdict ? "fails" : `fails: ${printable(failure)}` };
}

function describeCrash(hasActed: boolean, { trace, labels, step, index, node, subject }: Context): Clause {
  const midStepCrash = hasActed ? "then crashes" : "crashes before it does anything";
  const crash = step.choice.kind === "crash" ? "crashes" : midStepCrash;
  const lost = joinWithAnd(lostRecords(trace, index).map((record) => labels.record(record, node, index).noun));
  if (lost === "") return { topic: "fault", subject, verb: crash, brief: "crashes" };
  const verb = `${crash}, losing ${lost}, which it had not forced`;
  return { topic: "fault", subject, verb, brief: `crashes, losing ${lost}` };
}

/** The unforced records that a crash in this step lost. */
function lostRecords(trace: Trace, index: number): readonly Plain[] {
  const step = trace.steps[index];
  if (!step || !crashesIn(step)) return [];

  const before = trace.steps.slice(0, index).findLast(({ node, log }) => node === step.node && log !== undefined);
  let records: readonly Plain[] = before?.log?.records ?? [];
  for (const effect of step.effects) {
    if (effect.kind === "compact") records = effect.records;
    if (effect.kind === "write") records = [...records, effect.record];
    if (effect.kind === "force" && effect.record !== undefined) records = [...records, effect.record];
  }
  return records.slice(step.log?.records.length ?? 0);
}
