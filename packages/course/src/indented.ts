/** Word wrapping for the terminal. */
import { stripVTControlCharacters } from "node:util";
import { wrapAnsi } from "fast-wrap-ansi";

/** Any narrower, and lines would be single words. */
const minWidth = 20;
/** Punctuation shows that the sentence goes on after the command, unless it's in a quoted path. */
const finalCommand = /^(.*:) +((?:npm|git) (?:"[^"]*"|'[^']*'|\\'|(?![.,;] |\\')[^"'])+)$/;
/** A label in a column of its own, such as `hint:` and its padding. */
const labelColumn = /^\w+: {2,}/;

/**
 * Indents and word-wraps a text. Output to a file isn't wrapped, so that it can be searched, and neither is a line with
 * a replay token, so that it can be copied.
 */
export function indented(text: string, columns: number): string {
  const width = Math.max(minWidth, (process.stdout.columns || Infinity) - columns);
  const isShort = (text: string) => text.length <= width;
  return text
    .split("\n")
    .flatMap((line) => {
      const plainText = stripVTControlCharacters(line);
      const isUnbroken = isShort(plainText) || !plainText.split(" ").every(isShort);
      if (isUnbroken) return [line];
      return labelColumn.test(plainText) ? wrapBesideLabel(line, width) : wrapAroundCommand(line, width);
    })
    .map((row) => `${" ".repeat(columns)}${row}`.trimEnd())
    .join("\n");
}

/** The text keeps its column. A command stays in one piece beside its label, and its comment goes below. */
function wrapBesideLabel(line: string, width: number): string[] {
  const [label = ""] = /^\S+ +/.exec(line) ?? [];
  const hanging = " ".repeat(stripVTControlCharacters(label).length);
  const columns = Math.max(1, width - hanging.length);

  const text = line.slice(label.length);
  const [, command, comment] = /^((?:npm|git) .*?)(?: {2}# (.*))?$/.exec(text) ?? [];
  const commentRows = comment ? wrapAnsi(comment, columns - 2).split("\n") : [];
  const rows = command ? [command, ...commentRows.map((row) => `# ${row}`)] : wrapAroundCommand(text, columns);
  return rows.map((row, index) => (index === 0 ? label : hanging) + row);
}

/** A command at the end of a line stays in one piece, so that it can be copied. */
function wrapAroundCommand(line: string, width: number): string[] {
  const [, prose = line, command] = finalCommand.exec(line) ?? [];
  return [...wrapAnsi(prose, width).split("\n"), ...(command ? [command] : [])];
}
