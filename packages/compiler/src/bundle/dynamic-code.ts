/** Rejects code that would run without instrumentation. */
import { Refusal } from "@workbook/harness";
import type { CallExpression, NewExpression, Node, Program } from "acorn";
import { simple } from "acorn-walk";
import { type BundleMap, formatLocation, locateNode } from "./source-map.ts";

/**
 * @throws Refusal for the first `eval`, `Function()` or computed `import()`, each of which would run uninstrumented
 * code
 */
export function rejectDynamicCode(program: Program, map: BundleMap): void {
  const reason = "evaluates a string as code, which the checker can't instrument; write the code directly";
  const reject = (node: Node, rule: "real-world" | "import", message: string): never => {
    const location = formatLocation(locateNode(map, node));
    throw new Refusal(rule, location ? `${location}: ${message}` : message);
  };
  const checkCall = (node: CallExpression | NewExpression) => {
    if (node.callee.type === "Identifier" && node.callee.name === "Function")
      reject(node, "real-world", `Function() ${reason}`);
  };

  simple(program, {
    CallExpression: checkCall,
    NewExpression: checkCall,
    Identifier: (node) => {
      if (node.name === "eval") reject(node, "real-world", `eval() ${reason}`);
    },
    ImportExpression: (node) =>
      reject(node, "import", "dynamic import() isn't supported; import at the top of the file"),
  });
}
