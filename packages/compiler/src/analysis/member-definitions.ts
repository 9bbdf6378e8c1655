/** Name-based call resolution: distinguishes built-in methods from the program's own members with the same names. */
import type { AnyNode, Node } from "acorn";
import { full } from "acorn-walk";
import { fieldName, keyName, nameOf, type SyntaxIndex } from "./syntax-index.ts";

/** Methods that mutate an array, a Set or a Map. */
export const mutatingMethods = new Set([
  "push",
  "unshift",
  "pop",
  "shift",
  "splice",
  "sort",
  "reverse",
  "fill",
  "add",
  "set",
  "delete",
  "clear",
]);
/** Built-in classes whose instances only hold data. */
const collections = new Set(["Set", "Map", "Array", "Date"]);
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

  constructor(program: Node, syntax: SyntaxIndex) {
    this.syntax = syntax;
    full(program, (node) => this.visit(node as AnyNode));
  }

  /** True if a callee is a built-in method with one of these names. */
  isBuiltIn(callee: Node, names: ReadonlySet<string>): boolean {
    const node = callee as AnyNode;
    if (node.type !== "MemberExpression" || !names.has(fieldName(node) ?? "")) return false;
    return this.findCallTargets(node).length === 0 || this.isCollection(node.object);
  }

  /** The program's own functions that a callee such as `peer.join` may refer to. */
  findCallTargets(callee: Node): readonly AnyNode[] {
    return this.listValues(fieldName(callee) ?? "").filter(({ type }) => !nonFunctions.has(type));
  }

  /** Every value that the program gives a member of this name. */
  listValues(name: string): readonly AnyNode[] {
    return this.values.get(name) ?? [];
  }

  /** True if an expression's value is certainly a built-in collection or a string. */
  private isCollection(object: Node): boolean {
    const values = this.values.get(fieldName(object) ?? "") ?? [this.resolve(object)];
    return values.every((value) =>
      value.type === "NewExpression"
        ? collections.has(this.syntax.globalName(value.callee) ?? "")
        : dataLiterals.has(value.type),
    );
  }

  private visit(node: AnyNode): void {
    if (node.type === "AssignmentExpression" && node.left.type === "MemberExpression")
      this.define(nameOf({ key: node.left.property, computed: node.left.computed }), node.right);

    if (node.type !== "MethodDefinition" && node.type !== "PropertyDefinition" && node.type !== "Property") return;
    if (this.syntax.parentOf(node)?.type === "ObjectPattern" || this.isBundlersDescriptor(node)) return;

    if (node.value) this.define(nameOf(node), this.findExported(node) ?? node.value);
  }

  /** For `import * as log`, the bundler lists a module's exports as `force: () => force`. Returns the export itself. */
  private findExported(member: Node & { readonly value?: AnyNode | null }): Node | undefined {
    const call = this.syntax.parentOf(this.syntax.requireParent(member));
    const isExport = call?.type === "CallExpression" && keyName(call.callee) === "__export";
    if (!isExport || member.value?.type !== "ArrowFunctionExpression") return undefined;

    const { body } = member.value;
    return this.syntax.findDeclaredFunction(body) ?? body;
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
  private resolve(expression: Node): AnyNode {
    const variable = this.syntax.variableOf(expression);
    const node = ((variable && this.syntax.initializerOf(variable)) ?? expression) as AnyNode;
    const isWrapped = node.type === "CallExpression" && keyName(node.callee) === "__name";
    return isWrapped ? node.arguments[0]! : node;
  }
}
