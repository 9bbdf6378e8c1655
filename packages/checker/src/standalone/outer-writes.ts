/** Analyzes a function by its text: what it reads and writes outside itself, and whether it has any logic. */

import { fieldName, identifierName, mutatingMethods } from "@workbook/compiler/internal/passes";
import { type AnyNode, type Program, parse } from "acorn";
import { full } from "acorn-walk";
import { analyze } from "eslint-scope";

type AnyFunction = (...args: never[]) => unknown;

/** Returns an outer variable that a function's own text assigns or mutates. It doesn't follow calls. */
export function findOuterWrite(predicate: AnyFunction): string | undefined {
  const parsed = parseFunction(predicate);
  if (!parsed) return undefined;
  const changed = findChangedObjects(parsed.program);
  return parsed.outerUses.find((use) => use.isWrite() || changed.has(use.identifier))?.identifier.name;
}

/** The outer variables that a function mentions, unless its text can't be parsed. */
export function listOuterNames(value: AnyFunction): string[] | undefined {
  return parseFunction(value)?.outerUses.map(({ identifier }) => identifier.name);
}

/** True if a function can see a second argument. Its `length` counts neither defaults nor a rest parameter. */
export function hasSecondParameter(value: AnyFunction): boolean {
  const params: AnyNode[] = Object(parseFunction(value)?.program.body[0]).expression?.params ?? [];
  return value.length > 1 || params.length > 1 || params[0]?.type === "RestElement";
}

/**
 * The variables and fields to which a function assigns something other than a constant, as in `client ??= connect()`.
 */
export function listInitializedNames(value: AnyFunction): string[] {
  const names: string[] = [];
  const program = parseFunctionOrMethod(value)?.program;
  if (!program) return names;

  full(program, (node) => {
    if (node.type !== "AssignmentExpression") return;
    const isConstant = node.right.type === "Literal" || node.right.type === "UnaryExpression";
    if (!isConstant) names.push(fieldName(node.left) ?? identifierName(node.left));
  });
  return names;
}

const plainSyntax = new Set([
  "Program",
  "ExpressionStatement",
  "BlockStatement",
  "ReturnStatement",
  "ThrowStatement",
  "VariableDeclaration",
  "VariableDeclarator",
  "FunctionExpression",
  "ArrowFunctionExpression",
  "CallExpression",
  "NewExpression",
  "AwaitExpression",
  "MemberExpression",
  "SequenceExpression",
  "ObjectExpression",
  "ArrayExpression",
  "Property",
  "SpreadElement",
  "RestElement",
  "ObjectPattern",
  "AssignmentPattern",
  "Identifier",
  "MetaProperty",
  "Literal",
  "TemplateLiteral",
  "TemplateElement",
  "ClassExpression",
  "ClassBody",
  "MethodDefinition",
  "PropertyDefinition",
]);

/**
 * Returns an expression for a function that needs no instrumentation, because it has no branch, loop or operator, and
 * changes only `this`.
 */
export function findPlainExpression(value: AnyFunction): string | undefined {
  const parsed = parseFunctionOrMethod(value);
  if (!parsed) return undefined;

  // The text of an arrow function doesn't say what `this` is.
  const isArrow = Object(parsed.program.body[0]).expression.type === "ArrowFunctionExpression";
  let isPlain = true;
  full(parsed.program, (node) => {
    const isConstant =
      node.type === "UnaryExpression" && (node.operator === "void" || node.argument.type === "Literal");
    const testsNewTarget = node.type === "IfStatement" && node.test.type === "MetaProperty";
    const isOwnThis = node.type === "ThisExpression" && !isArrow;
    const setsField =
      node.type === "AssignmentExpression" &&
      node.operator === "=" &&
      Object(node.left).object?.type === "ThisExpression";
    const isAllowed = plainSyntax.has(node.type) || isConstant || testsNewTarget || isOwnThis;
    if (!setsField && (!isAllowed || findChangedObject(node))) isPlain = false;
  });
  return isPlain ? parsed.text : undefined;
}

function parseFunctionOrMethod(value: AnyFunction) {
  return parseFunction(value) ?? parseFunction(`${value}`.replace(/^(async )?(?:get )?[\w$]+/, "$1function"));
}

function parseFunction(value: AnyFunction | string) {
  try {
    const text = `(${value})`;
    const program = parse(text, { ecmaVersion: "latest", sourceType: "module", ranges: true });
    const scopes = analyze(program as Parameters<typeof analyze>[0], { ecmaVersion: 2022, sourceType: "module" });
    return { text, program, outerUses: scopes.globalScope!.through };
  } catch {
    // The text of a method or a bound function isn't an expression.
    return undefined;
  }
}

/** Each `a` in `a.b = c`, `a.b.c++`, `a.push(b)`, `Object.assign(a, b)` and `vi.spyOn(a, "b")`. */
export function findChangedObjects(program: Program): Set<unknown> {
  const changed = new Set<unknown>();
  full(program, (node) => {
    let object = findChangedObject(node as AnyNode);
    while (object?.type === "MemberExpression") object = object.object;
    changed.add(object);
  });
  return changed;
}

function findChangedObject(node: AnyNode): AnyNode | undefined {
  if (node.type === "AssignmentExpression") return node.left;
  if (node.type === "UpdateExpression") return node.argument;
  if (node.type !== "CallExpression") return undefined;

  const method = fieldName(node.callee) ?? "";
  if (method === "assign" || method === "spyOn") return node.arguments[0];
  return mutatingMethods.has(method) ? node.callee : undefined;
}
