/** Name-based call resolution: distinguishes built-in methods from the program's own members with the same names. */
import type { AnyNode, Node } from "acorn";
import { full } from "acorn-walk";
import { fieldName, keyName, type SyntaxIndex } from "./syntax-index.ts";

/** Built-in classes whose instances only hold data. */
export const collections = new Set(["Set", "Map", "Array", "Date"]);
/** Expressions whose value is never a function. */
const nonFunctions = new Set([
  "Literal",
  "TemplateLiteral",
  "ArrayExpression",
  "ObjectExpression",
  "NewExpression",
  "BinaryExpression",
  "UnaryExpression",
  "UpdateExpression",
]);
/** Expressions whose value has only built-in methods. */
const dataLiterals = new Set(["Literal", "TemplateLiteral", "ArrayExpression"]);

/** The members that a program defines. There are no types, so all members with the same name are conflated. */
export class MemberDefinitions {
  private readonly syntax: SyntaxIndex;
  private readonly values = new Map<string, AnyNode[]>();
  private readonly accessors = new Set<string>();
  private readonly initializedFields = new Set<string | undefined>();
  /** True if a function outside of any class uses `this`. */
  private hasLooseThis = false;

  constructor(program: Node, syntax: SyntaxIndex) {
    this.syntax = syntax;
    full(program, (node) => this.visit(node as AnyNode));
  }

  /** The name of the global that an expression refers to, unless the program shadows it. */
  globalName(expression: Node): string | undefined {
    const node = expression as AnyNode;
    return node.type === "Identifier" && !this.syntax.variableOf(node) ? node.name : undefined;
  }

  /** True if a callee is a built-in method with one of these names. */
  isBuiltIn(callee: Node, names: ReadonlySet<string>): boolean {
    const node = callee as AnyNode;
    if (node.type !== "MemberExpression" || !names.has(fieldName(node) ?? "")) return false;
    return this.findCallTargets(node).length === 0 || this.isCollection(node.object);
  }

  /** The program's own functions that a callee such as `peer.join` may refer to. */
  findCallTargets(callee: Node): readonly AnyNode[] {
    const values = this.values.get(fieldName(callee) ?? "") ?? [];
    return values.filter(({ type }) => !nonFunctions.has(type));
  }

  /** True if reading or setting a member may run a getter or a setter. */
  isAccessor(member: Node): boolean {
    return this.accessors.has(fieldName(member) ?? "");
  }

  /** True if a callee is a method of one of the program's classes, or else a function that ignores its receiver. */
  isMethodOrArrow(callee: Node): boolean {
    const isClassMethod = (target: Node) => this.syntax.parentOf(target)?.type === "MethodDefinition";
    const targets = this.findCallTargets(callee);
    return targets.length > 0 && targets.every((target) => isClassMethod(target) || !this.hasLooseThis);
  }

  /** True for the last `this` in `this.method.bind(this)`, which goes no further than it does in `this.method()`. */
  bindsOwnMethod(call: AnyNode, receiver: Node): boolean {
    if (call.type !== "CallExpression" || call.arguments[0] !== receiver || receiver.type !== "ThisExpression")
      return false;
    if (call.callee.type !== "MemberExpression" || !this.isBuiltIn(call.callee, new Set(["bind"]))) return false;

    const method = call.callee.object;
    return method.type === "MemberExpression" && method.object.type === "ThisExpression";
  }

  /** The expressions whose value a constant or a field of `this` may hold. Empty if they aren't known. */
  findValues(node: AnyNode): readonly AnyNode[] {
    if (node.type === "Identifier") return [this.resolve(node)];

    const isOwnField = node.type === "MemberExpression" && node.object.type === "ThisExpression";
    return (isOwnField && this.values.get(fieldName(node) ?? "")) || [];
  }

  /** True for a field that neither a declaration nor a constructor initializes. */
  startsUndefined(node: Node): boolean {
    const name = fieldName(node);
    return name !== undefined && !this.initializedFields.has(name);
  }

  /** True if an expression's value is certainly a built-in collection or a string. */
  isCollection(object: Node): boolean {
    const values = this.values.get(fieldName(object) ?? "") ?? [this.resolve(object)];
    return values.every((value) =>
      value.type === "NewExpression"
        ? collections.has(this.globalName(value.callee) ?? "")
        : dataLiterals.has(value.type),
    );
  }

  private isInConstructor(node: Node): boolean {
    const owner = this.syntax.functionOf(node);
    const member = owner && this.syntax.parentOf(owner);
    return member?.type === "MethodDefinition" && member.kind === "constructor";
  }

  private isInClassMember(node: Node): boolean {
    const parent = this.syntax.parentOf(node);
    if (!parent || parent.type === "FunctionDeclaration") return false;
    if (parent.type === "FunctionExpression") return this.syntax.parentOf(parent)?.type === "MethodDefinition";
    return parent.type === "ClassBody" || this.isInClassMember(parent);
  }

  private visit(node: AnyNode): void {
    if (node.type === "ThisExpression" && !this.isInClassMember(node)) this.hasLooseThis = true;
    if (node.type === "AssignmentExpression" && node.left.type === "MemberExpression") {
      this.define(staticKey(node.left.property, node.left.computed), node.right);
      if (this.isInConstructor(node)) this.initializedFields.add(fieldName(node.left));
    }

    if (node.type !== "MethodDefinition" && node.type !== "PropertyDefinition" && node.type !== "Property") return;
    if (this.syntax.parentOf(node)?.type === "ObjectPattern" || this.isBundlersDescriptor(node)) return;

    const name = staticKey(node.key, node.computed);
    if (node.value) this.define(name, node.value);
    if (node.value && node.type === "PropertyDefinition") this.initializedFields.add(name);

    const isAccessor = "kind" in node && (node.kind === "get" || node.kind === "set");
    if (name !== undefined && isAccessor) this.accessors.add(name);
  }

  /**
   * True inside a property descriptor with which the bundler defines an export. Its `get` isn't one of the program's
   * methods.
   */
  private isBundlersDescriptor(member: Node): boolean {
    const call = this.syntax.parentOf(this.syntax.requireParent(member));
    return call?.type === "CallExpression" && keyName(call.callee) === "__defProp";
  }

  private define(name: string | undefined, value: Node): void {
    if (!name) return;
    const definitions = this.values.get(name) ?? [];
    definitions.push(this.resolve(value));
    this.values.set(name, definitions);
  }

  /** Looks through a constant, and through the `__name` call that the bundler wraps a function in. */
  resolve(expression: Node): AnyNode {
    const variable = this.syntax.variableOf(expression);
    const node = ((variable && this.syntax.initializerOf(variable)) ?? expression) as AnyNode;
    const isWrapped = node.type === "CallExpression" && keyName(node.callee) === "__name";
    return isWrapped ? node.arguments[0]! : node;
  }
}

function staticKey(keyNode: Node, isComputed: boolean): string | undefined {
  const key = keyNode as AnyNode;
  if (key.type === "Literal") return String(key.value);
  return isComputed ? undefined : keyName(key);
}
