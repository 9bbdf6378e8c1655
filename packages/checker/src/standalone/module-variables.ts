/** Makes the top-level variables of the project's own modules accessible from outside a bundle. */
import { resolve } from "node:path";
import {
  type BundleMap,
  fieldName,
  formatLocation,
  type Insertion,
  identifierName,
  locateNode,
  prependToBody,
} from "@workbook/compiler/internal/passes";
import type { AnyNode, Node } from "acorn";
import { fullAncestor } from "acorn-walk";
import type { Scope, Variable } from "eslint-scope";

/** The function to which a bundle passes its variables. */
export const exposeName = "__checkerExpose";
/** The name of a marker variable that is added to module scopes, so that the inspector can tell them from others. */
export const moduleMark = "__checkerModule";

/** A variable in one evaluation of a bundle. */
export interface ModuleVariable {
  /** Its name in the source. */
  readonly name: string;
  /** The file that declares it; absent for a property of the global object. */
  readonly file?: string;
  readonly location: string;
  /** True if its module is loaded on demand. Reading or writing the variable then loads it. */
  readonly isLazy?: boolean;
  read(): unknown;
  write(value: unknown): void;
}

/** @param top the scope of the function around the bundle, which all ES modules share */
export function exposeVariables(top: Scope, map: BundleMap, originalNames: ReadonlyMap<string, string>): Insertion[] {
  const { commonJs, initializers } = findWrappers(top);
  const describe = ({ name, identifiers, references }: Variable) => {
    const lazyWrite = references.find((use) => use.isWrite() && initializers.has(use.from.block));
    const declaration = lazyWrite?.identifier ?? identifiers[0];
    const location = declaration && locateNode(map, declaration as never);
    if (!location?.source.own) return [];

    const metadata = {
      name: originalNames.get(name) ?? name,
      file: resolve(location.source.name),
      location: formatLocation(location),
      isLazy: lazyWrite !== undefined,
    };
    const load = lazyWrite ? `${initializers.get(lazyWrite.from.block)}(),` : "";
    return `{...${JSON.stringify(metadata)},read:()=>(${load}${name}),write:(${name}_)=>(${load}${name}=${name}_)}`;
  };

  return [top, ...top.childScopes.filter(({ block }) => commonJs.has(block))].flatMap(({ block, variables }) => {
    // The marker captures itself, because V8 keeps only the variables that some closure captures.
    const text = `var ${moduleMark}=()=>${moduleMark};${exposeName}(${variables.flatMap(describe)});`;
    return prependToBody(Object(block).body, text, "");
  });
}

/**
 * esbuild wraps a module in `var require_a = __commonJS({ "a.js"() { … } })`, or in `__esm` if it's loaded on demand.
 */
function findWrappers(top: Scope) {
  const commonJs = new Set<unknown>();
  const initializers = new Map<unknown, string>();
  for (const { name, defs } of top.variables) {
    const call: AnyNode | undefined = Object(defs[0]?.node).init;
    if (call?.type !== "CallExpression") continue;

    const wrapper: unknown = Object(call.arguments[0]).properties?.[0]?.value;
    const helper = identifierName(call.callee as AnyNode);
    if (helper === "__commonJS") commonJs.add(wrapper);
    if (helper === "__esm") initializers.set(wrapper, name);
  }
  return { commonJs, initializers };
}

/** The names that the project's own code may use as globals. Any variable could be an alias of `globalThis`. */
export function findGlobalNames(program: Node, map: BundleMap) {
  const mentioned = new Set<string>();
  /** Maps each assigned name to the location of an assignment. */
  const assigned = new Map<string, string>();
  fullAncestor(program, (node, _, ancestors) => {
    const isMember = node.type === "MemberExpression";
    const name = isMember ? fieldName(node) : identifierName(node as AnyNode);
    const location = name ? locateNode(map, node) : undefined;
    if (!name || !location?.source.own) return;

    mentioned.add(name);
    const parent = ancestors.at(-2) as AnyNode;
    const isTarget = parent.type === "AssignmentExpression" && parent.left === node;
    if (isMember && isTarget && node.object.type === "Identifier") assigned.set(name, formatLocation(location)!);
  });
  return { mentioned, assigned };
}
