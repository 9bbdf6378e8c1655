/** Reads the syntax trees of test files: their calls of `requirement`, and the names that they declare and use. */
import type { AnyNode, CallExpression } from "acorn";
import { full } from "acorn-walk";

/** A call of `requirement`. A field is `undefined` unless the call spells it out as a literal. */
export interface RequirementOutline {
  readonly id: string | undefined;
  readonly points: number | undefined;
}

export function isRequirementCall(node: AnyNode): node is CallExpression {
  return node.type === "CallExpression" && nameOf(node.callee) === "requirement";
}

export function outlineRequirement({ arguments: [, options] }: CallExpression): RequirementOutline {
  const properties = options?.type === "ObjectExpression" ? options.properties : [];
  const readOption = (name: string) =>
    literalOf(
      properties.filter((property) => property.type === "Property").find(({ key }) => nameOf(key) === name)?.value,
    );

  const id = readOption("id");
  const points = readOption("points");
  return { id: typeof id === "string" ? id : undefined, points: typeof points === "number" ? points : undefined };
}

/** The name of an identifier or a key, or the last name in `a.b`. */
export function nameOf(node: AnyNode): string | undefined {
  if (node.type === "MemberExpression") return nameOf(node.property);
  if (node.type === "Literal") return String(node.value);
  return node.type === "Identifier" ? node.name : undefined;
}

export function literalOf(node: AnyNode | null | undefined): unknown {
  return node?.type === "Literal" ? node.value : undefined;
}

export function listDeclaredNames(node: AnyNode): string[] {
  if (node.type === "VariableDeclaration") return node.declarations.flatMap(({ id }) => listNames(id));
  const isNamed = node.type === "FunctionDeclaration" || node.type === "ClassDeclaration";
  return isNamed && node.id ? [node.id.name] : [];
}

export function listNames(tree: AnyNode): string[] {
  return [...new Set(listNodes(tree).flatMap((node) => (node.type === "Identifier" ? node.name : [])))];
}

export function listNodes(tree: AnyNode): AnyNode[] {
  const nodes: AnyNode[] = [];
  full(tree, (node) => nodes.push(node as AnyNode));
  return nodes;
}

const layoutFields = new Set(["start", "end", "raw", "shorthand"]);

/** A replacer for `JSON.stringify`, with which trees that differ only in layout get the same text. */
export function withoutLayout(key: string, value: unknown): unknown {
  return layoutFields.has(key) || typeof value === "bigint" ? undefined : value;
}
