/**
 * Finds bookkeeping: the fields and variables that are written, and perhaps printed, but never read. That covers a
 * stored timestamp, an object of tallies and a journal. Each occurrence must have one of the forms that "What the state
 * leaves out" in the package's README lists. One place may feed another, so the result is a greatest fixed point.
 */
import { specialLimits } from "@workbook/harness/internal";
import type { AnyNode, AssignmentExpression, MemberExpression, Node, ObjectExpression } from "acorn";
import type { Variable } from "eslint-scope";
import { NumberFlow } from "./number-flow.ts";
import { isPlainRecord, type Place, type Places } from "./places.ts";
import { contextMethodOf } from "./promise-calls.ts";
import { fieldName, isPath, nameOf, type SyntaxIndex } from "./syntax-index.ts";
import type { Wrappers } from "./wrappers.ts";

/** What the code does with a place, and with everything inside it. */
interface Usage {
  /** The expressions whose values depend on its contents. */
  readonly reads: Node[];
  /** The expressions whose values go into it. */
  readonly stores: AnyNode[];
  /** The expressions that only decide whether it's assigned. */
  readonly conditions: Node[];
  isContainer: boolean;
}

/** The methods of collections that neither throw nor call back, whatever the collection holds. */
const safeMethods = new Map([
  ["Array", ["push", "unshift", "pop", "shift", "join"]],
  ["Map", ["set", "get", "has", "delete", "clear"]],
  ["Set", ["add", "has", "delete", "clear"]],
]);
const logicalAssignments = new Set(["??=", "||=", "&&="]);
const comparisons = new Set(["<", "<=", ">", ">=", "==", "===", "!=", "!=="]);

export class Bookkeeping {
  readonly fields = new Map<string, number>();
  readonly variables = new Map<Variable, number>();
  private readonly syntax: SyntaxIndex;
  private readonly places: Places;
  private readonly wrappers: Wrappers;
  private readonly usages = new Map<string | Variable, Usage>();
  /** The field or variable that each stored expression goes into. */
  private readonly targets = new Map<Node, string | Variable>();

  constructor(syntax: SyntaxIndex, places: Places, wrappers: Wrappers) {
    this.syntax = syntax;
    this.places = places;
    this.wrappers = wrappers;
    for (const [key, place] of [...places.privateFields, ...places.findVariables()]) this.addCandidate(key, place);
    this.removeReadPlaces();

    for (const [key, { isContainer }] of this.usages) {
      const limit = isContainer ? specialLimits.unreadContainer : specialLimits.unread;
      if (typeof key === "string") this.fields.set(key, limit);
      else this.variables.set(key, limit);
    }
  }

  /**
   * A flow that ends at bookkeeping. Only the harness knows whether an object's fields are private, so a field counts
   * only for a value from the same object.
   *
   * @param origin a read of a field of `this`, or of the clock
   */
  flowFrom(origin?: Node): NumberFlow {
    const scope = origin && this.syntax.thisScopeOf(origin);
    return new NumberFlow(this.syntax, (node) => {
      const target = this.targets.get(node);
      if (target === undefined || !this.usages.has(target)) return false;
      return typeof target !== "string" || this.syntax.thisScopeOf(node) === scope;
    });
  }

  private addCandidate(key: string | Variable, place: Place): void {
    // The `at` of `{ at: ctx.now() }` may only share its name with a field.
    const stores = place.initializers.filter((value) => this.syntax.requireParent(value).type !== "Property");
    const usage: Usage = { reads: [], stores, conditions: [], isContainer: false };
    if (!this.visit(place, usage)) return;

    // A flag or a setting has few values, so nothing is gained by leaving it out.
    const varies = (value: AnyNode) =>
      value.type !== "Literal" && !place.initializers.includes(value) && !this.isInConstructor(value);
    const isTimestamp = typeof key === "string" && stores.some((value) => this.isClockRead(value));
    if (!usage.isContainer && !isTimestamp && !stores.some(varies)) return;

    this.usages.set(key, usage);
    for (const value of [...stores.flatMap(listParts), ...usage.conditions]) this.targets.set(value, key);
  }

  private removeReadPlaces(): void {
    const count = this.usages.size;
    for (const [key, { reads }] of this.usages) {
      const isUsed = (read: Node) =>
        this.flowFrom(typeof key === "string" ? read : undefined).listUses(read).length > 0;
      if (reads.some(isUsed)) this.usages.delete(key);
    }
    if (this.usages.size < count) this.removeReadPlaces();
  }

  /** Adds a place's occurrences to a usage. Returns false if one of them doesn't have a listed form. */
  private visit({ occurrences, initializers }: Place, usage: Usage): boolean {
    const values = [...initializers];
    const members: MemberExpression[] = [];
    for (const node of occurrences.flatMap((occurrence) => this.places.followAlias(occurrence))) {
      const parent = this.syntax.requireParent(node);
      if (parent.type === "MemberExpression" && parent.object === node) {
        members.push(parent);
      } else if (parent.type === "AssignmentExpression" && parent.left === node) {
        if (this.guardsCode(parent)) return false;
        usage.stores.push(parent.right);
        usage.conditions.push(...this.listConditions(parent));
        usage.reads.push(parent);
        values.push(parent.operator === "=" ? parent.right : parent);
      } else if (parent.type === "UpdateExpression") {
        usage.reads.push(parent);
        values.push(parent);
      } else {
        usage.reads.push(node);
      }
    }
    if (members.length === 0) return true;

    // What is changed in place must be new, so that it has no alias, and of one kind, so that no access can throw.
    usage.isContainer = true;
    const [kind, ...otherKinds] = new Set(values.map((value) => this.findKind(value)));
    if (!kind || otherKinds.length > 0) return false;
    if (kind === "Object") return this.visitRecord(members, values as ObjectExpression[], usage);
    return members.every((member) => this.visitCollectionMember(member, kind, usage));
  }

  /** Visits each field of a record as a place of its own. A computed key may be any of them. */
  private visitRecord(members: MemberExpression[], literals: ObjectExpression[], usage: Usage): boolean {
    return [...new Set(members.flatMap(listKeys))].every((name) => {
      const occurrences = members.filter((member) => listKeys(member).some((key) => key === name || key === undefined));
      const initializers = literals.map(({ properties }) => {
        const property = properties.findLast((part) => part.type === "Property" && nameOf(part) === name);
        return property?.type === "Property" ? property.value : missing;
      });
      return name !== "__proto__" && this.visit({ occurrences, initializers }, usage);
    });
  }

  private visitCollectionMember(member: MemberExpression, kind: string, usage: Usage): boolean {
    const name = fieldName(member) ?? "";
    const call = this.syntax.requireParent(member);
    if (call.type !== "CallExpression" || call.callee !== member) {
      usage.reads.push(member);
      return name === "length" || name === "size";
    }

    usage.reads.push(call);
    usage.stores.push(...call.arguments);
    return (safeMethods.get(kind)?.includes(name) ?? false) && !this.syntax.isPatched(kind, name);
  }

  /** The built-in class of the new object that an expression makes. */
  private findKind(value: AnyNode): string | undefined {
    if (value.type === "ArrayExpression") return "Array";
    if (isPlainRecord(value)) return "Object";

    const name = value.type === "NewExpression" ? this.syntax.globalName(value.callee) : undefined;
    return name && safeMethods.has(name) ? name : undefined;
  }

  /** True for `sent ||= send()`, where the old value decides whether something happens. */
  private guardsCode({ operator, right }: AssignmentExpression): boolean {
    return logicalAssignments.has(operator) && !this.isPure(right);
  }

  /** The operands of the test in `if (n > max) max = n`, provided that nothing else depends on it. */
  private listConditions(assignment: AssignmentExpression): Node[] {
    const statement = this.syntax.requireParent(assignment);
    const outer = this.syntax.requireParent(statement);
    const branch =
      outer.type === "BlockStatement" && outer.body.length === 1 ? this.syntax.requireParent(outer) : outer;
    const onlyStores = assignment.operator === "=" && isPath(assignment.left) && this.isPure(assignment.right);
    if (statement.type !== "ExpressionStatement" || !onlyStores) return [];
    if (branch.type !== "IfStatement" || branch.alternate) return [];

    const { test } = branch;
    if (test.type === "UnaryExpression" && test.operator === "!") return [test.argument];
    return test.type === "BinaryExpression" && comparisons.has(test.operator) ? [test.left, test.right] : [];
  }

  private isPure(value: AnyNode): boolean {
    const isDataField = this.places.privateFields.get(fieldName(value) ?? "")?.occurrences.includes(value) === true;
    return value.type === "Literal" || value.type === "Identifier" || isDataField || this.isClockRead(value);
  }

  private isClockRead(node: AnyNode): boolean {
    if (node.type !== "CallExpression" || contextMethodOf(node) !== "now") return false;

    const isReplaced = this.wrappers.listReplacements(node.callee).length > 0 || this.wrappers.mayBeHidden(node.callee);
    return node.arguments.length === 0 && !isReplaced;
  }

  private isInConstructor(node: Node): boolean {
    const method = this.syntax.parentOf(this.syntax.functionOf(node) ?? node);
    return method?.type === "MethodDefinition" && method.kind === "constructor";
  }
}

/** Stands for the value of a field that a literal lacks. */
const missing: AnyNode = { type: "Identifier", name: "undefined", start: 0, end: 0 };

/** The names that a member expression may access, with `undefined` for any name. */
function listKeys({ property, computed }: MemberExpression): (string | undefined)[] {
  const keys = property.type === "ConditionalExpression" ? [property.consequent, property.alternate] : [property];
  return keys.map((key) => nameOf({ key, computed }));
}

/** An expression, and the values inside it if it's a literal of plain data. */
function listParts(value: AnyNode | null): AnyNode[] {
  if (value?.type === "ArrayExpression") return [value, ...value.elements.flatMap(listParts)];
  if (value?.type !== "ObjectExpression") return value ? [value] : [];
  return [value, ...value.properties.flatMap((part) => (part.type === "Property" ? listParts(part.value) : []))];
}
