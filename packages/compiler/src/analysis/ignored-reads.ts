/**
 * Finds the calls of `ctx.now()` and `ctx.random()` whose results go straight into a delay, a print or bookkeeping. Any
 * other call makes the clock, or the position in the random sequence, part of the node's state, so that states stop
 * repeating.
 */
import { privateMark } from "@workbook/harness";
import type { AnyNode, CallExpression, Node } from "acorn";
import type { Bookkeeping } from "./bookkeeping.ts";
import { isUnreadField, type RecordFlowOptions } from "./record-flow.ts";
import { fieldName, isPath, keyName, type SyntaxIndex } from "./syntax-index.ts";

interface IgnoredReads {
  readonly calls: readonly Node[];
  /** True if a search gives these calls a constant. */
  readonly areConstant: boolean;
  /** The calls whose times end in fields of `this`. They're ignored if the harness finds that object private. */
  readonly stored: readonly Node[];
  /** The calls whose times end in unread fields of records. A search gives them a constant. */
  readonly recorded: readonly Node[];
}

interface Analyses extends Omit<RecordFlowOptions, "isContext"> {
  readonly bookkeeping: Bookkeeping;
}

export function findIgnoredReads(method: "now" | "random", analyses: Analyses): IgnoredReads {
  const { syntax, wrappers, bookkeeping, isOwn } = analyses;
  const flow = bookkeeping.flowFrom();
  const isDelay = (use: Node, read: CallExpression) => {
    const call = flow.findCall(use);
    if (!call || !isContext(receiverOf(call), read, syntax) || !wrappers.isProvided(call.callee)) return false;
    if (fieldName(call.callee) === "sleep") return call.arguments[0] === use;
    if (fieldName(call.callee) === "setTimer") return call.arguments[1] === use;

    // The only option of a call that takes a number is `timeoutMs`.
    return fieldName(call.callee) === "call" && call.arguments[2] === syntax.parentOf(syntax.requireParent(use));
  };
  const isRecorded = (use: Node, read: CallExpression) =>
    method === "now" && isUnreadField(use, { ...analyses, isContext: (node) => isContext(node, read, syntax) });

  const members = syntax
    .listNodes("MemberExpression")
    .filter((node) => fieldName(node) === method && isOwn(node) && !wrappers.isForwarded(node));
  const callees = members.filter((node) => syntax.isCallee(node) && wrappers.isProvided(node));
  const calls = callees.map((callee) => syntax.requireParent(callee)).filter(isPlainCall);
  const unused = calls.filter((call) => flow.listUses(call).length === 0);
  const used = calls.filter((call) => !unused.includes(call));
  const stored = used.filter((call) => method === "now" && bookkeeping.flowFrom(call).listUses(call).length === 0);
  const delays = used.filter((call) => flow.listUses(call).every((use) => isDelay(use, call)));
  const others = used.filter((call) => !stored.includes(call) && !delays.includes(call));
  const recorded = others.filter((call) => flow.listUses(call).every((use) => isRecorded(use, call)));

  // Either all delays are constant or none, since a frozen time minus a running one could be negative.
  const patternParts = syntax.listNodes("ObjectPattern").flatMap(({ properties }) => properties);
  const isUnpacked = patternParts.some((part) => "key" in part && keyName(part.key) === method && isOwn(part));
  const areAllIgnored = calls.length === members.length && recorded.length === others.length && !isUnpacked;
  if (!areAllIgnored) return { calls: unused, areConstant: false, stored, recorded };

  // A time that is only printed can stay true.
  return {
    calls: [...unused, ...delays],
    areConstant: (method === "now" ? delays : calls).length > 0,
    stored,
    recorded,
  };
}

/**
 * True for the object that a time or a random number comes from. Another one's `setTimer` could do anything with it.
 * `this.ctx`, a parameter `ctx` and a constant for either count as the same.
 */
function isContext(object: Node, read: CallExpression, syntax: SyntaxIndex): boolean {
  const identify = (node: Node) => {
    const variable = syntax.variableOf(node);
    const value = (variable && syntax.initializerOf(variable)) ?? node;
    const name = fieldName(value) ?? keyName(value);
    return name?.replace(privateMark, "") ?? value;
  };
  return identify(object) === identify(receiverOf(read));
}

function receiverOf({ callee }: CallExpression): Node {
  return callee.type === "MemberExpression" ? callee.object : callee;
}

/** True for a call such as `this.ctx.now()`, which behaves the same when it's wrapped in an arrow function. */
function isPlainCall(call: AnyNode): call is CallExpression {
  return call.type === "CallExpression" && call.arguments.length === 0 && isPath(call.callee);
}
