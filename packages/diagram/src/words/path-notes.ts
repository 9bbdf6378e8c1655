/** An event's *path*: the lines of the learner's code that it ran, each with a margin note on what it did. */
import type { Trace, TraceStep } from "@workbook/harness";
import { formatDuration, itemAt, lastOf, type PathLine } from "@workbook/harness/internal";
import { findHeader, listTellingLines, omitPlainAssignments } from "../analysis/constructors.ts";
import { labelRun, type RunLabels, type TracedEffect } from "../labels/run-labels.ts";

/** A line of the learner's code in one event. */
export interface NotedLine {
  readonly file: string;
  readonly line: number;
  readonly text: string;
  /** False for a function's header, and for a line that a crash kept from doing anything. */
  readonly ran: boolean;
  readonly startsFunction: boolean;
  /** The line on which its function begins. */
  readonly functionLine: number;
  /** The values of its conditions, such as `true, then false`. It may be empty. */
  readonly outcome: string;
  /** Its effects, such as `sends ack to p1`, and a crash among them. It may be empty. */
  readonly action: string;
  /** The outcome and the action. */
  readonly note: string;
  readonly writesLog: boolean;
  /** True if the node crashed at this line. */
  readonly isCut: boolean;
  /** True if the learner has changed it since their code last passed a step. */
  readonly isChanged?: boolean;
}

/** A loop may have hundreds of effects, and the event's own text lists them. */
const maxEffectsInNote = 3;
/** Nodes that start together may each do something different on the same line. */
const maxNotesPerLine = 3;
const logEffects = new Set<TracedEffect["kind"] | undefined>(["write", "force", "compact"]);

/**
 * The lines of a row's steps, as they ran. Nodes of one class start on the same lines, which appear once.
 *
 * @param isSelective true to leave out the constructors that don't matter, even if nothing else ran
 */
export function describePath(trace: Trace, steps: readonly number[], { isSelective = false } = {}): NotedLine[] {
  // Of the nodes that start together, one that the verdict names comes first.
  const isNamed = (step: number) => trace.violation?.nodes?.includes(trace.steps[step]?.node ?? "");
  const orderedSteps = [...new Set([...steps.filter(isNamed), ...steps])];

  const visitsByLocation = new Map<string, Visit[]>();
  for (const [step, path] of choosePaths(trace, orderedSteps, isSelective))
    for (const line of path) {
      // A step's path has a line twice if other effects came between two of its own.
      const isRepeated = path.find((other) => isSameLine(other, line)) !== line;
      const location = `${line.file}:${line.line}${isRepeated ? " again" : ""}`;
      const functionLine = findHeader(line, path).line;
      const visit = { ...line, functionLine, ...describeActions(trace, step, line) };
      visitsByLocation.set(location, [...(visitsByLocation.get(location) ?? []), visit]);
    }

  return [...visitsByLocation.values()].map((visits) => {
    const line = mergeVisits(visits);
    return isChanged(trace, line) ? { ...line, isChanged: true } : line;
  });
}

type Visit = PathLine & Pick<NotedLine, "functionLine" | "action" | "writesLog">;

/** The lines to show of each step. */
function choosePaths(trace: Trace, steps: readonly number[], isSelective: boolean): Map<number, readonly PathLine[]> {
  const choose = (select: (step: TraceStep) => readonly PathLine[]) =>
    new Map(steps.map((step) => [step, select(itemAt(trace.steps, step))]));

  const paths = choose((step) =>
    isSelective ? listTellingLines(step, (line) => isChanged(trace, line)) : omitPlainAssignments(step.path ?? []),
  );
  const isEmpty = [...paths.values()].every(({ length }) => length === 0);
  // A restart that only assigns parameters recovers nothing, which is worth seeing.
  const isRestart = steps.some((step) => trace.steps[step]?.choice.kind === "restart");
  return isEmpty && (isRestart || !isSelective) ? choose(({ path = [] }) => path) : paths;
}

function mergeVisits(visits: readonly Visit[]): NotedLine {
  const {
    file,
    line,
    text,
    functionLine,
    effects,
    writesLog,
    startsFunction = false,
    isCut = false,
    ran,
  } = lastOf(visits);
  const joinDistinct = (notes: string[]) => [...new Set(notes)].filter(Boolean).slice(0, maxNotesPerLine).join(" / ");
  const outcome = joinDistinct(visits.map(({ outcomes = [] }) => outcomes.join(", then ")));
  const action = joinDistinct(visits.map(({ action }) => action));

  const note = [outcome, action].filter(Boolean).join("; ");
  const hasRun = ran && (!isCut || effects !== undefined);
  return { file, line, text, ran: hasRun, startsFunction, functionLine, outcome, action, note, writesLog, isCut };
}

function isChanged({ violation }: Trace, line: PathLine | NotedLine): boolean {
  return violation?.changedCode?.lines.some((other) => isSameLine(other, line)) ?? false;
}

export function isSameLine(left: Pick<NotedLine, "file" | "line">, right: Pick<NotedLine, "file" | "line">): boolean {
  return left.file === right.file && left.line === right.line;
}

function describeActions(trace: Trace, step: number, { effects = [], isCut }: PathLine) {
  const actions = describeEffects(trace, step, effects);
  const parts = actions.slice(0, maxEffectsInNote);
  if (actions.length > maxEffectsInNote) parts.push(`${actions.length - maxEffectsInNote} more`);

  if (isCut) parts.push(actions.length > 0 ? "crashes before the next one" : "crashes before this");

  const kinds = effects.map((index) => trace.steps[step]?.effects[index]?.kind);
  return { action: parts.join("; "), writesLog: kinds.some((kind) => logEffects.has(kind)) };
}

/** The effects have the labels that the diagram gives them. The same message to several nodes is one action. */
function describeEffects(trace: Trace, step: number, indexes: readonly number[]): string[] {
  const { node = "", effects = [] } = trace.steps[step] ?? {};
  const receiversByAction = new Map<string, string[]>();
  for (const effect of indexes.flatMap((index) => effects[index] ?? [])) {
    const isPlumbing = "name" in effect && trace.labels?.plumbing?.includes(effect.name);
    if (isPlumbing) continue;

    const action = describeAction(effect, labelRun(trace), node, step);
    if (action === "") continue;

    const receivers = receiversByAction.get(action) ?? [];
    receiversByAction.set(action, "to" in effect ? [...receivers, effect.to] : receivers);
  }

  return [...receiversByAction].map(([action, to]) => (to.length > 0 ? `${action} to ${to.join(", ")}` : action));
}

/** It's empty for an effect that the diagram hides. */
function describeAction(effect: TracedEffect, labels: RunLabels, node: string, step: number): string {
  switch (effect.kind) {
    case "send":
    case "call":
    case "reply":
      return `sends ${labels.effect(effect, node, step)?.label}`;
    case "write":
      return `${labels.describeLocalEffect(effect, node, step)} (not forced)`;
    case "force":
    case "decide":
    case "emit":
      return labels.describeLocalEffect(effect, node, step);
    case "compact":
      return "compacts its log";
    case "setTimer":
      return `sets timer ${effect.name}, ${formatDuration(effect.ms)}`;
    case "cancelTimer":
      return `cancels timer ${effect.name}`;
    case "sleep":
      return `sleeps ${formatDuration(effect.ms)}`;
  }
}
