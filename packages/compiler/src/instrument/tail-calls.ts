/**
 * Takes calls out of tail position. JavaScriptCore, Safari's engine, has proper tail calls: after
 * `return this.ctx.decide(…)`, the caller is in no stack trace, and a report can't name its line.
 */
import { type AnyNode, parse } from "acorn";
import { simple } from "acorn-walk";
import type { Bundle } from "../bundle/compile.ts";
import { type Insertion, wrap } from "./insertions.ts";
import { applyInsertions } from "./instrument.ts";

/** The expressions that can end in a call. */
const callTypes = new Set([
  "CallExpression",
  "ChainExpression",
  "ConditionalExpression",
  "LogicalExpression",
  "SequenceExpression",
  "TaggedTemplateExpression",
]);

export function preventTailCalls(bundle: Bundle): Bundle {
  const insertions: Insertion[] = [];
  const wrapResult = (result: AnyNode | null | undefined) => {
    if (result && callTypes.has(result.type)) insertions.push(...wrap(result, "[(", ")][0]"));
  };

  simple(parse(bundle.code, { ecmaVersion: "latest", allowReturnOutsideFunction: true }), {
    ReturnStatement: ({ argument }) => wrapResult(argument),
    ArrowFunctionExpression: ({ body }) => wrapResult(body),
  });

  const { code, map } = applyInsertions(bundle.code, insertions, bundle.map);
  return { ...bundle, code, map };
}

/**
 * True if this engine has proper tail calls. They only apply in strict mode, so the probe is a class, whose code is
 * always strict.
 */
export function hasTailCalls(): boolean {
  class Probe {
    recurse(depth: number): boolean {
      return depth === 0 || this.recurse(depth - 1);
    }
  }

  try {
    return new Probe().recurse(1_000_000);
  } catch {
    return false;
  }
}
