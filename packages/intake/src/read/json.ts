/** JSON as people write it: with comments, trailing commas and other quotes. Each part knows its line. */

import { existsSync, readFileSync } from "node:fs";
import { getNodeValue, type Node, type ParseError, parseTree, printParseErrorCode } from "jsonc-parser";
import { z } from "zod";
import { readText, type Tell, tellOnTerminal } from "./text.ts";
import { lettersOf } from "./words.ts";

/**
 * Reads a JSON file.
 * @throws Error when the file is missing, is no JSON, or does not fit the schema; the message names the file, the line and the place
 */
export function readData<Schema extends z.ZodType>(file: string, schema: Schema): z.output<Schema> {
  // Programs have written most files, and a class can have thousands of them, so the fast parser comes first.
  const checked = schema.safeParse(existsSync(file) ? plainJson(readFileSync(file, "utf8")) : undefined);
  return checked.success ? checked.data : readWritten(file, schema);
}

/**
 * Reads a JSON file that a person has written: in any encoding, with comments and trailing commas.
 *
 * @param tell receives a sentence for each doubt about a file that can be read
 * @throws Error as `readData` does
 */
export function readWritten<Schema extends z.ZodType>(
  file: string,
  schema: Schema,
  tell: Tell = tellOnTerminal,
): z.output<Schema> {
  const written = writtenJson(file, readText(file, tell));
  const checked = schema.safeParse(getNodeValue(written.root));
  if (checked.success) return checked.data;
  const problems = checked.error.issues.map((issue) => {
    const path = [...issue.path, ...(issue.code === "unrecognized_keys" ? issue.keys.slice(0, 1) : [])];
    const place = issue.path.length === 0 ? "" : `${z.core.toDotPath(issue.path)}: `;
    return `  line ${lineOf(path, written)}: ${place}${issue.message}`;
  });
  throw new Error(`${file}:\n${problems.join("\n")}`);
}

/** Parses plain JSON; `undefined` for other text, and for text that has lost letters. */
function plainJson(text: string): unknown {
  try {
    return text.includes("\ufffd") ? undefined : JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Parses a text of JSON, and finds its first mistake. */
function parsed(text: string) {
  const errors: ParseError[] = [];
  const root = parseTree(text, errors, { allowTrailingComma: true });
  return { text, root, error: errors[0] };
}

/** @throws Error with the line of the first mistake, or of a repeated name */
export function writtenJson(file: string, typed: string): { readonly text: string; readonly root: Node } {
  const first = parsed(typed);
  const { text, root, error } = first.error ? parsed(withJsonQuotes(typed)) : first;
  // Only the text as typed tells where a quote is missing.
  const isOpen = first.error && printParseErrorCode(first.error.error) === "UnexpectedEndOfString";
  const mistake = error && (formatOf(typed) ?? (isOpen ? sentenceOn(typed, first.error!) : sentenceOn(text, error)));
  const problem = mistake ?? (root ? repeatIn(root, text) : "it is empty");
  if (!root || problem !== undefined) throw new Error(`${file} is not valid JSON: ${problem}`);
  return { text, root };
}

/** Finds a name that an object has twice. */
function repeatIn({ type, children = [] }: Node, text: string): string | undefined {
  const lines = new Map<string, number>();
  for (const child of children) {
    const [line, key] = [lineAt(text, child.offset), String(child.children?.[0]?.value)];
    if (type === "object" && lines.has(key))
      return `line ${line}: ${JSON.stringify(key)} stands on line ${lines.get(key)} already`;
    lines.set(key, line);
    const inner = repeatIn(child, text);
    if (inner !== undefined) return inner;
  }
  return undefined;
}

/** Finds the line of a value, counted from 1. For a missing value, it is the line of its parent. */
function lineOf(path: readonly PropertyKey[], { text, root }: ReturnType<typeof writtenJson>): number {
  let node = root;
  for (const step of path) node = childOf(node, step) ?? node;
  return lineAt(text, node.parent?.type === "property" ? node.parent.offset : node.offset);
}

/** Finds a value by its name, which can have other capitals, or by its number. In a list, the first text or number can be the name. */
function childOf({ type, children = [] }: Node, step: PropertyKey): Node | undefined {
  if (type === "array")
    return typeof step === "number" ? children[step] : children.find((item) => firstIn(item) === step);
  const nameOf = ({ children: [name] = [] }: Node) => String(name?.value);
  const same = children.find((child) => nameOf(child) === step);
  return (same ?? children.find((child) => lettersOf(nameOf(child)) === lettersOf(String(step))))?.children?.[1];
}

/** The first text or number in an item of a list. */
function firstIn({ value, children: [first] = [] }: Node): string {
  return String(value ?? first?.children?.[1]?.value);
}

/** Other formats that people save under the name of JSON, by the beginning of their first line that is no comment. */
const otherFormats: readonly (readonly [start: RegExp, format: string])[] = [
  [/^(?:\s*(?:#.*)?\n)*\s*(?:\[[\w.-]+\]|[\w-]+ *=)/, "TOML"],
  [/^(?:\s*(?:#.*)?\n)*\s*(?:---|[\w-]+:(?: [^\n]*[^\n,{])?\r?\n)/, "YAML"],
];

/** Descriptions of mistakes, by the parser's codes. */
const mistakes: Readonly<Record<string, string>> = {
  CommaExpected: "a comma is missing before this",
  ColonExpected: "a colon is missing before this",
  InvalidSymbol: "this cannot be read; names and texts need double quotes, and comments begin with //",
  PropertyNameExpected: "a name in double quotes is missing here, or a number has a comma in place of its point",
  ValueExpected: "a value is missing here",
  CloseBraceExpected: "a } is missing here",
  CloseBracketExpected: "a ] is missing here",
  EndOfFileExpected: "the first { ends before this; a } before it is one too many",
  UnexpectedEndOfString: "a double quote is missing at the end of this",
  InvalidEscapeCharacter: "a backslash in this has to stand twice",
  UnexpectedEndOfComment: "a comment is not closed",
};

/** Describes a text that is no JSON at all. */
function formatOf(text: string): string | undefined {
  if (text.trim() === "") return "it is empty";
  const format = otherFormats.find(([start]) => start.test(text))?.[1];
  return format && `it is ${format}; JSON has braces, quotes and commas, as in { "name": "DS", "tasks": {} }`;
}

/** The line of a place in a text, counted from 1. */
function lineAt(text: string, offset: number): number {
  return text.slice(0, offset).split(/\r\n?|\n/).length;
}

function sentenceOn(text: string, { offset, error }: ParseError): string {
  if (text[offset] === ":") return `line ${lineAt(text, 0)}: a { is missing before the first name`;
  const [line = ""] = text.slice(offset).split(/[\r\n]/);
  const rest = line.trim().slice(0, 40);
  const mistake = mistakes[printParseErrorCode(error)] ?? "this cannot be read";
  return `line ${lineAt(text, offset)}: ${mistake}${rest ? `: ${rest}` : ""}`;
}

/** Parts of a text, the first that fits. Texts in double quotes and comments stay as they are. */
const parts = [
  /"(?:[^"\\\n]|\\.)*"|\/\/[^\n]*|\/\*.*?\*\//su,
  /#(?<comment>[^\n]*)/u,
  /'(?<single>(?:[^'\\\n]|\\.)*)'/u,
  /[“”„″＂](?<curly>[^“”„″＂"\n]*)[“”″＂"]|[‘‚](?<curlySingle>[^‘’\n]*)[’‘]|«(?<pointed>[^«»\n]*)»|»(?<inward>[^«»\n]*)«/u,
  /(?<=[:：][^\S\n]*)(?<value>[\p{L}\p{N}][^,，{}｛｝[\]［］"#\n]*?)(?=\s*(?:[,，}｝\]］\n#]|\/[/*]|$))/u,
  /(?<bare>[\p{L}\p{N}_$][\p{L}\p{N}_$.-]*)(?=\s*[:：])/u,
  // Punctuation of keyboards for Chinese and Japanese.
  /(?<wide>[：，｛｝［］])/u,
  /(?<end>;)(?=\s*$)/u,
  /(?<space>[\u00a0\u2000-\u200b\u202f\u3000\ufeff])/u,
];
const part = new RegExp(parts.map(({ source }) => source).join("|"), "gsu");

/** Values that have no quotes in JSON. Python writes some of them with capitals. */
const plainValue = /^(?:-?(?:0|[1-9]\d*)(?:\.\d+)?|true|false|null)$/i;

/** Writes texts, names and comments as JSON has them. */
function withJsonQuotes(text: string): string {
  return text.replace(part, (whole, ...rest) => {
    const groups = rest.at(-1) as Readonly<Record<string, string | undefined>>;
    const { comment, single, curly, curlySingle, pointed, inward, value, bare, wide, end, space } = groups;
    if (comment !== undefined) return `//${comment}`;
    if (value !== undefined && plainValue.test(value)) return value.toLowerCase();
    if (wide !== undefined) return wide.normalize("NFKC");
    if (end !== undefined || space !== undefined) return " ";
    const quoted = single?.replaceAll("\\'", "'") ?? curly ?? curlySingle ?? pointed ?? inward ?? value ?? bare;
    return quoted === undefined ? whole : `"${quoted.replace(/(?<!\\)"/g, '\\"')}"`;
  });
}
