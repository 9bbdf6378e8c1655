/**
 * Finds the limits in a submission, like a fuzzer's dictionary extraction: counts, such as `500` in
 * `if (this.ended.size > 500)`, and durations. The grader then tries clusters and runs that exceed them.
 *
 * Unit inference by union-find tells the two apart: values that are copied, added or compared have the same unit, and
 * the clock and the delays of timers are times. A false positive only costs time, so if the unit of a constant is
 * unclear, it's listed both as a count and as a duration.
 */
import type { AnyNode, BinaryExpression, Node, Program } from "acorn";
import { full } from "acorn-walk";
import type { Variable } from "eslint-scope";
import { fieldName, keyName, type SyntaxIndex } from "./syntax-index.ts";
import {
  calleeName,
  isNode,
  isSize,
  minQuantity,
  type Origin,
  operatorOf,
  ValueFlow,
  type Vertex,
} from "./value-flow.ts";

/** The constants of the submission's own code, each in ascending order. */
export interface CodeConstants {
  /** The counts that may limit a size or a number of attempts. */
  readonly capacities: readonly number[];
  /** The times and delays, in milliseconds. */
  readonly durations: readonly number[];
}

/** A comparison of a counter, a size or the time with something that doesn't grow. */
export interface LimitCheck<Location = string> {
  /** The fields and variables that the growing side is computed from. */
  readonly names: readonly string[];
  /** Absent if it isn't a constant. For a countdown, it's the initial value. */
  readonly limit?: number | undefined;
  /** True if the growing side comes from the clock. The limit is then in milliseconds. */
  readonly isTime: boolean;
  readonly location: Location;
}

/** Where the code uses a count in a way that may make it a limit. */
export interface CountSite<Location = string> {
  readonly count: number;
  readonly location: Location;
}

/** The places of a submission's limits. They only serve messages, so they're no part of a bundle's hash. */
export interface LimitSites<Location = string> {
  readonly limitChecks: readonly LimitCheck<Location>[];
  readonly countSites: readonly CountSite<Location>[];
}

/** What is known about the values of one unit. */
interface Unit {
  parent?: Unit;
  /** Milliseconds per unit, if they are times. */
  ms?: number | undefined;
  /** True if one of them goes up or down by one, or is a size. */
  counts?: boolean | undefined;
}

/** Ordinary clusters already exceed any smaller number. */
const minCapacity = 8;

const comparisons = new Set(["<", "<=", ">", ">=", "==", "===", "!=", "!=="]);
/** Operators that can keep an index within a window. */
const windowOperators = new Set(["-", "%", "&"]);
const slicingMethods = new Set(["slice", "splice", "toSpliced", "subarray", "take", "drop"]);
const timeName = /^ms$|[a-z]Ms$|_MS$|millis/;

export function findConstants(
  program: Program,
  syntax: SyntaxIndex,
  isLearnerCode: (node: Node) => boolean,
): CodeConstants & LimitSites<Node> {
  const flow = new ValueFlow(program, syntax, isLearnerCode);
  const nodes: AnyNode[] = [];
  full(program, (node) => nodes.push(node as AnyNode));

  const finder = new LimitFinder(syntax, flow, new Units(nodes, syntax, flow));
  for (const node of nodes.filter(isLearnerCode)) finder.visit(node);

  const sort = (numbers: readonly number[]) => [...new Set(numbers.map(Math.abs))].sort((left, right) => left - right);
  const countSites = finder.counts.filter(({ count }) => Number.isInteger(count) && count >= minCapacity);
  return {
    capacities: sort(countSites.map(({ count }) => count)),
    countSites,
    durations: sort(finder.durations).filter(isAmount),
    limitChecks: finder.checks,
  };
}

/**
 * The units of all values in the program. The exercise's code takes part, because it may send times to the submission.
 */
class Units {
  private readonly units = new Map<Vertex, Unit>();

  constructor(nodes: readonly AnyNode[], syntax: SyntaxIndex, flow: ValueFlow) {
    const isFactor = (operand: Vertex) => {
      const { isExact, values } = flow.trace(operand as Node);
      return isExact && values.every((value) => value < minQuantity);
    };

    for (const [vertex, inputs] of flow.inputs) {
      const operator = operatorOf(vertex) ?? "+";
      const [left, right] = inputs as [Vertex, Vertex];
      if (operator === "+" || operator === "-") this.unify(vertex, ...inputs);
      else if (operator === "*" && isFactor(left)) this.unify(vertex, right);
      else if (operator !== "**" && isFactor(right)) this.unify(vertex, left);
    }
    for (const node of nodes) this.visit(node, syntax);

    // In `(now - since) / 1000 > 60`, the 60 is in seconds.
    for (const node of nodes) {
      if (node.type !== "BinaryExpression" || node.operator !== "/") continue;
      const { ms } = this.of(node.left);
      if (ms) this.of(node).ms ??= ms * (syntax.foldConstant(node.right) ?? 1);
    }
  }

  of(vertex: Vertex): Unit {
    let unit = this.units.get(vertex) ?? {};
    while (unit.parent) unit = unit.parent;
    this.units.set(vertex, unit);
    return unit;
  }

  private unify(first: Vertex, ...others: readonly Vertex[]): void {
    const root = this.of(first);
    for (const unit of others.map((other) => this.of(other))) {
      if (unit === root) continue;
      root.ms ??= unit.ms;
      root.counts ||= unit.counts;
      unit.parent = root;
    }
  }

  private visit(node: AnyNode, syntax: SyntaxIndex): void {
    if (isComparison(node)) this.unify(node.left, node.right);
    if (node.type === "BinaryExpression" && node.operator === "%") this.unify(node, node.right);

    const time = findTime(node);
    if (time) this.of(time).ms = 1;

    const isSum = operatorOf(node) === "+" || operatorOf(node) === "-";
    const addsOne = isSum && "right" in node && syntax.foldConstant(node.right) === 1 && !operatorOf(node.left);
    if (addsOne || node.type === "UpdateExpression" || isSize(node)) this.of(node).counts = true;
  }
}

/** The expression that a node shows to be a time: itself, or the delay that it passes on. */
function findTime(node: AnyNode): Node | undefined {
  if (node.type === "Property") return timeName.test(keyName(node.key) ?? "") ? node.value : undefined;
  if (node.type !== "CallExpression") return timeName.test(fieldName(node) ?? keyName(node) ?? "") ? node : undefined;

  if (isClockRead(node)) return node;
  if (fieldName(node.callee) === "sleep") return node.arguments.at(-1);
  return fieldName(node.callee) === "setTimer" ? node.arguments[1] : undefined;
}

class LimitFinder {
  readonly counts: CountSite<Node>[] = [];
  readonly durations: number[] = [];
  readonly checks: LimitCheck<Node>[] = [];
  private readonly syntax: SyntaxIndex;
  private readonly flow: ValueFlow;
  private readonly units: Units;

  constructor(syntax: SyntaxIndex, flow: ValueFlow, units: Units) {
    this.syntax = syntax;
    this.flow = flow;
    this.units = units;
  }

  visit(node: AnyNode): void {
    const { ms } = this.units.of(node);
    const mayBeConstant = operatorOf(node) !== undefined || this.syntax.foldConstant(node) !== undefined;
    if (ms && mayBeConstant) this.durations.push(...this.flow.trace(node).values.map((value) => value * ms));

    for (const operand of listSizeLimits(node)) this.addCounts(operand);

    const cappedValues = this.listCappedValues(node);
    if (cappedValues) this.visitCap(cappedValues);
    else if (isComparison(node)) this.visitComparison(node.left, node.right);
    else if (node.type === "SwitchStatement")
      for (const { test } of node.cases) if (test) this.visitComparison(node.discriminant, test);

    // `while (left--)` compares with zero.
    const condition = findCondition(node);
    if (condition && this.flow.trace(condition).steps.has("-")) this.visitComparison(condition, undefined);
  }

  private addCounts(operand: Node): void {
    const { ms, counts } = this.units.of(operand);
    const { values, vertices } = this.flow.trace(operand);
    const isInDoubt = counts && !listNames(vertices, this.flow).some((name) => timeName.test(name));
    if (!ms || isInDoubt) this.counts.push(...values.map((value) => ({ count: Math.abs(value), location: operand })));
  }

  /**
   * Handles a cap such as `Math.min(x, 500)`. It counts as a limit only if `x` comes from a collection's size, because
   * then it may truncate a list. A cap on a backoff's delay or exponent never makes a node give up.
   */
  private visitCap(operands: readonly Node[]): void {
    const capsSize = operands.some((operand) => this.flow.trace(operand).vertices.some(isSizeVertex));
    if (capsSize) for (const operand of operands) this.addCounts(operand);
  }

  private visitComparison(left: Node, right: Node | undefined): void {
    const operands = right ? [left, right] : [left];
    const origins = operands.map((operand) => this.flow.trace(operand));
    // If neither side is a constant or a growing value, the code is only comparing data, such as two keys.
    const mayBeLimit = origins.some((origin) => origin.isExact || grows(origin));
    if (mayBeLimit) for (const operand of operands) this.addCounts(operand);

    this.addCheck(left, right);
    if (right) this.addCheck(right, left);
  }

  private addCheck(growing: Node, fixed: Node | undefined): void {
    const origin = this.flow.trace(growing);
    const bound = fixed && this.flow.trace(fixed);
    const isTime = origin.vertices.some(isClockRead);
    if (!isTime && !grows(origin)) return;

    // The limit may be on the growing side, as in `left > 0` and `now < since + 5000`.
    const pickLargest = ({ values }: Origin) => Math.max(0, ...values.map(Math.abs).filter(isAmount));
    const largest = (bound && pickLargest(bound)) || pickLargest(origin);
    if (!largest && (!bound || bound.isExact || bound.steps.size > 0)) return;

    // A limit on a sum of delays is also a retry limit: `waited += 100` with `waited > 5000` allows about 50 attempts.
    const { ms } = this.units.of(growing);
    const accumulates = ms && !isTime && (origin.steps.has("+") || origin.steps.has("-"));
    const step = Math.min(...origin.values.filter(isAmount));
    const attempts = Math.ceil(largest / (step < largest ? step : 1));
    if (accumulates) this.counts.push({ count: attempts, location: growing });

    const limit = largest * (isTime ? (ms ?? 1) : 1) || undefined;
    this.checks.push({ names: listNames(origin.vertices, this.flow), limit, isTime, location: growing });
  }

  /**
   * The operands of `Math.min(a, b)`, or of a comparison that does the same: `a > b ? b : a`, `if (a > b) a = b` or
   * `if (a < b) a *= 2`.
   */
  private listCappedValues(node: AnyNode): readonly Node[] | undefined {
    if (node.type === "CallExpression") return calleeName(node) === "min" ? node.arguments : undefined;
    if (!isComparison(node) || !/[<>]/.test(node.operator)) return undefined;

    const operands = [node.left, node.right];
    const isOperand = (value: AnyNode) => operands.some((operand) => this.isSameValue(operand, value));
    const isBound = (value: AnyNode) => isOperand(value) && this.flow.trace(value).isExact;
    const onlyCaps = (branch: AnyNode | null | undefined): boolean => {
      if (branch?.type === "BlockStatement") return branch.body.every(onlyCaps);
      if (branch?.type === "ExpressionStatement") return onlyCaps(branch.expression);
      if (branch?.type === "UpdateExpression") return isOperand(branch.argument);
      if (branch?.type !== "AssignmentExpression") return !branch;
      return isBound(branch.right) || (isOperand(branch.left) && !this.flow.trace(branch).isExact);
    };

    const parent = this.syntax.requireParent(node);
    if (parent.type === "IfStatement")
      return onlyCaps(parent.consequent) && onlyCaps(parent.alternate) ? operands : undefined;
    if (parent.type !== "ConditionalExpression" || parent.test !== node) return undefined;
    return isOperand(parent.consequent) || isOperand(parent.alternate) ? operands : undefined;
  }

  private isSameValue(left: AnyNode, right: AnyNode): boolean {
    const identify = (node: AnyNode) => this.syntax.foldConstant(node) ?? this.flow.findCell(node);
    return identify(left) !== undefined && identify(left) === identify(right);
  }
}

/** The fields and variables among some vertices. A size has the name of its collection. */
function listNames(vertices: readonly Vertex[], flow: ValueFlow): string[] {
  const cells = vertices.map((vertex) => {
    if (!isNode(vertex)) return vertex as Variable | string;
    if (vertex.type === "Identifier") return vertex.name;
    return vertex.type === "MemberExpression" && isSize(vertex) ? flow.findCell(vertex.object) : undefined;
  });
  return [...new Set(cells.flatMap((cell) => (typeof cell === "string" ? cell : (cell?.name ?? []))))];
}

function grows({ steps, vertices }: Origin): boolean {
  return steps.size > 0 || vertices.some(isSizeVertex);
}

/** False for 0 and 1, from which code starts counting, and for `Infinity`, which means "never". */
function isAmount(value: number): boolean {
  return value > 1 && value < Infinity;
}

/** The expressions with which a node may truncate a list, allocate one, or keep an index within a window. */
function listSizeLimits(node: AnyNode): readonly Node[] {
  if (node.type === "BinaryExpression") return windowOperators.has(node.operator) ? [node.left, node.right] : [];
  if (node.type === "AssignmentExpression") return isSize(node.left) || node.operator === "%=" ? [node.right] : [];
  if (node.type === "Property") return keyName(node.key) === "length" ? [node.value] : [];
  if (node.type !== "CallExpression" && node.type !== "NewExpression") return [];

  const name = calleeName(node);
  const allocatesArray = name.endsWith("Array") && name !== "isArray";
  return slicingMethods.has(name) || allocatesArray ? node.arguments : [];
}

/** The expression that a node tests for truth. */
function findCondition(node: AnyNode): Node | null | undefined {
  if (node.type === "UnaryExpression") return node.operator === "!" ? node.argument : undefined;
  if (node.type === "LogicalExpression") return node.operator === "&&" ? node.left : undefined;
  return "test" in node && node.type !== "SwitchCase" ? node.test : undefined;
}

function isComparison(node: AnyNode): node is BinaryExpression {
  return node.type === "BinaryExpression" && comparisons.has(node.operator);
}

function isClockRead(vertex: Vertex): boolean {
  return isNode(vertex) && calleeName(vertex) === "now";
}

function isSizeVertex(vertex: Vertex): boolean {
  return isNode(vertex) && isSize(vertex);
}
