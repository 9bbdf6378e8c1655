/**
 * Name-based call resolution that finds, without types, the calls that return a promise. When in doubt, it assumes that
 * a call doesn't.
 */
import { privateMark } from "@workbook/harness";
import type { Function as AnyFunction, AnyNode, CallExpression, MemberExpression, Node, Program } from "acorn";
import { full } from "acorn-walk";
import { MemberDefinitions } from "./member-definitions.ts";
import { fieldName, isFunction, keyName, type SyntaxIndex } from "./syntax-index.ts";

const contextNames = new Set(["ctx", "context", "_ctx"]);
const builtInPrototypes = [Array, Map, Set, String, Promise, Function].map(({ prototype }): object => prototype);

export class PromiseCalls {
  readonly calls: CallExpression[] = [];
  private readonly syntax: SyntaxIndex;
  private readonly definitions: MemberDefinitions;
  /** The nodes being resolved, to stop at recursion. */
  private readonly active = new Set<Node>();
  private readonly results = new Map<Node, boolean>();

  constructor(program: Program, syntax: SyntaxIndex) {
    this.syntax = syntax;
    this.definitions = new MemberDefinitions(program, syntax);
    full(program, (node) => {
      if (node.type === "CallExpression") this.calls.push(node as CallExpression);
    });
  }

  isPromise(node: AnyNode): boolean {
    if (node.type !== "CallExpression") return false;

    const cached = this.results.get(node);
    if (cached !== undefined) return cached;

    this.results.set(node, false); // What a recursive call sees.
    const result = this.callsAsync(node);
    this.results.set(node, result);
    return result;
  }

  /** The program's own functions that an expression may refer to; none if that's unknown. */
  findFunctions(node: AnyNode): readonly AnyFunction[] {
    if (isFunction(node)) return [node];
    if (this.active.has(node)) return [];

    this.active.add(node);
    const alternatives = this.listValues(node).map((value) => this.findFunctions(value));
    this.active.delete(node);
    return alternatives.some((functions) => functions.length === 0) ? [] : alternatives.flat();
  }

  /** The name of a function's declaration, method or field. */
  nameOf(definition: AnyFunction): string | undefined {
    let parent = this.syntax.requireParent(definition);
    if (isNaming(parent)) parent = this.syntax.requireParent(parent);
    return "key" in parent ? keyName(parent.key) : definition.id?.name;
  }

  findAncestor<T extends Node>(node: Node, matches: (ancestor: Node) => ancestor is T): T | undefined {
    const parent: Node | undefined = this.syntax.parentOf(node);
    if (!parent) return undefined;
    return matches(parent) ? parent : this.findAncestor(parent, matches);
  }

  private callsAsync(call: CallExpression): boolean {
    const method = contextMethodOf(call);
    if (method !== undefined) return method === "call" || method === "sleep";

    const { callee } = call;
    if (callee.type === "MemberExpression" && this.syntax.globalName(callee.object) === "Promise")
      return fieldName(callee) !== "withResolvers";

    const functions = this.findFunctions(callee);
    return functions.length > 0 && functions.every((definition) => this.returnsPromise(definition));
  }

  private returnsPromise({ async, generator, body }: AnyFunction): boolean {
    if (generator) return false;
    if (async) return true;
    if (body.type !== "BlockStatement") return this.isPromise(body);

    const last = body.body.at(-1);
    return last?.type === "ReturnStatement" && Boolean(last.argument && this.isPromise(last.argument));
  }

  /** The expressions from which this one gets its value. */
  private listValues(node: AnyNode): readonly AnyNode[] {
    if (node.type === "MemberExpression") return this.listMembers(node);
    if (node.type === "CallExpression") {
      const { callee } = node;
      if (callee.type === "MemberExpression" && fieldName(callee) === "bind") return [callee.object];
      return isNaming(node) ? node.arguments.slice(0, 1) : [];
    }

    const variable = this.syntax.variableOf(node);
    const definition = variable?.defs[0];
    if (definition?.type === "FunctionName") return [definition.node as AnyNode];
    if (definition?.type === "Parameter") return this.listArguments(definition.node as AnyFunction, definition.name);

    const value = variable && this.syntax.initializerOf(variable);
    return value ? [value as AnyNode] : [];
  }

  private listMembers(member: MemberExpression): readonly AnyNode[] {
    const values = this.definitions.findCallTargets(member);
    if (member.object.type === "ThisExpression") {
      const classOf = (node: Node) => this.findAncestor(node, (outer): outer is Node => outer.type === "ClassBody");
      const inSameClass = values.filter((value) => classOf(value) === classOf(member));
      return inSameClass.length > 0 ? inSameClass : values;
    }

    const name = fieldName(member) ?? "";
    const isProvided = lastName(member.object) === "log" || this.syntax.globalName(member.object) !== undefined;
    return isProvided || builtInPrototypes.some((prototype) => name in prototype) ? [] : values;
  }

  /** What the callers of a function pass for one of its parameters. */
  private listArguments(definition: AnyFunction, parameter: unknown): AnyNode[] {
    const name = this.nameOf(definition);
    const index = (definition.params as unknown[]).indexOf(parameter);
    const callers = this.calls.filter(({ callee }) => name !== undefined && lastName(callee) === name);
    return callers.flatMap((call) => call.arguments[index] ?? []);
  }
}

/** `c` for both `a.b.c` and `c`. */
export function lastName(node: Node): string | undefined {
  return fieldName(node) ?? keyName(node);
}

/** `sleep` for `this.ctx.sleep(…)`, and `undefined` for a call of anything but the context. */
export function contextMethodOf({ callee }: CallExpression): string | undefined {
  const receiver = callee.type === "MemberExpression" ? lastName(callee.object) : undefined;
  return contextNames.has(receiver?.replace(privateMark, "") ?? "") ? fieldName(callee) : undefined;
}

/** True for the call that the bundler wraps a function in. */
function isNaming(node: AnyNode): boolean {
  return node.type === "CallExpression" && keyName(node.callee) === "__name";
}
