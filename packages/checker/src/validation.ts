/**
 * Validates arguments at run time. Test runners don't check types, and a misspelled fault would silently shrink the
 * search.
 */
import * as z from "zod";
import type { Property } from "./properties.ts";

/** @throws TypeError that names the first wrong field */
export function parse<T>(schema: z.ZodType<T>, value: unknown, subject: string): T {
  const { data, error } = schema.safeParse(value);
  if (!error) return data;

  const { path, message } = error.issues.find(({ code }) => code === "unrecognized_keys") ?? error.issues[0]!;
  const where = path.length > 0 ? `${subject}, ${path.join(".")}` : subject;
  throw new TypeError(`In ${where}: ${message}`);
}

/** An object that rejects unknown keys, and lists the known ones. */
export function strictObject<Shape extends z.ZodRawShape>(shape: Shape) {
  const known = Object.keys(shape).join(", ");
  return z.strictObject(shape, {
    error: (issue) =>
      issue.code === "unrecognized_keys" ? `there is no "${issue.keys[0]}"; choose from ${known}` : undefined,
  });
}

/** An amount for the whole cluster, or one for each of the named nodes or links. */
export function amountFor(places: readonly string[], amount: z.ZodType<number>) {
  const byPlace = strictObject(Object.fromEntries(places.map((place) => [place, amount.optional()])));
  // Unlike a union, this reports the error of the alternative that was meant.
  return z.custom<number | Record<string, number>>().superRefine((value, context) => {
    const { error } = (typeof value === "object" ? byPlace : amount).safeParse(value);
    for (const { message, path } of error?.issues ?? []) context.addIssue({ code: "custom", message, path });
  });
}

export function listLinks(nodes: readonly string[]): string[] {
  return nodes.flatMap((from) => nodes.map((to) => `${from}->${to}`));
}

const advice =
  'expected a list of at least one property, such as [always("name", ({ emitted }) => emitted.length <= 1)]';
const isProperty = ({ kind, name, holds }: Property) =>
  ["always", "sometimes", "eventually"].includes(kind) && typeof name === "string" && typeof holds === "function";

const propertySchema = z.custom<Property>((value) => isProperty(Object(value)), advice);

export const propertiesSchema = z
  .array(propertySchema, advice)
  .min(1, advice)
  .refine((list) => new Set(list.map(({ name }) => name)).size === list.length, "give each property its own name");
