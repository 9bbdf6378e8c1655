/**
 * Decides which calls of `ctx.now()` the model checker may ignore. Reading the clock normally makes the time part of a
 * node's state, so that states stop repeating. Where the time can't matter, a search freezes the clock: the call
 * returns a constant. Simulations always use the true virtual time. In a search:
 *
 * - The clock is left out of a node's state if its times flow only into fields that are left out.
 * - It's frozen for a time that only sets a delay, as in `setTimer("again", 100 + (ctx.now() % 16))`. If the code also
 *   uses the time for other things, this applies only to a remainder like that one.
 * - It's frozen for a time in a record or a message, if no code reads a field of that name.
 */
import type { AnyNode, Node } from "acorn";
import type { Dependence, DependenceAnalysis } from "./dependences.ts";
import { fieldName, keyName, type SyntaxIndex } from "./syntax-index.ts";

const roundingFunctions = new Set(["floor", "round", "ceil", "trunc"]);

/** The calls that read the clock, each with its dependences. */
export class ClockReads {
  private readonly calls = new Map<Node, Dependence[]>();
  private readonly syntax: SyntaxIndex;
  private readonly analysis: DependenceAnalysis;
  /** References to the clock. If there are more than calls, the code also reads it in a way that isn't tracked. */
  private referenceCount = 0;

  constructor(syntax: SyntaxIndex, analysis: DependenceAnalysis) {
    this.syntax = syntax;
    this.analysis = analysis;
  }

  /** Visits an AST node of the submission's own code. */
  visit(node: AnyNode): void {
    if (referencesClock(node)) this.referenceCount++;
    if (node.type === "CallExpression" && fieldName(node.callee) === "now" && isSimpleAccess(node))
      this.calls.set(node, this.analysis.trace(node));
  }

  callsWhere(predicate: (dependence: Dependence) => boolean): Node[] {
    return [...this.calls].flatMap(([call, dependences]) => (dependences.every(predicate) ? [call] : []));
  }

  /**
   * Finds the calls that only affect delays. The difference between a frozen time and a running one could be negative,
   * so either all calls are frozen, or only those used as jitter.
   */
  findFreezable(onlyAffectDelays: (dependences: readonly Dependence[]) => boolean): Node[] {
    const areAllTracked = this.referenceCount === this.calls.size;
    if (areAllTracked && onlyAffectDelays([...this.calls.values()].flat())) return [...this.calls.keys()];

    return [...this.calls]
      .filter(([call, dependences]) => this.isJitter(call) && onlyAffectDelays(dependences))
      .map(([call]) => call);
  }

  /**
   * True if only a remainder is used, as in `Math.floor(now / 2) % 16`, so the value is never combined with another
   * time.
   */
  private isJitter(value: Node): boolean {
    const parent = this.syntax.requireParent(value);
    if (parent.type === "CallExpression")
      return roundingFunctions.has(fieldName(parent.callee) ?? "") && this.isJitter(parent);
    if (parent.type !== "BinaryExpression") return false;

    const otherOperand = parent.left === value ? parent.right : parent.left;
    if (this.syntax.foldConstant(otherOperand) === undefined) return false;
    return parent.operator === "%" ? parent.left === value : this.isJitter(parent);
  }
}

function referencesClock(node: AnyNode): boolean {
  if (node.type !== "ObjectPattern") return node.type === "MemberExpression" && fieldName(node) === "now";
  return node.properties.some((part) => part.type === "Property" && keyName(part.key) === "now");
}

/** True for an expression such as `this.ctx.now()`, which behaves the same when wrapped in an arrow function. */
function isSimpleAccess(node: AnyNode): boolean {
  if (node.type === "CallExpression") return node.arguments.length === 0 && isSimpleAccess(node.callee as AnyNode);
  if (node.type === "MemberExpression") return !node.computed && isSimpleAccess(node.object as AnyNode);
  return node.type === "Identifier" || node.type === "ThisExpression";
}
