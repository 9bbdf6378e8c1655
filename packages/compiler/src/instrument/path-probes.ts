/** Statement and branch coverage, with which a replay records each step's path through the submission's own code. */
import type { AnyNode, Node, Program } from "acorn";
import { fullAncestor } from "acorn-walk";
import { isFunction, isLoop } from "../analysis/syntax-index.ts";
import { type BundleMap, locateNode } from "../bundle/source-map.ts";
import { hookSuffix, type Insertion, prependToBody, wrap } from "./insertions.ts";

/** A piece of code that reports when it runs. */
export interface Probe {
  readonly file: string;
  readonly line: number;
  /** The other lines of a piece that spans several, except for lines that belong to a nested probe. */
  readonly moreLines: number[];
  /** The first line of the outermost function around it. */
  readonly functionLine: number;
  /** True if it stands for the entry into a function. */
  readonly isEntry: boolean;
}

/** How a node is probed. */
type Role = "function" | "statement" | "body" | "condition" | "operand" | "result" | "await" | "case" | "catch";

/** These run nothing themselves. An `if` is represented by its condition. */
const silentStatements = new Set(["BlockStatement", "EmptyStatement", "FunctionDeclaration", "IfStatement"]);
const leaves = new Set(["Identifier", "Literal", "TemplateLiteral", "ThisExpression"]);

/** Returns the probes, and the insertions that call them by their indexes. */
export function addPathProbes(program: Program, map: BundleMap, tick: string) {
  const probes: Probe[] = [];
  const insertions: Insertion[] = [];
  const owners = new Map<Node, Probe>();

  fullAncestor(program, (node, _, ancestors) => {
    // The bundler wraps all modules in one function.
    const [, outermost] = ancestors.filter(isFunction);
    const header = outermost && locateNode(map, outermost);
    const location = locateNode(map, node);
    if (!header?.source.own || location?.source !== header.source) return;

    for (const role of listRoles(node as AnyNode, ancestors.at(-2) as AnyNode, map)) {
      const { line, source } = location;
      const probe = { file: source.name, line, moreLines: [], functionLine: header.line, isEntry: role === "function" };
      insertions.push(...callProbe(node as AnyNode, role, tick + hookSuffix.path, probes.length));
      probes.push(probe);
      if (role !== "await" && !owners.has(node)) owners.set(node, probe);
    }
  });

  addFurtherLines(program, map, owners);
  return { probes, insertions };
}

/** A node's roles, the innermost wrapper first. */
function listRoles(node: AnyNode, parent: AnyNode, map: BundleMap): Role[] {
  const roles: Role[] = [];
  if (isFunction(node)) roles.push("function");
  if (node.type === "AwaitExpression") roles.push("await");
  if (node.type === "CatchClause") roles.push("catch");
  if (node.type === "SwitchCase") roles.push("case");

  const roleInParent = findRoleIn(parent, node);
  // On its parent's line, an operand would add nothing.
  const isRedundant = roleInParent === "operand" && locateNode(map, node)?.line === locateNode(map, parent)?.line;
  if (roleInParent && !isRedundant) roles.push(roleInParent);
  return roles;
}

function findRoleIn(parent: AnyNode, node: AnyNode): Role | undefined {
  if (silentStatements.has(node.type)) return undefined;
  if (parent.type === "SwitchCase") return parent.test === node ? undefined : "statement";
  if ("test" in parent && parent.test === node) return node.type === "Literal" ? undefined : "condition";

  switch (parent.type) {
    case "BlockStatement":
      return "statement";
    case "IfStatement":
      return "body";
    case "ConditionalExpression":
      return "operand";
    case "LogicalExpression":
      return parent.right === node ? "operand" : undefined;
    case "ReturnStatement":
      return "result";
    case "ArrowFunctionExpression":
      return parent.body === node ? "result" : undefined;
    default:
      return isLoop(parent) && parent.body === node ? "body" : undefined;
  }
}

function callProbe(node: AnyNode, role: Role, hook: string, index: number): Insertion[] {
  const visit = `${hook}.visit(${index})`;
  switch (role) {
    case "statement":
      return wrap(node, `${visit};`, "");
    case "body":
      return wrap(node, `{${visit};`, "}");
    case "condition":
      return wrap(node, `${hook}.branch(${visit},(`, "))");
    case "operand":
      return wrap(node, `(${visit},`);
    case "result":
      return wrap(node, `${hook}.leave(${visit},(`, "))");
    case "await":
      return wrap(node, `${hook}.resume(${index},`);
    default:
      return visitOnEntry(node, visit);
  }
}

function visitOnEntry(node: AnyNode, visit: string): Insertion[] {
  if (isFunction(node) || node.type === "CatchClause") return prependToBody(node.body, `${visit};`, `(${visit},`);

  const [first] = node.type === "SwitchCase" ? node.consequent : [];
  return first ? wrap(first, `${visit};`, "") : [];
}

/** Gives the line of each name and literal to the innermost probe around it. */
function addFurtherLines(program: Program, map: BundleMap, owners: ReadonlyMap<Node, Probe>): void {
  fullAncestor(program, (node, _, ancestors) => {
    if (!leaves.has(node.type)) return;

    const owner = ancestors.findLast((ancestor) => owners.has(ancestor));
    const probe = owner && owners.get(owner);
    const location = probe && locateNode(map, node);
    if (!probe || probe.isEntry || location?.source.name !== probe.file) return;

    const isNew = location.line > probe.line && !probe.moreLines.includes(location.line);
    if (isNew) probe.moreLines.push(location.line);
  });
}
