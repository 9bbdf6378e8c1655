/** Obfuscates a bundle against casual reading: minifies it, mangles property names and drops the source map. */
import { type AnyNode, type Literal, type MemberExpression, type Node, parse } from "acorn";
import { fullAncestor } from "acorn-walk";
import { transform } from "esbuild";
import { fieldName, identifierName, isHandlerName } from "../analysis/syntax-index.ts";
import { frameName } from "../instrument/async-frames.ts";
import { hookSuffix } from "../instrument/insertions.ts";
import type { Bundle } from "./compile.ts";

/** Seals a bundle. Its nodes still send the same messages and log the same records. */
export async function sealed({
  slips: _,
  limitChecks: _checks,
  countSites: _sites,
  ...bundle
}: Bundle): Promise<Bundle> {
  const { literals, names } = findIdentifiers(bundle);
  const code = literals.reduceRight((result, { start, end, value }) => {
    return `${result.slice(0, start)}${JSON.stringify(anonymize(String(value), literals))}${result.slice(end)}`;
  }, bundle.code);

  const mangleOptions = names.length > 0 && {
    mangleProps: new RegExp(`^(${names.join("|").replaceAll("$", "\\$")})$`),
  };
  const minified = await transform(code, { minify: true, target: "es2023", charset: "utf8", ...mangleOptions });

  // The limits of fields go by names that have changed, and would reveal the old ones.
  const limits = bundle.limits && { ...bundle.limits, fields: {}, ofNode: undefined };
  return { ...bundle, ...(limits && { limits }), code: minified.code, map: { sources: [], mappings: [] } };
}

interface Identifiers {
  /** String literals that hold source locations or the names of classes, functions and variables. */
  readonly literals: readonly Literal[];
  /** Properties that are only accessed through `this` or `super`. Any other may belong to a message or a built-in. */
  readonly names: readonly string[];
}

function findIdentifiers({ code, tick }: Bundle): Identifiers {
  const selfProperties = new Set<string>();
  const sharedProperties = new Set<string>(["constructor"]);
  const literals: Literal[] = [];

  fullAncestor(parse(code, { ecmaVersion: "latest", allowReturnOutsideFunction: true }), (node, _, ancestors) => {
    const current = node as AnyNode;
    if (current.type === "Literal" && typeof current.value === "string") {
      if (isMetadata(current, ancestors as AnyNode[], tick)) literals.push(current);
      else sharedProperties.add(current.value);
    }

    if (current.type === "MemberExpression" && !current.computed) {
      const properties = isSelfAccess(current) ? selfProperties : sharedProperties;
      properties.add(keyText(current.property));
    }

    if (current.type === "ObjectExpression" || current.type === "ObjectPattern")
      for (const part of current.properties)
        if (part.type === "Property" && !part.computed) sharedProperties.add(keyText(part.key));
  });

  // The harness calls message handlers by name.
  const names = [...selfProperties].filter((name) => !sharedProperties.has(name) && !isHandlerName(name));
  return { literals: literals.sort((a, b) => a.start - b.start), names };
}

function isSelfAccess({ object }: MemberExpression): boolean {
  return object.type === "ThisExpression" || object.type === "Super";
}

function keyText(key: Node): string {
  const { name, value } = key as { name?: string; value?: unknown } & Node;
  return name ?? String(value);
}

/** True for a generated literal with a location, or with the name of a class, a variable or a private field. */
function isMetadata(literal: Literal, ancestors: readonly AnyNode[], tick: string): boolean {
  const call = ancestors.findLast((ancestor) => ancestor.type === "CallExpression");
  // A label that begins with a colon names nothing, and keeps its closure out of diagrams.
  if (!call || String(literal.value).startsWith(":")) return false;

  const { callee } = call;
  const hook = identifierName(callee.type === "MemberExpression" ? callee.object : callee);
  const method = fieldName(callee);
  const position = call.arguments.indexOf(literal);

  if (hook === tick + hookSuffix.captures) return position > 0 || method === "privates";
  if (hook === frameName(tick + hookSuffix.awaits))
    return method === "on" ? position > 0 : method === "iterate" && position === 1;
  return hook === tick + hookSuffix.moduleValues || (hook === "__name" && position > 0);
}

/** Replaces each name in a comma-separated list by a number that is consistent across the bundle. */
function anonymize(list: string, literals: readonly Literal[]): string {
  if (list === "") return list;

  const allNames = [...new Set(literals.flatMap(({ value }) => String(value).split(",")))];
  return list
    .split(",")
    .map((name) => `n${allNames.indexOf(name)}`)
    .join();
}
