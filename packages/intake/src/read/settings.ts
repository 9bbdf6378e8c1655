/** Parts of a class's settings as people write them: names, numbers and lists of tasks. */

import { z } from "zod";
import { lettersOf, nearest } from "./words.ts";

/** Other names that people expect for a setting, by their letters. */
const otherNames: Readonly<Record<string, readonly string[]>> = {
  due: ["deadline", "duedate"],
  worth: ["points", "maxpoints", "weight"],
  name: ["title", "course"],
  tasks: ["exercises", "assignments"],
  timeZone: ["zone", "tz"],
  percentADay: ["penalty", "percentperday", "percent"],
  graceMinutes: ["grace"],
  attempt: ["attempts"],
};

/** Places of the settings that have only one. */
const places: readonly (readonly [place: string, names: readonly string[]])[] = [
  ['each task in "tasks"', ["worth", "due", "extensions"]],
  ['"late"', ["graceMinutes", "percentADay", "closedAfterDays"]],
  ["the top of the file", ["timeZone", "tasks", "late", "attempt", "showHiddenRequirements"]],
];

/** Names of settings that somebody has switched off, or of remarks, because JSON has no comments. */
const comment = /^(_|#|\/\/)/;

/**
 * Makes the schema of an object that has only these settings. A name can have other capitals, dashes or underscores. A setting without a
 * default can be `null` if there is none.
 */
export function settingsObject<Shape extends z.core.$ZodLooseShape>(shape: Shape, wrongType?: string) {
  const known = Object.keys(shape);
  return z.preprocess(
    (value, { addIssue }) => {
      if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
      const written = Object.entries(value).filter(([key]) => !comment.test(key));
      const entries = written.map(([key, setting]): [string, unknown] => {
        const meant = known.find((name) => name === key) ?? known.find((name) => lettersOf(name) === lettersOf(key));
        const isFree = meant !== undefined && (meant === key || !Object.hasOwn(value, meant));
        if (!isFree)
          addIssue({ code: "custom", path: [key], message: `Unrecognized key: "${key}"; ${adviceOn(key, known)}` });
        const isNone = isFree && setting === null && hasNoDefault(shape[meant]);
        return [isFree ? meant : key, isNone ? undefined : setting];
      });
      return Object.fromEntries(entries);
    },
    z.strictObject(shape, wrongType),
  );
}

function hasNoDefault(schema: z.ZodType): boolean {
  const { success, data } = schema.safeParse(undefined);
  return success && data === undefined;
}

function adviceOn(key: string, known: readonly string[]): string {
  const expected = Object.keys(otherNames).find((name) => otherNames[name]?.includes(lettersOf(key)));
  const all = places.flatMap(([, names]) => names);
  const meant = nearest(key, known) ?? expected ?? nearest(key, all);
  if (meant === undefined) return `there are ${known.join(", ")}`;
  if (known.includes(meant)) return `did you mean "${meant}"?`;
  const place = places.find(([, names]) => names.includes(meant))?.[0] ?? "another place";
  return `"${meant}" belongs into ${place}`;
}

/** Units behind a number, which people add to make it plain, each with the example for a value that is no number. */
const units = {
  points: [/^(%|points?|pts?\.?|p\.?|punkte?)?$/i, ", such as 20"],
  percent: [/^(%|percent|per cent|prozent)?( ?(a|per|pro|\/) ?(day|tag))?$/i, ", such as 10"],
  minutes: [/^(minutes?|mins?\.?|minuten?|m)?$/i, " of minutes, such as 30"],
  days: [/^(days?|d|tage?)?$/i, " of days, such as 5"],
} as const;

/** Makes the schema of a number, which can also stand in a text, such as `"20"`, `"12,5"` or `"10 %"`, with its unit or without. */
export function numberIn(unit: keyof typeof units, limited: (number: z.ZodNumber) => z.ZodNumber) {
  const [pattern, example] = units[unit];
  const read = (value: unknown) => {
    // A mark before three digits can also separate thousands.
    const [whole, digits, decimals = "0", behind = ""] =
      (typeof value === "string" && /^\s*(-?\d+)(?:[.,](\d{1,2}))?\s*([^\s\d].*?)?\s*$/.exec(value)) || [];
    return whole !== undefined && pattern.test(behind) ? Number(`${digits}.${decimals}`) : value;
  };
  return z.preprocess(read, limited(z.number(`write a number${example}, without quotation marks`)));
}

/** Names of the setting that tells which task an item is about. */
const naming = ["id", "task", "exercise", "number", "title", "name"];

/** Gives the items of a list their names. Any other value stays as it is. */
export function tasksByName(value: unknown, { addIssue }: z.RefinementCtx): unknown {
  if (!Array.isArray(value)) return value;
  const tasks = new Map<string, unknown>();
  for (const [place, item] of value.entries()) {
    const { name, settings } = named(item);
    const problem = name === undefined ? 'name the task, as in { "id": "01" }' : `${name} stands in this list twice`;
    if (name === undefined || tasks.has(name)) addIssue({ code: "custom", path: [place], message: problem });
    else tasks.set(name, settings);
  }
  return Object.fromEntries(tasks);
}

function named(item: unknown): { readonly name?: string; readonly settings: object } {
  if (typeof item !== "object" || item === null) return { name: String(item), settings: {} };
  const entries: [string, unknown][] = Object.entries(item);
  const [key, name] = naming.flatMap((one) => entries.filter(([key]) => lettersOf(key) === one))[0] ?? [];
  const settings = Object.fromEntries(entries.filter(([other]) => other !== key));
  return name === undefined ? { settings } : { name: String(name), settings };
}
