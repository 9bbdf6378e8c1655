/**
 * Lists the ways to make or wait for a promise that the checker understands besides `async` and `await`, and routes
 * them through the harness's promise graph. If a program uses any other, none of its waiting states are merged.
 */
import type { AnyNode, MemberExpression, Program } from "acorn";
import { full } from "acorn-walk";
import { fieldName, isFunction, mayShortCircuit, type SyntaxIndex } from "../analysis/syntax-index.ts";
import { type Insertion, wrap } from "./insertions.ts";

const staticMethods = new Set(["resolve", "reject", "all", "allSettled", "any", "race", "withResolvers"]);
const chainMethods = new Set(["then", "catch", "finally"]);

/** Returns `undefined` if the program may wait in a way that the checker wouldn't see. */
export function exposePromises(program: Program, syntax: SyntaxIndex, hook: string): Insertion[] | undefined {
  const insertions: Insertion[] = [];
  let isUnderstood = true;

  full(program, (node) => {
    const found = visit(node as AnyNode, syntax, hook);
    if (found) insertions.push(...found);
    else isUnderstood = false;
  });
  return isUnderstood ? insertions : undefined;
}

function visit(node: AnyNode, syntax: SyntaxIndex, hook: string): Insertion[] | undefined {
  if (node.type === "MemberExpression") return visitMember(node, syntax, hook);

  const isGlobalPromise = node.type === "Identifier" && node.name === "Promise" && !syntax.variableOf(node);
  if (isGlobalPromise) return visitConstructor(node, syntax, hook);

  const iteratesAsync = isFunction(node) ? node.async && node.generator : node.type === "ForOfStatement" && node.await;
  return iteratesAsync || replacesResult(node, syntax) ? undefined : [];
}

function visitConstructor(node: AnyNode, syntax: SyntaxIndex, hook: string): Insertion[] | undefined {
  const parent = syntax.requireParent(node);
  if (parent.type === "BinaryExpression" && parent.operator === "instanceof") return [];

  const callsStaticMethod = staticMethods.has(fieldName(parent) ?? "") && syntax.isCallee(parent);
  return syntax.isCallee(node) || callsStaticMethod ? wrap(node, `(${hook}.track(`, "))") : undefined;
}

function visitMember(node: MemberExpression, syntax: SyntaxIndex, hook: string): Insertion[] | undefined {
  const name = node.property.type === "Literal" ? `${node.property.value}` : (fieldName(node) ?? "");
  if (name === "fromAsync") return undefined;
  if (!chainMethods.has(name)) return [];

  // `typeof value.then` subscribes to nothing, but `promise.then.call(…)` does.
  if (!syntax.isCallee(node)) return syntax.isCallee(syntax.requireParent(node)) ? undefined : [];

  const canWrap = node.object.type !== "Super" && !mayShortCircuit(node.object);
  return canWrap ? wrap(node.object, `${hook}.chain((`, "))") : undefined;
}

/** True for a `return` in the `finally` block of an async function, whose frame keeps only one pending result. */
function replacesResult(node: AnyNode, syntax: SyntaxIndex): boolean {
  if (node.type !== "ReturnStatement") return false;

  const path = syntax.pathToFunction(node);
  const isInFinalizer = path.some(({ outer, inner }) => outer.type === "TryStatement" && outer.finalizer === inner);
  return isInFinalizer && path.some(({ outer }) => isFunction(outer) && outer.async);
}
