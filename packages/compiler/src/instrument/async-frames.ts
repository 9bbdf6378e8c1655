/**
 * Gives each call of an async function a frame: an object through which the checker can see the call's state while it's
 * suspended. The frame must be linked to the call's promise, which an async function can't get at. So the function is
 * rewritten to an ordinary one that passes its body to a hook, `run`. That adds no microtask. In outline:
 *
 *     async pay(order) { return x; }
 *     pay(a) { return run(async (frame, order) => { try { return frame.result = x; } finally { frame.ends(); } }, a); }
 *
 * The code must be formatted as esbuild prints it, with parentheses around all parameters and a space after `=>`.
 */
import type { Function as AnyFunction, AnyNode, Program, ReturnStatement } from "acorn";
import { full } from "acorn-walk";
import { isFunction, isMethod, type SyntaxIndex } from "../analysis/syntax-index.ts";
import { type Insertion, wrap } from "./insertions.ts";

const keyword = "async";

/** The name under which an async function's body finds its frame. */
export function frameName(hook: string): string {
  return `${hook}Frame`;
}

/** Returns the insertions, and the code with spaces in place of the `async` keywords that have moved. */
export function addFrames(code: string, program: Program, syntax: SyntaxIndex, hook: string) {
  const insertions: Insertion[] = [];
  let blanked = code;

  full(program, (acornNode) => {
    const node = acornNode as AnyNode;
    if (node.type === "ReturnStatement" && syntax.functionOf(node)?.async) insertions.push(...keepResult(node, hook));
    if (!isFunction(node) || !node.async) return;

    insertions.push(...guardBody(node, code, hook), ...runThroughHook(node, code, hook));
    if (node.type === "ArrowFunctionExpression") return;

    const parent = syntax.requireParent(node);
    const offset = code.indexOf(keyword, isMethod(node, parent) ? parent.start : node.start);
    blanked = blanked.slice(0, offset) + " ".repeat(keyword.length) + blanked.slice(offset + keyword.length);
  });
  return { code: blanked, insertions };
}

function keepResult(node: ReturnStatement, hook: string): Insertion[] {
  const result = `${frameName(hook)}.result`;
  return node.argument ? wrap(node.argument, `${result}=(`) : wrap(node, `{${result}=void 0;`, "}");
}

/** Reports how the body ends. */
function guardBody(node: AnyFunction, code: string, hook: string): Insertion[] {
  const frame = frameName(hook);
  const ending = `catch(error){throw ${frame}.throws(error)}finally{${frame}.ends(":${node.start}")}}`;

  if (node.body.type === "BlockStatement") {
    const arrow = node.type === "ArrowFunctionExpression" ? "" : "=>";
    return wrap(node.body, `${arrow}{try{`, `${frame}.result=void 0}${ending}`);
  }

  // The body's own range lacks its parentheses.
  const start = code.indexOf("=>", node.params.at(-1)?.end ?? node.start) + "=>".length;
  return wrap({ start, end: node.end }, `{try{return ${frame}.result=(`, `)}${ending}`);
}

function runThroughHook(node: AnyFunction, code: string, hook: string): Insertion[] {
  // The outer function has as many required parameters, so that `length` stays the same.
  const firstOptional = node.params.findIndex(({ type }) => type === "AssignmentPattern" || type === "RestElement");
  const required = firstOptional < 0 ? node.params : node.params.slice(0, firstOptional);
  const args = [...required.map((_, index) => `${hook}Arg${index}`), `...${hook}Args`];

  const start = code.indexOf("(", node.start);
  const frameParameter = { offset: start + 1, text: `${frameName(hook)},` };
  if (node.type === "ArrowFunctionExpression")
    return [frameParameter, ...wrap(node, `(${args})=>${hook}.run(`, `,${args})`)];
  return [frameParameter, ...wrap({ start, end: node.end }, `(${args}){return ${hook}.run(async`, `,${args})}`)];
}
