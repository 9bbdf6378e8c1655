/**
 * Dependence analysis with counter saturation, solved as a least fixed point over the edges from `dependences.ts`. Each field and
 * variable gets a limit: 0 if nothing observable depends on it (cone-of-influence reduction), `n` if all values from `n` up
 * behave alike, or infinity. In `setTimer("again", Math.min(50 * 2 ** this.attempts, 800))`, the limit of `attempts` is 4. The
 * checker clamps values to their limits, so a node that retries forever still has finitely many states.
 */
import type { FieldLimits } from "@workbook/harness";
import type { AnyNode, Class, MemberExpression, Node, Program } from "acorn";
import { full } from "acorn-walk";
import type { ScopeManager, Variable } from "eslint-scope";
import { type CodeConstants, findConstants, type LimitCheck } from "./capacity-constants.ts";
import { ClassHierarchy, className, plainObjects } from "./class-hierarchy.ts";
import { ClockReads } from "./clock-reads.ts";
import {
  type Cell,
  type Dependence,
  DependenceAnalysis,
  delaySink,
  mutatingMethods,
  type Transfer,
} from "./dependences.ts";
import { collections } from "./member-definitions.ts";
import { fieldName, isHandlerName, isLocal, keyName, SyntaxIndex } from "./syntax-index.ts";

/** The saturation limits of fields and variables. */
interface Limits extends FieldLimits {
  readonly variables: ReadonlyMap<Variable, number>;
  /** Clock reads that only affect dead fields or delays. */
  readonly unusedTimes: ReadonlySet<Node>;
}

/** The saturation limits of fields, and the constants that may be limits of another kind. */
export interface CodeLimits extends FieldLimits, CodeConstants {}

interface Usage {
  readonly dependences: Dependence[];
  /** True if only constants and increments change it. */
  isCounter: boolean;
  /** True if it only holds freshly created collections, so that mutating one changes no other cell. */
  isUnaliased: boolean;
  isMutatedInPlace: boolean;
  /** True if it is written outside declarations and constructors. */
  isWritten: boolean;
}

const unboundedDependence: Dependence = { limit: Infinity };
const identity: Transfer = (value) => value;

/** The types of AST nodes that matter for classes, plain objects and the clock. */
const classNodes = new Set(["PropertyDefinition", "ThisExpression", "CallExpression"]);
const objectNodes = new Set(["MemberExpression", "ObjectExpression", "ObjectPattern", "ForInStatement", "Literal"]);
const clockNodes = new Set(["MemberExpression", "ObjectPattern", "CallExpression"]);

/** Expressions whose value nothing else refers to yet. */
const freshValues = new Set(["Literal", "ArrayExpression", "ObjectExpression"]);

const reflectiveGlobals = new Set(["Object", "JSON", "Reflect"]);
const reflectiveReaders = new Set(["values", "entries", "keys", "stringify", "ownKeys"]);

/**
 * Runs the analysis on the nodes for which `isOwn` holds.
 *
 * @param hasUnseenReaders true if code outside the program, such as a test's predicate, may read the fields of plain data
 */
export function findLimits(
  program: Program,
  scopes: ScopeManager,
  isOwn: (node: Node) => boolean,
  hasUnseenReaders = false,
): Limits & CodeLimits & { readonly limitChecks: readonly LimitCheck<Node>[] } {
  const syntax = new SyntaxIndex(program, scopes);
  return {
    ...new SaturationAnalysis(program, syntax, isOwn).run(program, hasUnseenReaders),
    ...findConstants(program, syntax, isOwn),
  };
}

class SaturationAnalysis {
  private readonly cells = new Map<Cell, Usage>();
  private readonly syntax: SyntaxIndex;
  private readonly isOwn: (node: Node) => boolean;
  private readonly classes: ClassHierarchy;
  private readonly analysis: DependenceAnalysis;
  private readonly clock: ClockReads;
  private readonly randomDependences: Dependence[] = [];

  constructor(program: Program, syntax: SyntaxIndex, isOwn: (node: Node) => boolean) {
    this.syntax = syntax;
    this.isOwn = isOwn;
    this.classes = new ClassHierarchy(program, syntax, isOwn);
    this.analysis = new DependenceAnalysis(program, syntax, this.classes);
    this.clock = new ClockReads(syntax, this.analysis);
  }

  run(program: Program, hasUnseenReaders: boolean): Limits {
    full(program, (acornNode) => {
      const node = acornNode as AnyNode;
      if (objectNodes.has(node.type)) this.visitObjectUse(node);
      if (hasUnseenReaders) {
        for (const name of listDataFields(node)) this.markLive(plainObjects, name);
      }
      if (clockNodes.has(node.type) && this.isOwn(node)) this.clock.visit(node);

      if (!classNodes.has(node.type) || !this.isOwn(node)) return;
      if (node.type === "PropertyDefinition" && !node.static) this.visitFieldDeclaration(node.key, node.value, node);
      if (node.type === "ThisExpression") this.visitThis(node);
      if (node.type === "CallExpression" && fieldName(node.callee) === "random")
        this.randomDependences.push(...this.analysis.trace(node));
    });

    for (const variable of this.syntax.variables) if (isLocal(variable.scope)) this.visitVariable(variable);
    return this.solve();
  }

  private usageOf(cell: Cell): Usage {
    const existing = this.cells.get(cell);
    if (existing) return existing;

    const usage = { dependences: [], isCounter: true, isUnaliased: true, isMutatedInPlace: false, isWritten: false };
    this.cells.set(cell, usage);
    return usage;
  }

  /** Keeps a field in the state, whatever its value. */
  private markLive(family: string, field = ""): void {
    this.usageOf(`${family}.${field}`).dependences.push(unboundedDependence);
  }

  private visitFieldDeclaration(key: Node, value: Node | null | undefined, member: Node): void {
    const owner = this.syntax.parentOf(this.syntax.requireParent(member)) as Class;
    const name = keyName(key);
    if (name !== undefined && value) this.recordWrite(`${this.classes.familyOf(className(owner))}.${name}`, "=", value);
  }

  /** Records an access to one of the fields of `this`. Any other use lets the instance escape. */
  private visitThis(node: Node): void {
    const receiver = this.classes.ownerOf(node);
    if (!receiver) return;

    const { owner, inConstructor } = receiver;
    const parent = this.syntax.requireParent(node);
    const field = fieldName(parent);
    if (field !== undefined) return this.recordUse(`${owner}.${field}`, parent, inConstructor);
    if (bindsOwnMethod(parent, node) && this.analysis.callsBuiltIn(parent, "bind")) return;

    const pattern =
      parent.type === "VariableDeclarator" && parent.id.type === "ObjectPattern" ? parent.id.properties : [];
    const names = pattern.map((part) => (part.type === "Property" && !part.computed ? keyName(part.key) : undefined));
    const readsOnlyNamedFields = names.length > 0 && !names.includes(undefined);
    // Plain objects may flow anywhere, because their fields are already tracked by name.
    if (owner !== plainObjects && !readsOnlyNamedFields) this.classes.escapingFamilies.add(owner);
    for (const name of names) this.usageOf(`${owner}.${name}`).dependences.push(unboundedDependence);
  }

  /** Records how an AST node uses the fields of plain objects. When in doubt, the field stays in the state. */
  private visitObjectUse(node: AnyNode): void {
    if (node.type === "ObjectPattern") {
      for (const part of node.properties)
        this.markLive(plainObjects, part.type === "Property" ? keyName(part.key) : "");
    } else if (this.isOwn(node)) {
      this.visitOwnObjectUse(node);
    } else if (node.type === "MemberExpression") {
      // The exercise's code may read what the submission returns.
      const families = node.object.type === "ThisExpression" ? this.classes.sharedFamilies : [plainObjects];
      for (const family of families) this.markLive(family, fieldName(node));
    }
  }

  private visitOwnObjectUse(node: AnyNode): void {
    switch (node.type) {
      case "ForInStatement":
        this.classes.escapingFamilies.add(plainObjects);
        break;
      case "Literal":
        // Any literal may be the key in `record[key]`.
        this.markLive(plainObjects, String(node.value));
        break;
      case "ObjectExpression":
        for (const { key, value } of node.properties.filter((part) => part.type === "Property")) {
          const name = keyName(key);
          if (name !== undefined) this.assignObjectField(name, "=", value);
        }
        break;
      case "MemberExpression":
        if (node.object.type !== "ThisExpression") this.visitObjectField(node);
    }
  }

  private visitObjectField(node: MemberExpression): void {
    if (isReflectiveReader(node)) this.classes.escapingFamilies.add(plainObjects);

    const name = fieldName(node);
    if (name === undefined || this.isSelfIncrement(node, name)) return;

    const parent = this.syntax.requireParent(node);
    const isAssigned = parent.type === "AssignmentExpression" && parent.left === node;
    if (isAssigned && findIncrement(parent.right, name)) this.assignObjectField(name, parent.operator, parent.right);
    else this.recordUse(`${plainObjects}.${name}`, node, false);
  }

  private assignObjectField(name: string, operator: string, value: Node): void {
    const increment = findIncrement(value, name);
    if (increment) this.usageOf(`${plainObjects}.${name}`).isWritten = true;
    this.recordWrite(`${plainObjects}.${name}`, increment ? "+=" : operator, increment ?? value);
  }

  /** True if a field is read only to set the same field, as in `{ ...record, attempts: record.attempts + 1 }`. */
  private isSelfIncrement(node: Node, name: string): boolean {
    let sum = this.syntax.requireParent(node);
    while (sum.type === "ChainExpression" || sum.type === "LogicalExpression") sum = this.syntax.requireParent(sum);
    if (!findIncrement(sum, name)) return false;

    const target = this.syntax.parentOf(sum);
    if (target?.type === "Property") return keyName(target.key) === name;
    return target?.type === "AssignmentExpression" && fieldName(target.left) === name;
  }

  private visitVariable(variable: Variable): void {
    const usage = this.usageOf(variable);
    const isPlainVariable = variable.defs.length === 1 && variable.defs[0]?.type === "Variable";
    // A parameter's value comes from the caller.
    if (!isPlainVariable) usage.dependences.push(unboundedDependence);

    for (const { identifier, init, writeExpr } of variable.references) {
      if (init) this.recordWrite(variable, "=", writeExpr as unknown as Node);
      else this.recordUse(variable, identifier as unknown as Node, false);
    }
  }

  private recordUse(cell: Cell, node: Node, inConstructor: boolean): void {
    const usage = this.usageOf(cell);
    const parent = this.syntax.requireParent(node);
    const grandparent = this.syntax.requireParent(parent);

    const isWriteTo = (outer: AnyNode, target: Node) =>
      (outer.type === "AssignmentExpression" && outer.left === target) || outer.type === "UpdateExpression";
    const isMutatingCall =
      grandparent.type === "CallExpression" &&
      grandparent.callee === parent &&
      mutatingMethods.has(fieldName(parent) ?? "");
    const isMemberAccess = parent.type === "MemberExpression" && parent.object === node;

    if (isWriteTo(parent, node)) {
      if (!inConstructor) usage.isWritten = true;
      if (parent.type === "AssignmentExpression") this.recordWrite(cell, parent.operator, parent.right);
      else usage.isCounter &&= parent.type === "UpdateExpression" && parent.operator === "++";

      const isPrefix = parent.type === "UpdateExpression" && parent.prefix;
      usage.dependences.push(...this.analysis.trace(parent, isPrefix ? (value) => value + 1 : identity));
    } else if (isMemberAccess && (isWriteTo(grandparent, parent) || isMutatingCall)) {
      usage.isWritten = true;
      usage.isMutatedInPlace = true;
      usage.isCounter = false;
      usage.dependences.push(...this.analysis.trace(grandparent));
    } else {
      usage.dependences.push(...this.analysis.trace(node, identity));
    }
  }

  private recordWrite(cell: Cell, operator: string, valueNode: Node): void {
    const usage = this.usageOf(cell);
    const value = valueNode as AnyNode;

    // `attempts = attempts + 1` is an increment, too.
    const isSum = operator === "=" && value.type === "BinaryExpression" && value.operator === "+";
    const addsToItself = isSum && this.analysis.resolveCell(value.left) === cell;
    const constant = this.syntax.foldConstant(addsToItself ? value.right : value);
    const setsConstant = constant !== undefined && operator === "=" && !addsToItself;
    const countsUp = constant !== undefined && constant >= 0 && (operator === "+=" || addsToItself);
    if (!setsConstant && !countsUp) usage.isCounter = false;

    const constructorName = value.type === "NewExpression" ? this.classes.resolveClassName(value.callee) : "";
    const isFresh = collections.has(constructorName) || freshValues.has(value.type);
    if (!isFresh) usage.isUnaliased = false;
  }

  /** Starts with every limit at 0, and raises limits until none changes. */
  private solve(): Limits {
    const limits = new Map<Cell, number>([...this.cells.keys()].map((cell) => [cell, 0]));

    let changed = true;
    while (changed) {
      changed = false;
      for (const [cell, usage] of this.cells) {
        const limit = this.computeLimit(cell, usage, limits);
        if (limit === limits.get(cell)) continue;
        limits.set(cell, limit);
        changed = true;
      }
    }

    return this.collectResults(limits);
  }

  /** One step of the fixed point: a cell's limit, given the current limits of the cells that depend on it. */
  private computeLimit(cell: Cell, usage: Usage, limits: ReadonlyMap<Cell, number>): number {
    const [family = "", field = ""] = typeof cell === "string" ? cell.split(".") : [];
    const mayMutateAlias = usage.isMutatedInPlace && !usage.isUnaliased;
    // Handlers are live, because the harness calls them.
    if (this.classes.escapingFamilies.has(family) || isHandlerName(field) || mayMutateAlias) return Infinity;

    const isLive = ({ on }: Dependence) => on === undefined || (on !== cell && limits.get(on) !== 0);
    const limit = Math.max(0, ...usage.dependences.filter(isLive).map((dependence) => dependence.limit));
    if (limit === 0) return 0;
    if (!usage.isCounter) return Infinity;

    // In `if (n === 10) n = 0`, the counter's value decides when it drops below its limit again.
    const resets = usage.dependences.filter(({ on, resets }) => on === cell && resets);
    return Math.max(limit, ...resets.map((dependence) => dependence.limit));
  }

  private collectResults(limits: ReadonlyMap<Cell, number>): Limits {
    const fields: Record<string, Record<string, number>> = {};
    const inRecords: Record<string, number> = {};
    const variables = new Map<Variable, number>();
    for (const [cell, limit] of limits) {
      if (limit === Infinity) continue;

      if (typeof cell !== "string") {
        variables.set(cell, limit);
      } else if (this.usageOf(cell).isWritten) {
        const [family, field] = cell.split(".") as [string, string];
        if (family === plainObjects) inRecords[field] = limit;
        for (const name of this.classes.membersOf(family)) fields[name] = { ...fields[name], [field]: limit };
      }
    }

    const isUnused = ({ on }: Dependence) => on !== undefined && limits.get(on) === 0;
    const isUnread = (dependence: Dependence) =>
      isUnused(dependence) || (dependence.through !== undefined && limits.get(dependence.through) === 0);
    const unusedReads = this.clock.callsWhere(isUnused);
    // A timestamp makes every log record or message distinct, even if no code reads it.
    const storedReads = this.clock.callsWhere(isUnread).filter((call) => !unusedReads.includes(call));
    const delayReads = this.clock.findFreezable((dependences) => this.onlyAffectDelays(dependences));
    const frozenReads = [...storedReads, ...delayReads];

    return {
      fields,
      ...(Object.keys(inRecords).length > 0 ? { inRecords } : {}),
      unusedTimes: new Set([...frozenReads, ...unusedReads]),
      pausesAtRandom: this.onlyAffectDelays(this.randomDependences),
      stillClock: frozenReads.length > 0,
      variables,
    };
  }

  /** True if these dependences transitively reach a delay, and nothing else that is observable. */
  private onlyAffectDelays(dependences: readonly Dependence[]): boolean {
    const reachedCells = new Set(dependences.map(({ on }) => on));
    // A worklist: iterating a Set also visits what is added meanwhile.
    for (const cell of reachedCells) {
      if (cell === undefined) continue;
      for (const next of this.cells.get(cell)?.dependences ?? []) reachedCells.add(next.on);
    }

    return reachedCells.has(delaySink) && !reachedCells.has(undefined);
  }
}

/** True for a function such as `Object.values`, which reads an object's fields without naming them. */
function isReflectiveReader(node: MemberExpression): boolean {
  if (node.object.type !== "Identifier" || !reflectiveGlobals.has(node.object.name)) return false;

  const name = fieldName(node) ?? "";
  return reflectiveReaders.has(name) || name.startsWith("getOwnPropert");
}

/** True for the last `this` in `this.method.bind(this)`, which goes no further than it does in `this.method()`. */
function bindsOwnMethod(call: AnyNode, receiver: Node): boolean {
  if (call.type !== "CallExpression" || call.arguments[0] !== receiver) return false;
  if (call.callee.type !== "MemberExpression" || fieldName(call.callee) !== "bind") return false;

  const method = call.callee.object;
  return method.type === "MemberExpression" && method.object.type === "ThisExpression";
}

/** The fields that an AST node names on an object that may be plain data. An object with handlers is a node. */
function listDataFields(node: AnyNode): string[] {
  if (node.type === "MemberExpression") return node.object.type === "ThisExpression" ? [] : [fieldName(node) ?? ""];
  if (node.type !== "ObjectExpression") return [];

  const names = node.properties.map((part) => (part.type === "Property" && keyName(part.key)) || "");
  return names.some(isHandlerName) ? [] : names;
}

/** The increment in a sum that starts from the named field: `1` in `(record?.attempts ?? 0) + 1`. */
function findIncrement(expression: Node, name: string): Node | undefined {
  const sum = expression as AnyNode;
  if (sum.type !== "BinaryExpression" || sum.operator !== "+") return undefined;

  let field: AnyNode = sum.left as AnyNode;
  while (field.type === "ChainExpression" || field.type === "LogicalExpression")
    field = (field.type === "ChainExpression" ? field.expression : field.left) as AnyNode;
  return fieldName(field) === name ? sum.right : undefined;
}
