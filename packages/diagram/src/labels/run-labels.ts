/**
 * Chooses the text for the messages and effects of one run. An exercise's *label table* has templates for them, such as
 * `ack {tx}`. The first one that fits is used; without one, a value gets a generic label (labels.ts). A label depends
 * on the whole run, because it leaves out what never varies, and must tell the run's values apart.
 */
import type { Effect, NodeId, Plain, Trace, TracedMessage, TraceStep } from "@workbook/harness";
import { itemAt, type LabelRule } from "@workbook/harness/internal";
import { printable } from "../strings/printable.ts";
import { isMessage, isObject, labelOf, messageLabel } from "./labels.ts";
import { shortenList, shortenListsIn } from "./long-lists.ts";
import { FieldStatistics } from "./redundant-fields.ts";
import { fillTemplate, joinWithAnd, matchConditions, type Scope, type Style } from "./templates.ts";

export type TracedEffect = TraceStep["effects"][number];

/** The words for one value. */
export interface Wording {
  /** The text on an arrow or a mark. It is empty if the table hides the value. */
  readonly label: string;
  /** What a sentence calls the value. */
  readonly noun: string;
  /** What the node does with the value, if the table says. A message may go to several receivers at once. */
  readonly verb: (receivers?: readonly NodeId[]) => string | undefined;
  /** The subject of the verb, if it isn't the node. */
  readonly subject?: string | undefined;
  /** True if no rule of the table fits the value. */
  readonly isGeneric?: boolean;
}

/** A value where it occurs in a run. */
export interface Occurrence {
  readonly section: "messages" | "records" | "emits" | "timers" | "violations";
  readonly value: Plain;
  /** Its key in the section, if that isn't the value's type. */
  readonly key?: string;
  readonly from: NodeId;
  readonly to?: NodeId;
  readonly kind?: TracedMessage["kind"];
  /** For a reply, the request that it answers. */
  readonly request?: Plain | undefined;
  /** The kind of the step's choice. */
  readonly trigger?: string | undefined;
}

/** Keyed by the steps, which all traces of a run in progress share. */
const cache = new WeakMap<Trace["steps"], RunLabels>();

/** The labels of a run. */
export function labelRun(trace: Trace): RunLabels {
  const cached = cache.get(trace.steps);
  if (cached?.isFor(trace)) return cached;
  const labels = new RunLabels(trace);
  cache.set(trace.steps, labels);
  return labels;
}

/** The names that read as roles, and so take an article. */
const role = /^([a-z]{3,}(er|or)|bank|bus|client|database|primary|backup|relay|replica|shop)$/;

/** The words of one run. Most methods take the node that acts, and the index of its step. */
export class RunLabels {
  /** Every message, record and observation of the run. */
  readonly occurrences: readonly Occurrence[];
  private readonly trace: Trace;
  private readonly stepCount: number;
  private readonly fields: FieldStatistics;
  /** The fields to append to a label that different values would share, keyed by {@link groupKey}. */
  private readonly distinguishingFields = new Map<string, string[]>();
  private readonly wordings = new Map<string, Wording>();

  constructor(trace: Trace) {
    this.trace = trace;
    this.stepCount = trace.steps.length;

    this.occurrences = trace.steps.flatMap(({ effects, node = "" }, index) =>
      effects.flatMap((effect) => this.locate(effect, node, index)),
    );

    this.fields = new FieldStatistics(trace);
    for (const occurrence of this.occurrences) this.fields.record(occurrence.value, occurrence);

    const groups = new Map<string, Map<string, Plain>>();
    for (const occurrence of trace.labels ? this.occurrences : []) {
      const label = this.applyTable(occurrence)?.label;
      if (!label) continue;
      const key = groupKey(occurrence, label);
      groups.set(key, (groups.get(key) ?? new Map()).set(JSON.stringify(occurrence.value), occurrence.value));
    }
    for (const [key, values] of groups)
      this.distinguishingFields.set(key, findDistinguishingFields([...values.values()], trace.labels?.ignore ?? []));
  }

  isFor({ steps, messages, labels, violation }: Trace): boolean {
    const { trace } = this;
    const isSameRun = steps.length === this.stepCount && messages === trace.messages;
    return isSameRun && labels === trace.labels && violation === trace.violation;
  }

  /** A node's name in a sentence: `the coordinator`, `p1`. */
  node(id: NodeId): string {
    return printable(readOwn(this.trace.labels?.nodes, id) ?? (role.test(id) ? `the ${id}` : id));
  }

  message(message: TracedMessage): Wording {
    const { from, to, kind, body, sentAt, copyOf = message.number } = message;
    // An original has a lower number than its duplicates.
    const original = copyOf < message.number ? this.trace.messages[copyOf] : undefined;
    if (original?.number === copyOf) return this.message(original);

    const { choice, effects = [] } = this.trace.steps[sentAt] ?? {};
    const text = JSON.stringify(body);
    const isSource = (effect: TracedEffect) =>
      effect.kind === "reply" && effect.to === to && JSON.stringify(effect.message) === text;
    const reply = kind === "reply" && effects.find(isSource);
    if (reply) return this.payload(reply, from, sentAt);
    return this.word({ section: "messages", value: body, from, to, kind, trigger: choice?.kind });
  }

  /** The words for an effect's message, record or observation, if it has one. */
  effect(effect: TracedEffect, node: NodeId, step: number): Wording | undefined {
    const [occurrence] = this.locate(effect, node, step);
    return occurrence && this.word(occurrence);
  }

  /** Like {@link effect}, for one that always has a message or an observation. */
  payload(effect: TracedEffect, node: NodeId, step: number): Wording {
    const wording = this.effect(effect, node, step);
    if (!wording) throw new Error(`the ${effect.kind} of ${node} in step ${step} has no payload`);
    return wording;
  }

  record(record: Plain, node: NodeId, step: number): Wording {
    return this.word({ section: "records", value: record, from: node, trigger: this.trace.steps[step]?.choice.kind });
  }

  timer(name: string, node: NodeId, step: number): Wording {
    return this.word({ section: "timers", value: name, from: node, trigger: this.trace.steps[step]?.choice.kind });
  }

  /** The request of a call that is pending in this step. */
  call(id: string, node: NodeId, step: number): Pick<Wording, "label" | "noun"> {
    const call = this.findCall(id, node, step);
    return (call && this.effect(call, node, step)) ?? { label: "call", noun: "its request" };
  }

  /** The label table's text for the violation, if it has one and the violation happens in this step. */
  violation(step: number): Wording | undefined {
    const { violation, steps } = this.trace;
    const from = steps[step]?.node;
    if (violation?.step !== step || from === undefined) return undefined;
    return this.applyTable({ section: "violations", key: violation.property, value: violation.sentence, from });
  }

  /**
   * The text beside the mark of an effect that isn't a message: `forces prepared`. It is empty if the table hides the
   * effect.
   */
  describeLocalEffect(effect: TracedEffect, node: NodeId, step: number): string {
    if (effect.kind === "decide") return `decides ${effect.decision}`;
    if (effect.kind === "compact")
      return `compacts its log to [${effect.records.map((record) => this.record(record, node, step).label).join(", ")}]`;
    const wording = this.effect(effect, node, step);
    if (!wording) return effect.kind === "force" ? "forces its log" : effect.kind;
    return effect.kind === "emit" && !wording.isGeneric ? wording.label : `${effect.kind}s ${wording.label}`;
  }

  /** Completes "crashes after it …". */
  describeCrashPoint(anyEffect: Effect, node: NodeId, step: number): string {
    const effect = anyEffect as TracedEffect;
    const label = this.effect(effect, node, step)?.label;
    if (effect.kind === "reply") return `replies to ${printable(effect.to)}`;
    if ("to" in effect) return `sends ${label} to ${printable(effect.to)}`;
    if (effect.kind === "compact") return "compacts its log";
    if (effect.kind === "emit") return `emits ${label || labelOf(effect.observation)}`;
    return this.describeLocalEffect(effect, node, step);
  }

  word(occurrence: Occurrence): Wording {
    const key = JSON.stringify(occurrence);
    const wording = this.wordings.get(key) ?? this.distinguish(occurrence) ?? this.wordGenerically(occurrence);
    this.wordings.set(key, wording);
    return wording;
  }

  private locate(effect: TracedEffect, from: NodeId, step: number): Occurrence[] {
    const source = { from, trigger: this.trace.steps[step]?.choice.kind };
    if ("to" in effect) {
      const kind = ({ send: "message", call: "request", reply: "reply" } as const)[effect.kind];
      const request = effect.kind === "reply" ? this.findCall(effect.call, effect.to, step)?.message : undefined;
      return [{ section: "messages", value: effect.message, ...source, to: effect.to, kind, request }];
    }
    if (effect.kind === "emit") return [{ section: "emits", value: effect.observation, ...source }];
    return listRecords(effect).map((value) => ({ section: "records", value, ...source }));
  }

  /** Call ids may be reused, so this finds the last call with the id before a step. */
  private findCall(id: string, caller: NodeId, before: number) {
    for (let step = before - 1; step >= 0; step--) {
      const { node, effects } = itemAt(this.trace.steps, step);
      const call = node === caller && effects.findLast((effect) => effect.kind === "call" && effect.call === id);
      if (call && call.kind === "call") return call;
    }
    return undefined;
  }

  private wordGenerically({ section, value, kind = "message" }: Occurrence): Wording {
    const ownFields = omitFields(this.fields.shorten(value), this.trace.labels?.plumbing);
    const body = shortenListsIn(ownFields) as TracedMessage["body"];
    const label = section === "timers" ? `timer ${labelOf(value)}` : messageLabel({ kind, body });
    const article = kind === "message" ? "" : `the ${kind} `;
    return { label, noun: `${article}“${labelOf(body)}”`, verb: () => undefined, isGeneric: true };
  }

  /** The table's words, followed by the fields that tell this value from others with the same label. */
  private distinguish(occurrence: Occurrence): Wording | undefined {
    const wording = this.applyTable(occurrence);
    const paths = wording && this.distinguishingFields.get(groupKey(occurrence, wording.label));
    const leaves = listLeaves(occurrence.value);
    const fields = (paths ?? []).filter((path) => leaves.has(path));
    if (!wording || fields.length === 0) return wording;

    const values = fields.map((path) => labelOf(shortenListsIn(leaves.get(path))));
    const note = ` (${fields.map((path, index) => `${printable(lastKey(path))} ${values[index]}`).join(", ")})`;
    // A sentence has more room than a label, and may name the values already.
    const addNote = (text: string) =>
      values.every((value) => ` ${text} `.includes(` ${value} `)) ? text : text + note;
    const verb: Wording["verb"] = (receivers) => {
      const text = wording.verb(receivers);
      return text && addNote(text);
    };
    return { ...wording, label: wording.label + note, noun: addNote(wording.noun), verb };
  }

  private applyTable(occurrence: Occurrence): Wording | undefined {
    const { section, value, key = keyOf(value), request, trigger } = occurrence;
    const entries = this.trace.labels?.[section];
    const entry = readOwn(entries, key) ?? readOwn(entries, "*") ?? [];
    const names = { $from: occurrence.from, $to: occurrence.to, $request: request, $trigger: trigger };

    for (const rule of [entry].flat()) {
      const templates = typeof rule === "string" ? { label: rule } : rule;
      const scope = matchConditions(templates.when ?? {}, { value, names });
      const wording = scope && this.applyRule(templates, scope, occurrence);
      if (wording) return wording;
    }
    return undefined;
  }

  private applyRule(rule: LabelRule, scope: Scope, { section, from, to }: Occurrence): Wording | undefined {
    const isInformative: Style["isInformative"] = (path, value) =>
      value !== from && value !== to && this.fields.varies(lastKey(path));
    const label = fillTemplate(rule.label, scope, { join: (items) => shortenList(items).join(", "), isInformative });
    const mayHide = section === "emits" || section === "timers";
    if (label === undefined || (label === "" && !mayHide)) return undefined;

    const fill = (template: string | undefined, receivers = to === undefined ? [] : [to]) => {
      const names = { ...scope.names, $from: this.node(from), $to: receivers.map((id) => this.node(id)) };
      const text = template && fillTemplate(template, { ...scope, names }, { join: joinWithAnd, isInformative });
      return text ? printable(text) : undefined;
    };
    const lacksField = [rule.noun, rule.verb, rule.subject].some((template) => template && !fill(template));
    if (lacksField) return undefined;

    const verb: Wording["verb"] = (receivers) => fill(rule.verb, receivers && [...receivers]);
    return {
      label: printable(label),
      noun: fill(rule.noun) ?? `“${printable(label)}”`,
      verb,
      subject: fill(rule.subject),
    };
  }
}

function listRecords(effect: TracedEffect): readonly Plain[] {
  if (effect.kind === "compact") return effect.records;
  return "record" in effect && effect.record !== undefined ? [effect.record] : [];
}

export function omitFields(value: Plain, names: readonly string[] | undefined): Plain {
  if (!names || !isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).filter(([name]) => !names.includes(name)));
}

/** The key of a value in its section of the table. */
function keyOf(value: Plain): string {
  if (isMessage(value)) return value.type;
  if (typeof value === "string") return value;
  return typeof value === "number" ? "number" : "*";
}

export function readOwn<T>(record: Readonly<Record<string, T>> | undefined, key: string): T | undefined {
  return record && Object.hasOwn(record, key) ? record[key] : undefined;
}

/** Arrows between different nodes, and marks on different lanes, are distinct even if their labels are the same. */
function groupKey({ section, from, to }: Occurrence, label: string): string {
  return JSON.stringify([section, from, to, label]);
}

/** The paths of fields that together tell these values apart, as far as fields that aren't ignored can. */
function findDistinguishingFields(values: readonly Plain[], ignored: readonly string[]): string[] {
  if (values.length <= 1) return [];

  const leaves = values.map(listLeaves);
  const countDistinct = (paths: readonly string[]) =>
    new Set(leaves.map((fields) => JSON.stringify(paths.map((path) => [fields.get(path)])))).size;

  const chosen: string[] = [];
  for (const path of new Set(leaves.flatMap((fields) => [...fields.keys()]))) {
    const isIgnored = path.split(".").some((key) => ignored.includes(key));
    if (!isIgnored && countDistinct([...chosen, path]) > countDistinct(chosen)) chosen.push(path);
  }
  return chosen;
}

/** The fields of an object and of the objects in it, by path. */
function listLeaves(value: Plain | undefined): Map<string, Plain | undefined> {
  if (!isObject(value)) return new Map();

  const flatten = (inner: Plain | undefined, path: string): [string, Plain | undefined][] => {
    if (!isObject(inner)) return [[path, inner]];
    return Object.entries(inner).flatMap(([key, field]) => flatten(field, path === "" ? key : `${path}.${key}`));
  };
  return new Map(flatten(value, ""));
}

function lastKey(path: string): string {
  return path.slice(path.lastIndexOf(".") + 1);
}
