/** Reads and edits the text to which the harness serializes a node's state. Fields are addressed by name alone, at any depth. */
import type { StepResult } from "@workbook/harness";

/** A string, a bracket, a separator, a reference to an earlier object, or anything between those. */
const tokenPattern = /"(?:\\.|[^"\\])*"|[[\]{}]|, |: |\*\d+|[^"[\]{},:* ]+|./gs;

/** The node's class, or "" for an object literal. */
export function classOf({ fields }: StepResult): string {
  return /^[\w$]*/.exec(fields)![0];
}

/** The values of all fields and variables, by name. */
export function readValues(text: string): Map<string, string[]> {
  const tokens = text.match(tokenPattern) ?? [];
  const values = new Map<string, string[]>();
  for (const [at, name] of tokens.entries()) {
    if (tokens[at + 1] !== ": ") continue;
    const value = tokens.slice(at + 2, findValueEnd(tokens, at + 2)).join("");
    values.set(name, [...(values.get(name) ?? []), value]);
  }
  return values;
}

/** Replaces the values of these fields with `_`. References count objects in order of appearance, so they're renumbered. */
export function blankValues(text: string, names: ReadonlySet<string>): string {
  const tokens = text.match(tokenPattern) ?? [];
  const newNumbers: (number | "_")[] = [];
  let keptObjects = 0;
  let blankUntil = 0;
  let edited = "";
  for (const [at, token] of tokens.entries()) {
    const isBlank = at < blankUntil;
    if (token === "{" || token === "[") newNumbers.push(isBlank ? "_" : keptObjects++);
    if (isBlank) continue;
    edited += token.startsWith("*") ? `*${newNumbers[Number(token.slice(1))] ?? token.slice(1)}` : token;
    if (token !== ": " || !names.has(tokens[at - 1]!)) continue;
    blankUntil = findValueEnd(tokens, at + 1);
    edited += "_";
  }
  return edited;
}

function findValueEnd(tokens: readonly string[], start: number): number {
  let depth = 0;
  for (let at = start; at < tokens.length; at++) {
    const token = tokens[at]!;
    if (depth === 0 && (token === ", " || (token === " " && tokens[at + 1] === "}"))) return at;
    if (token === "{" || token === "[") depth++;
    if (token === "}" || token === "]") depth--;
  }
  return tokens.length;
}
