/**
 * Exposes the temporaries that JavaScript holds across an `await` outside of any variable: the left operand in
 * `count() + (await next())`, the position of a loop, or the error that a `finally` block will rethrow. Each is
 * spilled, that is, copied to a slot in the function's frame, where the checker can read it.
 *
 * If an `await` is inside syntax that this file doesn't list, the suspended state is marked as hidden, and the checker
 * doesn't merge it with other states.
 */
import type {
  AnyNode,
  AssignmentExpression,
  BreakStatement,
  CallExpression,
  ContinueStatement,
  ForInStatement,
  ForOfStatement,
  MemberExpression,
  NewExpression,
  Node,
  Property,
  SpreadElement,
  TryStatement,
} from "acorn";
import { full } from "acorn-walk";
import { fieldName, isLoop, isMethod, mayShortCircuit, type SyntaxIndex } from "../analysis/syntax-index.ts";
import { frameName } from "./async-frames.ts";
import { type Insertion, wrap } from "./insertions.ts";

/** Syntax that holds nothing while one of its parts is evaluated. */
const holdsNothing = new Set([
  "ArrowFunctionExpression",
  "AwaitExpression",
  "BlockStatement",
  "CatchClause",
  "ChainExpression",
  "ConditionalExpression",
  "DoWhileStatement",
  "ExpressionStatement",
  "ForStatement",
  "FunctionDeclaration",
  "FunctionExpression",
  "IfStatement",
  "LabeledStatement",
  "LogicalExpression",
  "ReturnStatement",
  "SequenceExpression",
  "SpreadElement",
  "SwitchStatement",
  "ThrowStatement",
  "UnaryExpression",
  "UpdateExpression",
  "VariableDeclaration",
  "VariableDeclarator",
  "WhileStatement",
]);

const iteratorMethods = new Set(["entries", "keys", "values"]);

/** The held values of one async function. Each method returns the expressions that read them. */
export class HeldValues {
  readonly insertions: Insertion[] = [];
  /** Each value is spilled once, however many `await`s follow it. */
  private readonly slots = new Map<string, number>();
  private readonly code: string;
  private readonly syntax: SyntaxIndex;
  private readonly frame: string;
  private readonly hidden: string;

  constructor(code: string, syntax: SyntaxIndex, hook: string) {
    this.code = code;
    this.syntax = syntax;
    this.frame = frameName(hook);
    this.hidden = `${hook}.hidden`;
  }

  across(awaitNode: Node): string[] {
    return this.syntax.pathToFunction(awaitNode).flatMap(({ outer, inner }) => {
      if (holdsNothing.has(outer.type)) return [];
      return this.holdInStatement(outer, inner) ?? this.holdInExpression(outer, inner) ?? [this.hidden];
    });
  }

  private holdInStatement(outer: AnyNode, inner: Node): string[] | undefined {
    switch (outer.type) {
      case "ForOfStatement":
      case "ForInStatement":
        if (inner === outer.right) return [];
        if (inner !== outer.body) return undefined;
        return outer.type === "ForOfStatement" ? [this.holdCursor(outer)] : this.holdKeys(outer);
      case "TryStatement":
        return inner === outer.finalizer ? [this.holdCompletion(outer)] : [];
      case "SwitchCase":
        return inner === outer.test ? undefined : [];
      default:
        return undefined;
    }
  }

  private holdInExpression(outer: AnyNode, inner: Node): string[] | undefined {
    const before = <T extends Node>(parts: readonly (T | null)[]) =>
      parts.filter((part): part is T => part !== null && part.end <= inner.start);
    const holdAll = (parts: readonly (AnyNode | null)[]) => before(parts).map((part) => this.hold(part));

    switch (outer.type) {
      case "CallExpression":
      case "NewExpression":
        return inner === outer.callee ? [] : [this.holdCallee(outer), ...holdAll(outer.arguments)];
      case "AssignmentExpression":
        return inner === outer.left ? [] : this.holdTarget(outer);
      case "ArrayExpression":
        return holdAll(outer.elements);
      case "BinaryExpression":
        return holdAll([outer.left]);
      case "MemberExpression":
        return holdAll([outer.object]);
      case "Property":
        return outer.computed ? holdAll([outer.key]) : [];
      case "ObjectExpression":
        return before(outer.properties).flatMap((property) => this.holdProperty(property));
      case "TemplateLiteral":
        // A tag gets the values themselves, and not their text.
        if (this.syntax.requireParent(outer).type === "TaggedTemplateExpression") return undefined;
        return before(outer.expressions).map((part) => this.spill(part, "`${", "}`"));
      default:
        return undefined;
    }
  }

  /** Reserves a slot for a purpose, and the first time, inserts the code that fills it. */
  private reserve(purpose: string, node: Node, fill: (slot: string, index: number) => Insertion[]): string {
    const key = `${purpose} ${node.start} ${node.end}`;
    const index = this.slots.get(key) ?? this.slots.size;
    const slot = `${this.frame}.held[${index}]`;

    if (!this.slots.has(key)) {
      this.slots.set(key, index);
      this.insertions.push(...fill(slot, index));
    }
    return slot;
  }

  private spill(node: Node, open = "(", close = ")"): string {
    return this.reserve("value", node, (slot) => wrap(node, `(${slot}=${open}`, `${close})`));
  }

  private hold(node: AnyNode): string {
    if (node.type === "ThisExpression" || node.type === "Super") return "this";
    if (node.type === "SpreadElement") return this.spill(node.argument, "[...(", ")]");
    return node.type === "PrivateIdentifier" || mayShortCircuit(node) ? this.hidden : this.spill(node);
  }

  private holdProperty(property: Property | SpreadElement): string[] {
    if (property.type === "SpreadElement") return [this.spill(property.argument, "{...(", ")}")];
    if (isMethod(property.value, property)) return [this.hidden];

    const { key, value, computed, shorthand } = property;
    if (shorthand) return [this.reserve("value", key, (slot) => wrap(key, `${this.textOf(key)}:${slot}=`, ""))];
    return computed ? [this.hold(key), this.hold(value)] : [this.hold(value)];
  }

  private holdCallee({ callee, arguments: [first] }: CallExpression | NewExpression): string {
    if (!first || callee.type === "ChainExpression") return this.hidden;
    if (callee.type !== "Identifier" && callee.type !== "MemberExpression") return this.hold(callee);
    return this.holdReference(callee, first.type === "SpreadElement" ? first.argument : first);
  }

  private holdTarget({ left, operator, right }: AssignmentExpression): string[] {
    if (operator !== "=") return [this.holdReference(left, right)];
    if (left.type !== "MemberExpression") return [];
    return left.computed ? [this.hold(left.object), this.hold(left.property)] : [this.hold(left.object)];
  }

  /**
   * Holds a variable or a member that can't be wrapped, because it's called or assigned. It's read again just before
   * `next`, which also keeps it intact for the engine's error messages.
   */
  private holdReference(reference: AnyNode, next: Node): string {
    return this.reserve("reference", reference, (slot) => {
      const value = reference.type === "MemberExpression" ? this.readMember(reference) : this.textOf(reference);
      return wrap(next, `(${slot}=${value},`);
    });
  }

  private readMember(member: MemberExpression): string {
    const { object, property, computed } = member;
    if (object.type === "Super") return computed ? this.hidden : "this";

    const declaration = this.syntax.findPrivateMember(member);
    if (declaration?.type === "PropertyDefinition") {
      const owner = this.hold(object);
      return owner === this.hidden ? owner : `[${owner},${owner}.${this.textOf(property)}]`;
    }
    if (declaration) return declaration.kind === "method" ? this.hold(object) : this.hidden;

    const keys = [computed ? this.hold(property) : JSON.stringify(fieldName(member))];
    let root: AnyNode = object;
    // A computed key may have changed what the path refers to.
    while (!computed && isPublicField(root)) {
      keys.unshift(JSON.stringify(fieldName(root)));
      root = root.object;
    }

    const start = root.type === "Identifier" && !computed ? root.name : this.hold(root);
    return start === this.hidden ? start : `${this.frame}.peek(${start},${keys})`;
  }

  private holdCursor({ right }: ForOfStatement): string {
    const slot = this.reserve("cursor", right, (_, index) => {
      const callee = right.type === "CallExpression" && right.arguments.length === 0 ? right.callee : undefined;
      const isView = callee && isPublicField(callee) && iteratorMethods.has(fieldName(callee) ?? "");
      const source = isView ? `,${this.hold(callee.object)},"${fieldName(callee)}"` : "";
      return wrap(right, `${this.frame}.iterate(${index},${JSON.stringify(this.textOf(right))},(`, `)${source})`);
    });
    return `${slot}.position`;
  }

  /**
   * Records the position of a `for…in` loop by its current key. That requires a `const`, which the body can't change.
   */
  private holdKeys({ left, right }: ForInStatement): string[] | undefined {
    if (left.type !== "VariableDeclaration" || left.kind !== "const") return undefined;
    const key = left.declarations[0]?.id;
    if (key?.type !== "Identifier") return undefined;

    const fill = (_: string, index: number) => wrap(right, `${this.frame}.enumerate(${index},(`, "))");
    return [this.reserve("keys", right, fill), key.name];
  }

  /** How the code before a `finally` block has ended: normally, or with a `return`, an error or a jump. */
  private holdCompletion(statement: TryStatement): string {
    const { block, handler } = statement;
    const slot = this.reserve("completion", statement, (slot) => {
      const guarded = { start: block.start, end: (handler ?? block).end };
      const jumps = this.findJumpsOut(statement).flatMap((jump, index) => wrap(jump, `{${slot}=${index};`, "}"));
      const open = `{${slot}="return";${handler ? "try" : ""}`;
      return [...jumps, ...wrap(guarded, open, `${slot}="normal"}catch(error){${slot}=[error];throw error}`)];
    });
    // Always include the pending return value: an inner `finally` block can cancel a jump that the slot has recorded.
    return `[${slot},${this.frame}.result]`;
  }

  private findJumpsOut(statement: TryStatement): Node[] {
    const jumps: Node[] = [];
    full(statement, (node) => {
      if (node.type !== "BreakStatement" && node.type !== "ContinueStatement") return;

      const target = this.syntax.pathToFunction(node).find(({ outer }) => isTargetOf(node as Jump, outer));
      if (target && target.outer.start < statement.start) jumps.push(node);
    });
    return jumps;
  }

  private textOf({ start, end }: Node): string {
    return this.code.slice(start, end);
  }
}

type Jump = BreakStatement | ContinueStatement;

function isTargetOf({ type, label }: Jump, statement: AnyNode): boolean {
  if (label) return statement.type === "LabeledStatement" && statement.label.name === label.name;
  return isLoop(statement) || (type === "BreakStatement" && statement.type === "SwitchStatement");
}

function isPublicField(node: AnyNode): node is MemberExpression & { computed: false } {
  if (node.type !== "MemberExpression") return false;
  return !node.computed && node.property.type === "Identifier" && node.object.type !== "Super";
}
