/** Rejects code that is nested too deeply for the compiler's passes, which are recursive. */
import { Refusal } from "@workbook/harness";
import { type Node, type Program, parse } from "acorn";
import { type BundleMap, formatLocation, locateNode } from "./source-map.ts";

/** In levels of the syntax tree. Each `else if`, and each operator of a long sum, is one. */
const maxDepth = 1000;
/** A bracket takes more of the parser's stack. This many always fit; how many more do depends on V8's optimizer. */
const maxBrackets = 400;

/** @throws Refusal for code that is nested too deeply */
export function parseBundle(code: string, map: BundleMap): Program {
  let program: Program;
  try {
    program = parse(code, { ecmaVersion: "latest", allowReturnOutsideFunction: true, locations: true, ranges: true });
  } catch (error) {
    // Acorn reports a stack overflow as a syntax error, which has no code.
    const { message, loc } = error as SyntaxError & { loc: object };
    if (!message.startsWith("Not enough stack space")) throw error;
    throw refuseNesting({ loc: { start: loc } } as Node, map);
  }

  let level: Node[] = [program];
  for (let depth = 0; depth < maxDepth && level.length > 0; depth++) level = level.flatMap(listChildren);
  if (level[0]) throw refuseNesting(level[0], map);
  return program;
}

function listChildren(node: Node): Node[] {
  return Object.values(node)
    .flat()
    .filter((value) => typeof value?.type === "string");
}

function refuseNesting(node: Node, map: BundleMap): Refusal {
  const location = formatLocation(locateNode(map, node)) || "the code";
  return new Refusal(
    "too-large",
    `${location} is nested more than ${maxDepth} levels or ${maxBrackets} brackets deep, which is the limit; split it into several statements`,
  );
}

/**
 * Runs passes that follow one definition to the next, as in `const b = a; const c = b;`.
 * @throws Refusal when such a chain overflows the stack
 */
export function refuseLongChains<Result>(runPasses: () => Result): Result {
  try {
    return runPasses();
  } catch (error) {
    // Only its message tells a stack overflow from other range errors.
    const isStackOverflow = /call stack size|too much recursion/i.test((error as Error).message);
    if (!isStackOverflow) throw error;
    throw new Refusal(
      "too-large",
      `the code has a chain of more than ${maxDepth} definitions that each use the one before, which is the limit; compute the value in a loop`,
    );
  }
}
