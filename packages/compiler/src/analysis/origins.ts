/**
 * A flow-insensitive points-to analysis, by name: which expressions may have made a value? It follows variables,
 * members, arguments and results. It doesn't look into collections, so it finds reasons for doubt, and proves nothing.
 */
import type { AnyNode, CallExpression, Node } from "acorn";
import type { MemberDefinitions } from "./member-definitions.ts";
import { fieldName, isFunction, keyName, nameOf, type SyntaxIndex } from "./syntax-index.ts";

/** The name under which a bundle of `@workbook/checker` finds `createClient`. */
export const clientName = "__createClient";

export class Origins {
  private readonly syntax: SyntaxIndex;
  private readonly definitions: MemberDefinitions;
  private readonly known = new Map<Node, readonly AnyNode[]>();
  private calls: readonly Pick<CallExpression, "callee" | "arguments">[] | undefined;
  private returns: readonly { readonly owner: Node | undefined; readonly value: AnyNode }[] | undefined;

  constructor(syntax: SyntaxIndex, definitions: MemberDefinitions) {
    this.syntax = syntax;
    this.definitions = definitions;
  }

  mayBeFunction(node: Node): boolean {
    return this.list(node).some((origin) => isFunction(origin) || isBinding(origin));
  }

  /** True if a value may be a client or one of its members. A client has every method, and sends its arguments. */
  mayBeClient(node: Node): boolean {
    return this.list(node).some((origin) => this.createsClient(origin));
  }

  private list(node: Node): readonly AnyNode[] {
    const known = this.known.get(node);
    if (known) return known;

    // This entry ends a cycle.
    this.known.set(node, []);
    const sources = this.listSources(node as AnyNode);
    const origins = sources ? [...new Set(sources.flatMap((source) => this.list(source)))] : [node as AnyNode];
    this.known.set(node, origins);
    return origins;
  }

  /** The expressions whose values a node passes on, or `undefined` if it makes a value itself. */
  private listSources(node: AnyNode): readonly Node[] | undefined {
    switch (node.type) {
      case "ConditionalExpression":
        return [node.consequent, node.alternate];
      case "LogicalExpression":
        return [node.left, node.right];
      case "AssignmentExpression":
        return [node.right];
      case "ChainExpression":
        return [node.expression];
      case "Identifier":
        return this.listAssignedValues(node);
      case "MemberExpression":
        return [...this.listMemberValues(node), ...this.list(node.object).filter((part) => this.createsClient(part))];
      case "CallExpression":
        if (keyName(node.callee) === "__name") return node.arguments.slice(0, 1);
        if (isBinding(node) || this.createsClient(node)) return undefined;
        return this.list(node.callee).flatMap((callee) => this.listResults(callee));
      default:
        return undefined;
    }
  }

  private listMemberValues(member: Node): Node[] {
    return this.definitions.listValues(fieldName(member) ?? "").flatMap((value) => {
      const definition = this.syntax.requireParent(value);
      return "kind" in definition && definition.kind === "get" ? this.listResults(value) : value;
    });
  }

  private listAssignedValues(identifier: Node): Node[] | undefined {
    const variable = this.syntax.variableOf(identifier);
    if (!variable) return undefined;

    const written = variable.references.flatMap(({ writeExpr }) => (writeExpr as Node | null | undefined) ?? []);
    const declared = variable.defs.flatMap(({ type, node, name }): readonly Node[] => {
      const part = this.syntax.requireParent(name as unknown as Node);
      if (part.type === "Property") return this.definitions.listValues(nameOf(part) ?? "");
      if (type === "FunctionName") return [node as unknown as Node];
      return type === "Parameter" ? this.listArguments(node as AnyNode, name as unknown as Node) : [];
    });
    return [...written, ...declared];
  }

  /** What the calls that name a function pass for one of its parameters. */
  private listArguments(owner: AnyNode, parameter: Node): Node[] {
    const name = this.findName(owner);
    if (!isFunction(owner) || name === undefined) return [];

    const index = owner.params.findIndex(({ start }) => start === parameter.start);
    this.calls ??= this.syntax.listNodes("CallExpression", "NewExpression");
    const calls = this.calls.filter(({ callee }) => (fieldName(callee) ?? keyName(callee)) === name);
    return calls.flatMap((call) => call.arguments[index] ?? []);
  }

  /** The name by which the code calls a function, or the class of a constructor. */
  private findName(node: AnyNode): string | undefined {
    if (node.type === "FunctionDeclaration" || node.type === "ClassDeclaration") return node.id?.name;

    const parent = this.syntax.requireParent(node);
    if (parent.type === "VariableDeclarator") return keyName(parent.id);
    if (parent.type === "CallExpression")
      return keyName(parent.callee) === "__name" ? this.findName(parent) : undefined;
    if (parent.type === "MethodDefinition" && parent.kind === "constructor")
      return this.findName(this.syntax.requireParent(this.syntax.requireParent(parent)));
    return "computed" in parent && "key" in parent ? nameOf(parent) : undefined;
  }

  private listResults(callee: AnyNode): Node[] {
    if (!isFunction(callee)) return [];
    if (callee.expression) return [callee.body];

    this.returns ??= this.syntax
      .listNodes("ReturnStatement")
      .flatMap(({ argument }) => (argument ? { owner: this.syntax.functionOf(argument), value: argument } : []));
    return this.returns.filter(({ owner }) => owner === callee).map(({ value }) => value);
  }

  private createsClient(node: AnyNode): boolean {
    if (node.type !== "CallExpression" || node.callee.type !== "Identifier") return false;
    return this.list(node.callee).some((callee) => this.syntax.globalName(callee) === clientName);
  }
}

/** True for `f.bind(…)`. */
function isBinding(node: AnyNode): boolean {
  return node.type === "CallExpression" && fieldName(node.callee) === "bind";
}
