/**
 * Escape analysis: follows an object forward from where it's created, through variables, fields, collections, arguments
 * and results. The object is confined if all code reads its fields by name, where the dependence analysis sees that.
 * This file lists the uses that it understands. Any other, such as sending the object, lets it escape, and then
 * all of its fields stay in the state.
 *
 * There are no types, so all fields and all methods with the same name are conflated.
 */
import type { Function as AnyFunction, AnyNode, CallExpression, MemberExpression, Node, Program } from "acorn";
import { full } from "acorn-walk";
import type { Variable } from "eslint-scope";
import { type ClassHierarchy, className } from "./class-hierarchy.ts";
import { collections, type MemberDefinitions } from "./member-definitions.ts";
import { fieldName, identifierName, isFunction, isHandlerName, keyName, type SyntaxIndex } from "./syntax-index.ts";

/**
 * How to get from an expression's value to the tracked object: `["orders", item]` means `value.orders[i]`. Each step is
 * a field name or one of the three markers below. The empty path means that the value is the object itself.
 */
type Path = readonly string[];
/** An item of an array or a Set, or a value under a computed key. */
const item = "[item]";
const mapValue = "[value]";
/** The second half of a Map's entry. */
const entryValue = "[1]";

const maxPathLength = 5;

/** The built-in methods of collections, by what they return. */
const returnsNoItem = new Set([
  "has",
  "delete",
  "clear",
  "push",
  "unshift",
  "includes",
  "indexOf",
  "some",
  "every",
  "findIndex",
  "forEach",
  "map",
]);
const returnsItem = new Set(["get", "at", "pop", "shift", "find", "findLast"]);
const returnsItems = new Set(["set", "add", "slice", "splice", "filter", "reverse", "toReversed"]);
const takesCallback = new Set(["some", "every", "findIndex", "forEach", "map", "find", "findLast", "filter"]);
const insertsItem = new Set(["push", "unshift", "add"]);
const insertsValue = new Set(["set"]);

/** Syntax that at most tests its operand. */
const tests = new Set(["ExpressionStatement", "IfStatement", "WhileStatement", "ForStatement", "UnaryExpression"]);
const comparisons = new Set(["===", "!==", "==", "!=", "instanceof"]);
/** Syntax whose value may be that of its operand. A promise counts as its result. */
const forwarders = new Set(["ChainExpression", "LogicalExpression", "ConditionalExpression", "AwaitExpression"]);

export class EscapeAnalysis {
  private readonly syntax: SyntaxIndex;
  private readonly classes: ClassHierarchy;
  private readonly definitions: MemberDefinitions;
  private readonly members = new Map<string | undefined, MemberExpression[]>();
  /** The expressions that yield an instance, by the name of its root class: `this`, and the program's own `new`. */
  private readonly instances = new Map<string, Node[]>();

  // The state of one query.
  private visited = new Map<Node, Set<string>>();
  private copies: Node[] = [];
  /** True while the value that is being followed is a protocol node, that is, an object with handlers. */
  private isNode = false;

  constructor(
    program: Program,
    syntax: SyntaxIndex,
    classes: ClassHierarchy,
    definitions: MemberDefinitions,
    isOwn: (node: Node) => boolean,
  ) {
    this.syntax = syntax;
    this.classes = classes;
    this.definitions = definitions;

    full(program, (acornNode) => {
      const node = acornNode as AnyNode;
      if (node.type === "MemberExpression") append(this.members, fieldName(node), node);
      if (node.type === "NewExpression" && isOwn(node))
        append(this.instances, classes.rootOf(classes.resolveClassName(node.callee)), node);

      const owner = node.type === "ThisExpression" && classes.ownerOf(node);
      if (owner && isOwn(node)) append(this.instances, owner.root, node);
    });
  }

  /** Returns an object literal and the literals that it's spread into, or `undefined` if it escapes. */
  confineLiteral(literal: Node): readonly Node[] | undefined {
    this.beginQuery();
    return this.followLiteral(literal, []) ? this.copies : undefined;
  }

  /** True if no instance of a class, or of its subclasses, escapes. */
  confinesClass(root: string): boolean {
    this.beginQuery();
    return this.followInstances(root, []);
  }

  private beginQuery(): void {
    this.visited = new Map();
    this.copies = [];
  }

  // From here on, each method returns false if the object may escape.

  private followInstances(root: string, path: Path): boolean {
    if (this.classes.untrackedRoots.has(root)) return false;

    const wasNode = this.isNode;
    this.isNode = this.classes.nodeRoots.has(root);
    const isConfined = (this.instances.get(root) ?? []).every((instance) => this.follow(instance, path));
    this.isNode = wasNode;
    if (!isConfined || path.length === 0) return isConfined;

    // The exercise's code may have created the instance, or may share its class.
    const isShared = this.classes.sharedFamilies.has(this.classes.familyOf(root));
    const reads = (this.members.get(path[0]) ?? []).filter(
      ({ object }) => isShared || object.type !== "ThisExpression",
    );
    return reads.every((read) => this.follow(read, path.slice(1)));
  }

  private followLiteral(literal: Node, path: Path): boolean {
    // A method or a getter would get the object as `this`.
    const { properties } = literal as AnyNode & { type: "ObjectExpression" };
    if (properties.some((part) => part.type === "Property" && part.value.type === "FunctionExpression")) return false;

    if (path.length === 0) this.copies.push(literal);
    return this.follow(literal, path);
  }

  private follow(node: Node, path: Path): boolean {
    const paths = this.visited.get(node) ?? new Set();
    if (paths.has(path.join())) return true;
    this.visited.set(node, paths.add(path.join()));
    if (path.length > maxPathLength) return false;

    const parent = this.syntax.requireParent(node);
    if (tests.has(parent.type) || (parent.type === "ConditionalExpression" && parent.test === node)) return true;
    if (forwarders.has(parent.type)) return this.follow(parent, path);
    return this.followStore(parent, node, path) ?? this.followUse(parent, node, path);
  }

  private followStore(parent: AnyNode, node: Node, path: Path): boolean | undefined {
    switch (parent.type) {
      case "VariableDeclarator":
        return this.bind(parent.id, path);
      case "AssignmentExpression":
        if (parent.left === node) return parent.operator === "=" || this.follow(parent, path);
        return this.bind(parent.left, path) && this.follow(parent, path);
      case "PropertyDefinition": {
        const name = parent.computed || parent.static ? undefined : keyName(parent.key);
        const definition = this.syntax.requireParent(this.syntax.requireParent(parent)) as AnyNode & {
          type: "ClassExpression";
        };
        return name !== undefined && this.followInstances(this.classes.rootOf(className(definition)), [name, ...path]);
      }
      case "Property": {
        const literal = this.syntax.requireParent(parent);
        const step = (parent.computed ? undefined : keyName(parent.key)) ?? item;
        return literal.type === "ObjectExpression" && this.followLiteral(literal, [step, ...path]);
      }
      case "ArrayExpression":
        return this.follow(parent, [item, ...path]);
      default:
        return undefined;
    }
  }

  private followUse(parent: AnyNode, node: Node, path: Path): boolean {
    switch (parent.type) {
      case "BinaryExpression":
        return comparisons.has(parent.operator);
      case "MemberExpression":
        return parent.object === node && this.followMember(parent, path);
      case "CallExpression":
      case "NewExpression":
        return this.followArgument(parent as CallExpression, node, path);
      case "ReturnStatement":
      case "ArrowFunctionExpression":
        return this.followResult(this.syntax.functionOf(node), path);
      case "SpreadElement": {
        const outer = this.syntax.requireParent(parent);
        if (outer.type === "ObjectExpression") return this.followLiteral(outer, path);
        const inItem = pathInItem(path);
        return outer.type === "ArrayExpression" && inItem !== undefined && this.follow(outer, [item, ...inItem]);
      }
      case "ForOfStatement": {
        const inItem = pathInItem(path);
        const target = parent.left.type === "VariableDeclaration" ? parent.left.declarations[0]?.id : parent.left;
        return inItem !== undefined && target !== undefined && this.bind(target, inItem);
      }
      default:
        return false;
    }
  }

  private followMember(member: MemberExpression, path: Path): boolean {
    const [step, ...rest] = path;
    const name = fieldName(member);
    if (this.syntax.isCallee(member)) return name !== undefined && this.followCall(member, name, path);
    if (name === undefined) return step !== undefined && this.follow(member, rest);

    const mayBeItem = step === item && name !== "length" && name !== "size";
    return step === name || mayBeItem ? this.follow(member, rest) : true;
  }

  /** Follows the receiver of a method call. */
  private followCall(callee: MemberExpression, name: string, path: Path): boolean {
    const [step, ...rest] = path;
    const call = this.syntax.requireParent(callee) as CallExpression;
    // A class's methods are followed from their `this`, and an arrow function has none of its own.
    if (step !== item && step !== mapValue) return this.definitions.isMethodOrArrow(callee);

    if (takesCallback.has(name)) {
      const [callback] = call.arguments;
      // A third parameter would get the whole collection, and for a Set, the second one gets the item too.
      if (callback?.type !== "ArrowFunctionExpression" || callback.params.length > 2) return false;
      const receivers = callback.params.slice(0, name === "forEach" && step === item ? 2 : 1);
      if (!receivers.every((parameter) => this.bind(parameter, rest))) return false;
    }

    if (returnsItem.has(name)) return this.follow(call, rest);
    if (returnsItems.has(name)) return this.follow(call, path);
    if (name === "values") return this.follow(call, [item, ...rest]);
    if (name === "entries" && step === mapValue) return this.follow(call, [item, entryValue, ...rest]);
    return returnsNoItem.has(name) || (name === "keys" && step === mapValue);
  }

  private followArgument(call: CallExpression, argument: Node, path: Path): boolean {
    const { callee } = call;
    const index = (call.arguments as readonly Node[]).indexOf(argument);
    if (index < 0 || call.arguments.some(({ type }) => type === "SpreadElement")) return false;

    if (callee.type === "MemberExpression") {
      if (this.definitions.globalName(callee.object) === "console" || this.definitions.bindsOwnMethod(call, argument))
        return true;
      if (this.definitions.isBuiltIn(callee, insertsItem)) return this.insert(callee.object, [item, ...path]);
      if (this.definitions.isBuiltIn(callee, insertsValue))
        return index === 1 && this.insert(callee.object, [mapValue, ...path]);
    }

    const targets = this.findTargets(call);
    return targets.length > 0 && targets.every((target) => this.bindParameter(target, index, path));
  }

  /** The functions that a call can reach, if it's certain that the program defines them. */
  private findTargets({ type, callee }: CallExpression): readonly AnyNode[] {
    if (type !== "CallExpression") return this.classes.constructorsOf(callee);
    if (callee.type === "MemberExpression")
      return callee.object.type === "ThisExpression" ? this.definitions.findCallTargets(callee) : [];

    const [definition] = this.syntax.variableOf(callee)?.defs ?? [];
    return [
      definition?.type === "FunctionName" ? (definition.node as unknown as AnyNode) : this.definitions.resolve(callee),
    ];
  }

  private bindParameter(target: AnyNode, index: number, path: Path): boolean {
    if (!isFunction(target) || this.syntax.scopeOf(target).set.get("arguments")?.references.length) return false;

    const parameter = target.params[index];
    return parameter !== undefined && this.bind(parameter, path);
  }

  private followResult(owner: AnyFunction | undefined, path: Path): boolean {
    if (!owner || owner.generator) return false;

    const uses = this.findUses(owner);
    // The harness calls a node's factory, and only uses the handlers of the result.
    const followUse = (use: Node) =>
      this.syntax.isCallee(use) ? this.follow(this.syntax.requireParent(use), path) : this.isNode;
    return uses ? uses.every(followUse) : this.isNode;
  }

  /** The expressions that refer to a function. Returns `undefined` if it may be called in another way. */
  private findUses(owner: AnyFunction): readonly Node[] | undefined {
    let parent = this.syntax.requireParent(owner);
    if (isNaming(parent)) parent = this.syntax.requireParent(parent);

    if (parent.type === "MethodDefinition") {
      const name = parent.kind === "method" && !parent.computed ? keyName(parent.key) : undefined;
      const isCalledByHost = name === undefined || isHandlerName(name) || name === "toJSON";
      const isCalledByKey = this.members.get(undefined)?.some(({ object }) => object.type === "ThisExpression");
      return isCalledByHost || isCalledByKey ? undefined : (this.members.get(name) ?? []);
    }

    const id = parent.type === "VariableDeclarator" ? parent.id : owner.type === "FunctionDeclaration" && owner.id;
    const variable = id && this.syntax.variableDeclaredBy(id);
    return variable ? listReads(variable).filter((read) => !isNaming(this.syntax.requireParent(read))) : undefined;
  }

  /** Follows a value into a variable, a pattern or a member. */
  private bind(target: AnyNode, path: Path): boolean {
    const [step, ...rest] = path;
    switch (target.type) {
      case "Identifier": {
        const variable = this.syntax.variableDeclaredBy(target) ?? this.syntax.variableOf(target);
        return variable !== undefined && listReads(variable).every((read) => this.follow(read, path));
      }
      case "AssignmentPattern":
        return this.bind(target.left, path);
      case "ObjectPattern":
        return target.properties.every((part) => {
          if (part.type !== "Property" || part.computed || keyName(part.key) === undefined) return false;
          return keyName(part.key) === step || step === item ? this.bind(part.value, rest) : true;
        });
      case "ArrayPattern": {
        const elements = step === entryValue ? target.elements.slice(1) : target.elements;
        const isList = (step === item || step === entryValue) && target.elements.at(-1)?.type !== "RestElement";
        return isList && elements.every((element) => !element || this.bind(element, rest));
      }
      case "MemberExpression":
        return !this.definitions.isAccessor(target) && this.insert(target.object, [fieldName(target) ?? item, ...path]);
      default:
        return false;
    }
  }

  /** Follows a container that has received the object, from wherever the container may have been created. */
  private insert(container: AnyNode, path: Path): boolean {
    if (container.type === "ThisExpression") {
      const owner = this.classes.ownerOf(container);
      return owner !== undefined && this.followInstances(owner.root, path);
    }

    const origins = this.definitions.findValues(container);
    const followOrigin = (origin: AnyNode) => {
      if (origin.type === "ObjectExpression") return this.followLiteral(origin, path);
      const isCollection =
        origin.type === "NewExpression" && collections.has(this.definitions.globalName(origin.callee) ?? "");
      return (isCollection || origin.type === "ArrayExpression") && this.follow(origin, path);
    };
    return origins.length > 0 && origins.every(followOrigin);
  }
}

/** The path to the object from what iterating over a collection yields. */
function pathInItem([step, ...rest]: Path): Path | undefined {
  if (step === mapValue) return [entryValue, ...rest];
  return step === item ? rest : undefined;
}

function listReads({ references }: Variable): Node[] {
  return references.filter((reference) => reference.isRead()).map(({ identifier }) => identifier as unknown as Node);
}

/** True for the call with which the bundler keeps a function's name. */
function isNaming(node: AnyNode): boolean {
  return node.type === "CallExpression" && identifierName(node.callee) === "__name";
}

function append<K, V>(lists: Map<K, V[]>, key: K, value: V): void {
  const list = lists.get(key) ?? [];
  list.push(value);
  lists.set(key, list);
}
