/** Finds what the value of an expression influences, by the code around it. */
import type { AnyNode, CallExpression, Node } from "acorn";
import { full } from "acorn-walk";
import type { Variable } from "eslint-scope";
import { type Classes, records } from "./classes.ts";
import { arithmetic, type Follows, fieldOf, limitOf, nameIn, type Syntax } from "./syntax.ts";

/** A field of a class, as `Counter.votes`, or a variable. */
export type Cell = string | Variable;

/** The length of a pause: of a timer, a sleep, or the wait for an answer. */
export const pause = "length of a pause";

/** One influence of a cell: on another cell, on a pause, or on anything. */
export interface Influence {
  readonly on?: Cell | typeof pause | undefined;
  /** The number from which on the influence stays the same. */
  readonly limit: number;
  /** The field of a record that holds the value on its way. */
  readonly through?: Cell | undefined;
}

/** Methods that change a list, a set or a map. */
export const changing = new Set("push unshift pop shift splice sort reverse fill add set delete clear".split(" "));
/** Methods that only read one, or a text. */
const reading = new Set("get has includes indexOf at slice join keys values entries toString toFixed".split(" "));
export const collections = new Set(["Set", "Map", "Array", "Date"]);
const conversions = new Set(["String", "Number", "Boolean"]);
/** Expressions whose value is made of those in them. */
const composing = /^(TemplateLiteral|ArrayExpression|ObjectExpression|SpreadElement|MemberExpression)$/;

/** The influences in one program. */
export class Influences {
  private readonly syntax: Syntax;
  private readonly classes: Classes;

  constructor(syntax: Syntax, classes: Classes) {
    this.syntax = syntax;
    this.classes = classes;
  }

  /**
   * The influences of an expression's value, by the code around it.
   *
   * @param follows the number that the value is, for each number in the cell
   * @param limit the number in the cell from which on the value stays the same
   */
  after(node: Node, follows?: Follows, limit = follows ? limitOf(follows) : Infinity): Influence[] {
    const parent = this.syntax.parentOf(node)!;
    const goOn = (next?: Follows) => this.after(parent, next, Math.min(limit, next ? limitOf(next) : Infinity));
    const escapes = [{ limit }];
    switch (parent.type) {
      case "ExpressionStatement":
        return [];
      case "ForStatement":
        return parent.test === node ? escapes : [];
      case "ChainExpression":
        return goOn(follows);
      case "UnaryExpression":
        return parent.operator === "delete" ? escapes : goOn();
      case "BinaryExpression":
        return this.afterOperation(parent.operator, parent.left === node, parent, follows, limit);
      case "LogicalExpression":
        return parent.right === node || this.isPure(parent.right) ? goOn() : escapes;
      case "ConditionalExpression":
        return parent.test !== node || (this.isPure(parent.consequent) && this.isPure(parent.alternate))
          ? goOn()
          : escapes;
      case "CallExpression":
      case "NewExpression":
        return this.afterCall(parent as CallExpression, node, follows, limit);
      case "VariableDeclarator":
        return this.afterDeclaration(parent.id, follows, limit);
      case "AssignmentExpression":
        return parent.right === node ? [{ on: this.cellOf(parent.left), limit }, ...goOn()] : escapes;
      case "Property":
        return this.afterProperty(parent.computed ? undefined : nameIn(parent.key), limit, goOn);
      case "IfStatement":
        return this.changedIn(parent.consequent, parent.alternate)?.map((on) => ({ on, limit })) ?? escapes;
      default:
        return composing.test(parent.type) ? goOn() : escapes;
    }
  }

  private afterProperty(name: string | undefined, limit: number, goOn: () => Influence[]): Influence[] {
    if (name === "timeoutMs") return [{ on: pause, limit }];
    return goOn().map((influence) =>
      name === undefined ? influence : { ...influence, through: `${records}.${name}` },
    );
  }

  private afterOperation(
    operator: string,
    isLeft: boolean,
    node: AnyNode & { left: Node; right: Node },
    follows: Follows | undefined,
    limit: number,
  ): Influence[] {
    const other = this.syntax.numberIn(isLeft ? node.right : node.left);
    // An equality changes twice: it is settled once the value has passed the number.
    const operation = /^[!=]==?$/.test(operator) ? arithmetic[isLeft ? ">" : "<"] : arithmetic[operator];
    if (!follows || other === undefined || !operation) return this.after(node, undefined, limit);
    const next: Follows = (value) => (isLeft ? operation(follows(value), other) : operation(other, follows(value)));
    return this.after(node, operation === arithmetic[operator] ? next : undefined, Math.min(limit, limitOf(next)));
  }

  private afterCall(call: CallExpression, node: Node, follows: Follows | undefined, limit: number): Influence[] {
    const { callee } = call;
    const [first, second] = call.arguments;
    const sets = fieldOf(callee);
    if ((sets === "sleep" && first === node) || (sets === "setTimer" && second === node)) return [{ on: pause, limit }];
    const others = call.arguments.filter((argument) => argument !== node);
    if (callee === node)
      return reading.has(fieldOf(node) ?? "") && others.every((other) => this.isPure(other))
        ? this.after(call, undefined, limit)
        : [{ limit }];
    const object = callee.type === "MemberExpression" ? callee.object : undefined;
    const cell = object && changing.has(fieldOf(callee) ?? "") ? this.cellOf(object) : undefined;
    if (cell !== undefined) return [{ on: cell, limit }, ...this.after(call, undefined, limit)];
    if (object?.type === "Identifier" && object.name === "console") return [];
    if (!this.isPureCallee(callee)) return [{ limit }];
    const numbers = others.map((other) => this.syntax.numberIn(other));
    const name = fieldOf(callee);
    const known = numbers.every((number) => number !== undefined);
    if (!follows || !known || (name !== "min" && name !== "max")) return this.after(call, undefined, limit);
    const next: Follows = (value) => Math[name](follows(value), ...(numbers as number[]));
    return this.after(call, next, Math.min(limit, limitOf(next)));
  }

  /** A constant has the same influences as the value that it is declared with. */
  private afterDeclaration(id: Node, follows: Follows | undefined, limit: number): Influence[] {
    const variable = this.syntax.variables.find(({ identifiers }) => (identifiers as unknown[]).includes(id));
    if (!variable) return [{ limit }];
    if (this.syntax.valueOf(variable) === undefined) return [{ on: variable, limit }];
    const reads = variable.references.filter((reference) => !reference.isWrite());
    return reads.flatMap(({ identifier }) => this.after(identifier as unknown as Node, follows, limit));
  }

  /** The cell that an expression names, or that holds the list, set or map in which it names a place. */
  cellOf(found: Node): Cell | undefined {
    const node = found as AnyNode;
    if (node.type === "Identifier") return this.syntax.variableOf(node);
    if (node.type !== "MemberExpression") return undefined;
    const field = fieldOf(node);
    if (node.object.type !== "ThisExpression") return this.cellOf(node.object);
    const owned = this.classes.ownerOf(node.object);
    return owned && field !== undefined ? `${owned.owner}.${field}` : undefined;
  }

  /** The cells that a statement changes, if it does nothing else. */
  private changedIn(...statements: readonly (Node | null | undefined)[]): readonly Cell[] | undefined {
    const cells: Cell[] = [];
    for (const found of statements) {
      const statement = found as AnyNode | null | undefined;
      if (!statement) continue;
      if (statement.type === "BlockStatement") {
        const inside = this.changedIn(...statement.body);
        if (!inside) return undefined;
        cells.push(...inside);
        continue;
      }
      const change = statement.type === "ExpressionStatement" ? statement.expression : undefined;
      const target = change?.type === "AssignmentExpression" ? change.left : (change as { argument?: Node })?.argument;
      const isChange =
        change?.type === "UpdateExpression" || (change?.type === "AssignmentExpression" && this.isPure(change.right));
      const cell = isChange && target ? this.cellOf(target) : undefined;
      if (cell === undefined) return undefined;
      cells.push(cell);
    }
    return cells;
  }

  /** True if an expression does nothing but return a value. */
  private isPure(found: Node): boolean {
    let pure = true;
    full(found, (inner) => {
      const node = inner as AnyNode;
      if (/^(Assignment|Update|Await|Yield|TaggedTemplate|Import)Expression$/.test(node.type)) pure = false;
      if (node.type === "CallExpression")
        pure &&= this.isPureCallee(node.callee) || reading.has(fieldOf(node.callee) ?? "");
      if (node.type === "NewExpression") pure &&= this.isPureCallee(node.callee);
    });
    return pure;
  }

  private isPureCallee(found: Node): boolean {
    const node = found as AnyNode;
    if (node.type === "Identifier") return conversions.has(node.name) || collections.has(node.name);
    return node.type === "MemberExpression" && node.object.type === "Identifier" && node.object.name === "Math";
  }
}
