/**
 * Finds the calls of `ctx.now()` and `ctx.random()` whose results go straight into a delay or a print. Any other call
 * makes the clock, or the position in the random sequence, part of the node's state, so that states stop repeating.
 */
import type { AnyNode, Node } from "acorn";
import type { MemberDefinitions } from "./member-definitions.ts";
import { NumberFlow } from "./number-flow.ts";
import { contextMethodOf } from "./promise-calls.ts";
import { fieldName, keyName, type SyntaxIndex } from "./syntax-index.ts";

interface IgnoredReads {
  readonly calls: readonly Node[];
  /** True if a search gives these calls a constant. */
  readonly areConstant: boolean;
}

export function findIgnoredReads(
  method: "now" | "random",
  syntax: SyntaxIndex,
  definitions: MemberDefinitions,
  isOwn: (node: Node) => boolean,
): IgnoredReads {
  const flow = new NumberFlow(syntax);
  const isProvided = (callee: Node) => !definitions.findCallTargets(callee).some(isOwn);
  const isDelay = (use: Node) => {
    const call = flow.findCall(use);
    if (!call || !isProvided(call.callee)) return false;
    if (fieldName(call.callee) === "sleep") return call.arguments[0] === use;
    if (fieldName(call.callee) === "setTimer") return call.arguments[1] === use;

    // The only option of a call that takes a number is `timeoutMs`.
    return contextMethodOf(call) === "call" && call.arguments[2] === syntax.parentOf(syntax.requireParent(use));
  };

  const members = syntax.listNodes("MemberExpression").filter((node) => fieldName(node) === method && isOwn(node));
  const callees = members.filter((node) => syntax.isCallee(node) && isProvided(node));
  const calls = callees.map((callee) => syntax.requireParent(callee)).filter(isPlainCall);
  const uses = calls.flatMap((call) => flow.listUses(call));

  // Either all calls are constant or none, since a frozen time minus a running one could be negative.
  const patternParts = syntax.listNodes("ObjectPattern").flatMap(({ properties }) => properties);
  const isUnpacked = patternParts.some((part) => "key" in part && keyName(part.key) === method && isOwn(part));
  const areAllIgnored = calls.length === members.length && !isUnpacked && uses.every(isDelay);
  const printedCalls = calls.filter((call) => flow.listUses(call).length === 0);
  if (!areAllIgnored) return { calls: printedCalls, areConstant: false };

  // A time that is only printed can stay true.
  return { calls, areConstant: method === "now" ? uses.length > 0 : calls.length > 0 };
}

/** True for a call such as `this.ctx.now()`, which behaves the same when it's wrapped in an arrow function. */
function isPlainCall(call: AnyNode): boolean {
  return call.type === "CallExpression" && call.arguments.length === 0 && isPath(call.callee);
}

function isPath(node: AnyNode): boolean {
  if (node.type === "MemberExpression") return !node.computed && isPath(node.object);
  return node.type === "Identifier" || node.type === "ThisExpression";
}
