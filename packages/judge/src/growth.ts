/** Says what makes a search endless: the part of a node's state that takes a new value again and again. */
import type { LongHistory } from "@workbook/explorer";
import { fieldLines } from "@workbook/harness/internal";
import type { TargetCode } from "./platform.ts";

/** Fewer values than this are no sign that a part of the state grows. */
const fewestValues = 5;
/** A history of this length is no protocol's own: the node has gone on waiting. */
const longHistory = 50;
/** The longest value that is shown whole. Lists grow at their end. */
const longestValue = 40;

/** The values of a part of the state, in order, each with the handler that made it. */
type Values = { readonly value: string; readonly handler: string; readonly at: number }[];

/** One sentence with three values in a row and the line that changes them; `undefined` if nothing seems to grow. */
export function whatGrows({ node, steps }: LongHistory, code: Pick<TargetCode, "changes">): string | undefined {
  const parts = new Map<string, Values>();
  for (const [at, { handler, fields, log, variables }] of steps.entries()) {
    const note = (name: string, value: string, handler: string) => {
      const values = parts.get(name) ?? [];
      if (values.at(-1)?.value !== value) parts.set(name, [...values, { value, handler, at }]);
    };
    note("", log.map((record) => JSON.stringify(record)).join(" "), handler);
    for (const { name, value } of fieldLines(fields).fields) note(name, value, handler);
    for (const { name, value, place } of variables ?? []) note(`variable ${name}`, value, place);
  }
  const distinct = ([, values]: [string, Values]) => new Set(values.map(({ value }) => value)).size;
  // A part that has come to rest in the first half of the history makes no search endless.
  const changing = [...parts].filter(([, values]) => 2 * values.at(-1)!.at >= steps.length);
  const grown = changing.sort((one, other) => distinct(other) - distinct(one))[0];
  // Where the clock explains a long history, a part that changes in few of its steps is not to blame.
  const fewest = Math.max(fewestValues, clockIn({ node, steps }) ? steps.length / 10 : 0);
  return grown && distinct(grown) >= fewest ? sentenceOn(grown, { node, steps }, code) : undefined;
}

/** One sentence on a node that goes on waiting and reads the clock; `undefined` for any other node. */
export function clockIn({ node, steps }: LongHistory): string | undefined {
  if (!steps.at(-1)?.readsClock || steps.length < longHistory) return undefined;
  const advice = "Wait with a timer in place of ctx.now(), and never give up because time has passed.";
  return `${node} uses the time from ctx.now(), and the time takes ever new values. ${unproved(node)} ${advice}`;
}

function sentenceOn(
  [name, values]: [string, Values],
  { node, steps }: LongHistory,
  code: Pick<TargetCode, "changes">,
): string {
  const last = steps.at(-1)!;
  const { kind: className } = fieldLines(last.fields);
  const { handler } = values.at(-1)!;
  if (name !== "") {
    const three = values.slice(-3).map(({ value }) => ending(value));
    const isVariable = name.startsWith("variable ");
    const place = isVariable ? undefined : code.changes({ className, field: name });
    const what = `The ${isVariable ? name : `field ${name}`} of ${node} takes ever new values: ${three.join(", then ")}.`;
    return `${what} ${unproved(node)} ${changedAt(place, handler)}${/^\d+$/.test(three[0]!) ? ` ${limited}` : ""}`;
  }
  // The last input may have emptied the log.
  const records = (steps.findLast(({ log }) => log.length > 0) ?? last).log.slice(-3);
  const record = records.at(-1);
  const type = record !== null && typeof record === "object" && "type" in record ? String(record["type"]) : "";
  const place = code.changes({ className, record: type });
  const three = records.map((record) => ending(JSON.stringify(record)));
  return `The log of ${node} grows without end. Its last records: ${three.join(", ")}. ${unproved(node)} ${changedAt(place, handler)}`;
}

/** A way to count that a search can follow to its end. */
const limited = "If it counts attempts, let the count end somewhere, as in Math.min(attempts + 1, 8).";

function unproved(node: string): string {
  return `So the checker cannot prove that ${node} keeps this promise for ever.`;
}

function ending(value: string): string {
  return value.length <= longestValue ? value : `…${value.slice(-longestValue)}`;
}

function changedAt(place: string | undefined, handler: string): string {
  return `Look at ${place === undefined ? handler : `${place}, in ${handler}`}.`;
}
