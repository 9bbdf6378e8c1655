/**
 * The monitor of one order. It never reads your records, but keeps its own history of what the workflow requests and
 * receives, and of what reaches the services. A crash can hide whether a record was forced, in which case it accepts
 * both possibilities.
 */
import type { Monitor, NodeId, Observed } from "@workbook/harness";
import type { Answer, Outcome } from "#given/contract.ts";
import type { Done, Request } from "#given/service.ts";
import type { Shown } from "#given/worker.ts";

/** The guarantees of an execution, in the order in which the lesson adds them. */
export const guarantees = [
  "a true outcome",
  "one key a step",
  "replay",
  "agreement",
  "steps under way",
  "the end",
  "version marks",
] as const;

/** A violated guarantee, or a mismatch between code and history that violates it if the execution continues. */
interface RuleViolation {
  /** The guarantee's name. */
  readonly promise: (typeof guarantees)[number];
  readonly sentence: string;
  /** Set where the citation table tells violations of one guarantee apart. */
  readonly code?: string | undefined;
}

/** A step or a patch marker. `at` is the number of steps before it. */
interface Entry {
  readonly at: number;
  readonly what: string;
  /** The key under which a step has left the worker. A marker has none. */
  readonly key?: string;
  readonly answer?: Answer;
  /** True once the workflow has got the answer. */
  readonly isSeen?: boolean;
}

/** One call of the workflow function. */
interface Run {
  /** The steps that it has asked for while it agreed with the history. */
  readonly steps: readonly string[];
  /** The answer that it has got for each marker. */
  readonly paths: Readonly<Record<string, boolean>>;
  readonly mismatch?: RuleViolation;
  /** True if it disagrees with an entry that the history perhaps has. */
  readonly mayBeStuck?: boolean;
  /** True once a step has thrown an error into it. */
  readonly isBroken?: boolean;
}

/** The observer's knowledge of an order. */
export interface Order {
  /** Steps that have left the worker, and markers for which the workflow has got `true`. */
  readonly sure: readonly Entry[];
  /** Entries that were asked for, and may or may not be recorded. */
  readonly perhaps: readonly Entry[];
  /** Results that the workflow has returned at the end of this history. */
  readonly results: readonly Answer[];
  readonly run: Run;
  readonly isFinished?: boolean;
  /** The outcome since the last start. */
  readonly outcome?: Outcome["type"];
  readonly breach?: RuleViolation;
}

const newRun: Run = { steps: [], paths: {} };
const newOrder: Order = { sure: [], perhaps: [], results: [], run: newRun };

/** Follows the order of a worker, up to its first violation. */
export function observerOf(worker: NodeId): Monitor<Order> {
  return {
    name: `the order of ${worker}`,
    watches: ["emit", "send", "stable", "crash"],
    initial: () => newOrder,
    observe: (order, event) => {
      if (order.breach) return order;
      return event.node === worker ? atWorker(order, event) : atOtherNode(order, event);
    },
  };
}

function atOtherNode(order: Order, event: Observed): Order {
  if (event.kind !== "stable" || event.node.startsWith("worker")) return order;

  const { key, answer } = event.record as unknown as Done;
  const entry = order.sure.find((known) => known.key === String(key));
  return entry ? changed(order, entry, { answer }) : order;
}

function atWorker(order: Order, event: Observed): Order {
  if (event.kind === "send") return sends(order, event.message as unknown as Request);
  if (event.kind === "crash") {
    const { outcome: _, ...rest } = order;
    return { ...rest, run: newRun };
  }
  if (event.kind !== "emit") return order;

  const shown = Object(event.observation) as Shown;
  switch (shown.type) {
    case "runs":
      return { ...order, run: newRun };
    case "asks":
      return asks(order, shown.step);
    case "gets":
      return gets(order, shown);
    case "catches":
      return inRun(order, { isBroken: true });
    case "asks-patched":
      return asksPatched(order, markOf(shown.change));
    case "gets-patched":
      return getsPatched(order, shown);
    case "returns":
      return returns(order, shown.result);
    case "finished":
      return finishes(order, shown.result);
    case "stuck":
      return isStuck(order);
    default:
      return broken("a true outcome", 'run must return { type: "finished", result } or { type: "stuck", reason }');
  }
}

// The workflow and the history.

/** The entries at the run's position that the run has not passed yet: markers first, then the step. */
function ahead({ steps, paths }: Run, entries: readonly Entry[]): readonly Entry[] {
  return entries.filter(({ at, what }) => at >= steps.length && !paths[what]);
}

/** Compares the next thing that the code does with the history. */
function compareWithHistory(order: Order, what: string): Order {
  const { run } = order;
  const differs = (entry: Entry) => entry.what !== what && (entry.at === run.steps.length || what === "the end");
  const other = ahead(run, order.sure).find(differs);
  if (!other) return ahead(run, order.perhaps).some(differs) ? inRun(order, { mayBeStuck: true }) : order;

  const sentence = `the code has ${what} where the history has ${other.what}`;
  const code = what === "the end" ? "ends-before-marker" : undefined;
  if (other.key === undefined) return inRun(order, { mismatch: { promise: "version marks", sentence, code } });
  if (what === "the end") return inRun(order, { mismatch: { promise: "the end", sentence } });
  if (other.isSeen) return inRun(order, { mismatch: { promise: "agreement", sentence } });

  const underWay = `the code has ${what} where ${other.what} was in flight at a crash`;
  return inRun(order, { mismatch: { promise: "steps under way", sentence: underWay } });
}

/** True if the rest of the run must leave no trace. */
function isOver({ run, isFinished }: Order): boolean {
  return Boolean(run.mismatch ?? run.isBroken ?? isFinished);
}

function asks(before: Order, step: string): Order {
  const order = isOver(before) ? before : compareWithHistory(before, step);
  return isOver(order) ? order : inRun(addPossibleEntry(order, step), { steps: [...order.run.steps, step] });
}

function gets(order: Order, { nth, step, answer }: Extract<Shown, { type: "gets" }>): Order {
  const entry = stepAt(order, nth - 1);
  if (entry?.what === step && entry.answer === answer && answer !== undefined)
    return changed(order, entry, { isSeen: true });

  const owner = order.sure.find((other) => other.answer === answer && answer !== undefined);
  const whose = owner ? `which is the response to ${owner.what}` : "which no service returned for it";
  const sentence = `${step} got ${JSON.stringify(answer)}, ${whose}${owner?.what === step ? " at another position" : ""}`;
  return broken(
    order.run.mismatch?.promise ?? (entry?.what === step || !order.isFinished ? "replay" : "the end"),
    sentence,
    owner && "response-of-another-step",
  );
}

function sends(order: Order, request: Request): Order {
  const what = `${request.type}(${request.input})`;
  const key = String(request.key);
  const { steps, mismatch } = order.run;
  const known = order.sure.find((entry) => entry.key === key);
  const at = unsent(order, what);
  if (known?.what === what && known.isSeen && at >= 0)
    return broken("one key a step", `two steps have the key ${key}: the second ${what} will not take effect`);
  if (known?.what === what)
    return known.isSeen
      ? broken("replay", `${what} is sent again, although the workflow already received its response`)
      : order;
  if (order.isFinished) return broken("the end", `${what} is sent, although the order is finished`);
  if (at < 0 && mismatch)
    return broken(
      mismatch.promise,
      `${what} is sent, although ${mismatch.sentence}`,
      mismatch.code ?? "sent-despite-mismatch",
    );
  if (known) return broken("one key a step", `${what} is sent with the key ${key}, which belongs to ${known.what}`);
  if (at >= 0) return addRecordedEntry(order, { at, what, key });
  if (!steps.includes(what))
    return broken("agreement", `${what} is sent, although the workflow isn't waiting for this step`, "sent-unasked");

  const first = stepAt(order, steps.lastIndexOf(what))?.key;
  return broken("one key a step", `${what} had the key ${first} and now has ${key}, so it will take effect twice`);
}

/** The position of such a step that the run has asked for, and that has never left the worker; or -1. */
function unsent(order: Order, what: string): number {
  return order.run.steps.findIndex((step, at) => step === what && !stepAt(order, at));
}

// Patch markers.

function markOf(change: string): string {
  return `the patch marker "${change}"`;
}

function asksPatched(order: Order, mark: string): Order {
  return isOver(order) || mark in order.run.paths ? order : addPossibleEntry(order, mark);
}

function getsPatched(order: Order, { change, path }: Extract<Shown, { type: "gets-patched" }>): Order {
  if (isOver(order)) return order;

  const { run } = order;
  const what = markOf(change);
  const answer = path === "new";
  const wrong = (why: string) => broken("version marks", `patched("${change}") is ${answer}, although ${why}`);
  if (what in run.paths) return run.paths[what] === answer ? order : wrong(`it was ${!answer} earlier in this run`);

  const entries = ahead(run, order.sure);
  const isHere = (entry: Entry) => entry.what === what && entry.at === run.steps.length;
  const next = inRun(order, { paths: { ...run.paths, [what]: answer } });
  if (entries[0] && isHere(entries[0])) return answer ? next : wrong("it was true here before the crash");
  if (entries[0])
    return answer
      ? wrong(`older code already ran past this point: the history continues with ${entries[0].what}`)
      : next;
  if (answer) return addRecordedEntry(next, { at: run.steps.length, what });
  return ahead(run, order.perhaps).some((entry) => !isHere(entry)) ? next : wrong("the history ends here");
}

// Outcomes.

function returns(before: Order, result: Answer): Order {
  const order = isOver(before) ? before : compareWithHistory(before, "the end");
  return isOver(order) || order.results.includes(result) ? order : { ...order, results: [...order.results, result] };
}

function finishes(order: Order, result: Answer): Order {
  if (order.results.includes(result)) return { ...order, results: [result], isFinished: true, outcome: "finished" };

  const { mismatch, isBroken } = order.run;
  const finished = `the order finished with ${JSON.stringify(result)}`;
  if (order.isFinished) return broken("the end", `${finished}, but its result was ${JSON.stringify(order.results[0])}`);
  if (mismatch) return broken(mismatch.promise, `${finished}, although ${mismatch.sentence}`, mismatch.code);
  if (isBroken)
    return broken("agreement", `${finished}, although a step has thrown an error`, "finished-despite-error");
  return broken("a true outcome", `${finished}, which the workflow didn't return`);
}

function isStuck(order: Order): Order {
  if (order.isFinished) return broken("the end", "the order is stuck, although it had already finished");
  if (order.run.mismatch ?? order.run.mayBeStuck) return { ...order, outcome: "stuck" };
  return broken("a true outcome", "the order is stuck, although the code has matched the history so far");
}

// Changes of the observer's knowledge.

function stepAt({ sure }: Order, at: number): Entry | undefined {
  return sure.find((entry) => entry.at === at && entry.key !== undefined);
}

/** Notes that the execution may record this at the run's position, unless a step is known to be there. */
function addPossibleEntry(order: Order, what: string): Order {
  const at = order.run.steps.length;
  const isKnown = [...order.sure, ...order.perhaps].some((entry) => entry.at === at && entry.what === what);
  return isKnown || stepAt(order, at) ? order : { ...order, perhaps: [...order.perhaps, { at, what }] };
}

/** Adds an entry that has had an effect. A step ends all doubt about its place. */
function addRecordedEntry(order: Order, entry: Entry): Order {
  const isSettled = ({ at, what }: Entry) => at === entry.at && (entry.key !== undefined || what === entry.what);
  const rest = order.perhaps.filter((other) => !isSettled(other));
  return { ...order, sure: [...order.sure, entry], perhaps: rest, results: [] };
}

function changed(order: Order, entry: Entry, change: Partial<Entry>): Order {
  return { ...order, sure: order.sure.map((other) => (other === entry ? { ...entry, ...change } : other)) };
}

function inRun(order: Order, change: Partial<Run>): Order {
  return { ...order, run: { ...order.run, ...change } };
}

function broken(promise: RuleViolation["promise"], sentence: string, code?: string): Order {
  return { ...newOrder, breach: { promise, sentence, code } };
}

/** @deprecated Use `guarantees`. @hidden */
export const promises = guarantees;
