/**
 * What the learner has typed in a page, to notice when another program replaces it. It's stored, because that may
 * happen while the page is closed.
 */
import { readStored, removeStored, writeStored } from "../../page/storage.ts";
import { type Files, isStringRecord } from "../drafts.ts";

export class TypedTexts {
  private readonly name: string;
  /** Each file as the page left it. */
  private readonly texts: Map<string, string>;
  /** The lines of each file that were typed here, as `listLines` has them, joined. */
  private readonly lines: Map<string, string>;

  /** @param name the name of the folder's draft */
  constructor(name: string) {
    this.name = name;
    this.texts = readMap(`${name}:written`);
    this.lines = readMap(`${name}:typed`);
  }

  /** Records one edit. */
  note(path: string, before: string, after: string): void {
    const linesBefore = listLines(before);
    const linesAfter = listLines(after);
    const typedBefore = this.listTypedLines(path);
    const isTyped = (line: string) => typedBefore.includes(line) || count(linesAfter, line) > count(linesBefore, line);

    this.texts.set(path, after);
    this.lines.set(path, linesAfter.filter(isTyped).join("\n"));
    this.store();
  }

  /** Returns the page's version of each file that has lost typed text, and forgets it. */
  takeReplaced(current: Files): Files {
    const replaced = new Map([...this.texts].filter(([path, text]) => !this.survives(path, text, current.get(path))));
    if (replaced.size > 0) this.forget([...replaced.keys()]);
    return replaced;
  }

  forget(paths: readonly string[] = [...this.texts.keys()]): void {
    for (const path of paths) {
      this.texts.delete(path);
      this.lines.delete(path);
    }
    this.store();
  }

  /** A save that builds on the page's text is harmless. If the page only deleted text, we can't tell that it does. */
  private survives(path: string, text: string, current: string | undefined): boolean {
    if (current === text) return true;

    const typedLines = this.listTypedLines(path);
    const pageLines = listLines(text);
    const currentLines = listLines(current ?? "");
    return typedLines.length > 0 && typedLines.every((line) => count(currentLines, line) >= count(pageLines, line));
  }

  private listTypedLines(path: string): string[] {
    return listLines(this.lines.get(path) ?? "");
  }

  private store(): void {
    writeMap(`${this.name}:written`, this.texts);
    writeMap(`${this.name}:typed`, this.lines);
  }
}

/** The lines that have words, without the white space that a formatter may change. */
function listLines(text: string): string[] {
  return text.split("\n").flatMap((line) => (/[\p{L}\p{N}]/u.test(line) ? line.replace(/\s/g, "") : []));
}

function count(lines: readonly string[], line: string): number {
  return lines.filter((other) => other === line).length;
}

function readMap(name: string): Map<string, string> {
  const stored = readStored(name);
  return new Map(isStringRecord(stored) ? Object.entries(stored) : []);
}

function writeMap(name: string, map: Files): void {
  if (map.size === 0) removeStored(name);
  else writeStored(name, Object.fromEntries(map));
}
