/**
 * Finds where a test configures a package. The checker doesn't compare the state of packages, so this goes by the names
 * of the calls.
 */

import { fieldName, identifierName } from "@workbook/compiler/internal/passes";
import { type AnyNode, parse } from "acorn";
import { simple } from "acorn-walk";

const setupVerbs = ["config", "set", "init", "use", "extend", "register", "enable", "disable"];

/**
 * Returns each statement such as `Decimal.set(…)` or `Settings.zone = …`, with the specifier of the import that it
 * changes.
 */
export function findPackageSetup(code: string): { specifier: string; offset: number }[] {
  const program = parse(code, { ecmaVersion: "latest", sourceType: "module" });
  const imports = program.body.filter((node) => node.type === "ImportDeclaration");

  const found: ReturnType<typeof findPackageSetup> = [];
  simple(program, {
    ExpressionStatement({ expression, start }) {
      let target = findTarget(expression);
      while (target?.type === "MemberExpression") target = target.object;

      const name = target && identifierName(target);
      const declaration = imports.find(({ specifiers }) => specifiers.some(({ local }) => local.name === name));
      if (declaration) found.push({ specifier: String(declaration.source.value), offset: start });
    },
  });
  return found;
}

function findTarget(node: AnyNode): AnyNode | undefined {
  if (node.type === "AssignmentExpression") return node.left;
  if (node.type !== "CallExpression") return undefined;

  const name = fieldName(node.callee) ?? identifierName(node.callee);
  return setupVerbs.some((verb) => name.startsWith(verb)) ? node.callee : undefined;
}
