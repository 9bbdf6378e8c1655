/** Producers that show source code: `lines` and `snippet`. */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type ts from "typescript";
import { expectArgs, type Producer } from "../producer.ts";
import { countCodeLines, dedent, locate, parse, type Span } from "../syntax.ts";

/** `lines`: the number of lines of code in a file, a class or a method, without blank lines and comments. */
export const lines: Producer = {
  name: "lines",
  usage: "lines: PATH[#Class.method]",
  isBlock: false,
  needsSolutions: ({ args: [reference] }) => isSolution(reference),
  produce(marker, { root }) {
    expectArgs(lines, marker, 1);
    const { file, span } = readSource(root, marker.args[0]!);
    return { text: String(countCodeLines(file, span)) };
  },
};

/** `snippet`: a part of a source file, as it is. */
export const snippet: Producer = {
  name: "snippet",
  usage: "snippet: PATH[#Class.method]",
  isBlock: true,
  needsSolutions: ({ args: [reference] }) => isSolution(reference),
  produce(marker, { root }) {
    expectArgs(snippet, marker, 1);
    const { file, span } = readSource(root, marker.args[0]!);
    const code = dedent(file.text, span).trimEnd();
    const language = /\.(\w+)$/.exec(file.fileName)?.[1] ?? "";
    return { text: `\`\`\`${language}\n${code}\n\`\`\`` };
  },
};

/**
 * Reads the file, or the part of a file, that a marker names:
 * `solutions/01-two-phase-commit/src/coordinator.ts#Coordinator.decide`.
 * @throws Error when there is no such file or no such name in it
 */
function readSource(root: string, reference: string): { file: ts.SourceFile; span: Span } {
  const [path = "", name] = reference.split("#");
  if (!existsSync(join(root, path))) throw new Error(`there is no file ${path}`);
  const file = parse(path, readFileSync(join(root, path), "utf8"));
  return { file, span: name === undefined ? { from: 0, to: file.text.length } : locate(file, name) };
}

function isSolution(reference: string | undefined): boolean {
  return reference?.startsWith("solutions/") ?? false;
}
