/** Finds the state that a predicate keeps outside itself. A search visits the states of many runs in turn, and would mix them up. */
import { type AnyNode, parse } from "acorn";
import { full } from "acorn-walk";
import { analyze } from "eslint-scope";
import { mutatingMethods } from "../analysis/dependences.ts";
import { fieldName } from "../analysis/syntax-index.ts";

/** Returns an outer variable that a function's own text assigns or mutates. It doesn't follow calls. */
export function findOuterWrite(predicate: (...args: never[]) => unknown): string | undefined {
  let program: ReturnType<typeof parse>;
  try {
    program = parse(`(${predicate})`, { ecmaVersion: "latest", sourceType: "module", ranges: true });
  } catch {
    // The text of a method or a bound function isn't an expression.
    return undefined;
  }
  const { globalScope } = analyze(program as Parameters<typeof analyze>[0], {
    ecmaVersion: 2022,
    sourceType: "module",
  });
  const changed = new Set<unknown>();
  full(program, (node) => void changed.add(findChangedObject(node as AnyNode)));
  return globalScope!.through.find((use) => use.isWrite() || changed.has(use.identifier))?.identifier.name;
}

/** The `a` in `a.b = c`, `a.b++` and `a.push(b)`. */
function findChangedObject(node: AnyNode): AnyNode | undefined {
  const isMutatingCall = node.type === "CallExpression" && mutatingMethods.has(fieldName(node.callee) ?? "");
  const assigned = node.type === "AssignmentExpression" ? node.left : node.type === "UpdateExpression" && node.argument;
  const target = isMutatingCall ? node.callee : assigned;
  return target && target.type === "MemberExpression" ? target.object : undefined;
}
