/**
 * Internal: what a learner is told about a requirement that did not pass. The terminal grade and Vitest share it, so that they agree.
 *
 * @packageDocumentation
 */
import { join } from "node:path";
import { rules } from "@workbook/harness";
import type { RequirementRecord } from "@workbook/judge";
import { homeOf, isFolder, readSource, shownPath, sourcesIn, type Target, workFolder } from "@workbook/sandbox/target";
import { taughtBy } from "./exercise.ts";

export { isCourseFile } from "./run/requirement-files.ts";

/** The parts of the lesson that explain a failure. */
export interface Advice {
  /** The rule's text, and its file and anchor. */
  readonly rule?: { readonly rule: string; readonly place: string } | undefined;
  /** The hint's name. */
  readonly hint?: string | undefined;
}

/** True if the code failed to load, as it does with a syntax error or a bad import. No search has run then. */
export function failedToLoad({ status, searches, outOf }: RequirementRecord): boolean {
  return status === "failed" && searches.length === 0 && outOf > 0;
}

/** Picks the rule and the hint for a failure. Code that doesn't load or throws has broken no rule, and neither has an endless search. */
export function adviseOn(root: string, record: RequirementRecord): Advice {
  const { exercise, id, fault, run, hint, searches } = record;
  const isCodeError = failedToLoad(record) || (rules as readonly string[]).includes(run?.violation?.property ?? "");
  if (fault === "unfinished" || isCodeError) return {};
  const anyRule = { rule: "A random run can break any rule.", place: `exercises/${exercise}/README.md#the-rules` };
  const ownRule = taughtBy(root, exercise, id);
  return {
    rule: ownRule && searches.at(-1)?.setting.startsWith("storm;") ? anyRule : ownRule,
    hint: hint || undefined,
  };
}

/** The question of the `todo` that a requirement ran into, after its file and line. */
export function describeTodo(root: string, { exercise, message }: RequirementRecord, { kind, dir }: Target): string {
  const folder = dir ?? workFolder(root, exercise);
  if (kind !== "submission" || !isFolder(folder)) return message;
  const calls = sourcesIn(folder).flatMap((path) => findTodos(join(folder, path)));
  // A question may be built from parts, so the best match is the call whose text begins most like it.
  const [best] = calls.sort((a, b) => commonPrefix(b.text, message) - commonPrefix(a.text, message));
  return best ? `${shownPath(homeOf(root), best.file)}:${best.line}: ${message}` : message;
}

function findTodos(file: string): { file: string; line: number; text: string }[] {
  const source = readSource(file);
  // Calls in comments don't count.
  const calls = source.matchAll(/(?<!\/\/.*|^\s*\/?\*.*)\b(?:todo|NotImplemented)\(\s*["'`]?(.*)/gm);
  return [...calls].map(({ index, 1: text = "" }) => ({ file, line: source.slice(0, index).split("\n").length, text }));
}

function commonPrefix(one: string, other: string): number {
  let length = 0;
  while (length < one.length && one[length] === other[length]) length++;
  return length;
}
