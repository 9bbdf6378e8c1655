/** A recursive descent parser for the text of `print-state.ts`. No other file reads that format. */
import type { Closure, StateEntry, StateField, StateObject, StateTree } from "./state-tree.ts";

/** The inverse of `printState`. Text that doesn't parse, as in a damaged trace, becomes a single placeholder. */
export function parseState(text: string): StateTree {
  try {
    return new Parser(text).readAll();
  } catch {
    return { kind: "placeholder", text };
  }
}

/**
 * The class of a node, or "" for an object literal. It reads only the start of the text, so it's cheap enough for every
 * step.
 */
export function readClassName(text: string): string {
  return /^([^\s{<]+) \{/.exec(text)?.[1] ?? "";
}

/**
 * Whether a state may hold a function whose captures are unknown. It's cheap enough for every step, but a string can
 * fool it.
 */
export function mayHoldOpaqueFunction(text: string): boolean {
  return text.includes("<function>");
}

const stringPattern = /"(?:[^"\\]|\\.)*"/y;
/** A word that is a whole value, unlike the name of a class. */
const wordPattern = /[\w.*+-]+(?=[,\]}]| [}→]|$)/y;
const placeholderPattern = /<(?:function|bound function|symbol|accessor)>/y;
const opaqueObjectPattern = /<\w+>|Date (?:-?\d+|NaN)/y;

const keywords = new Map<string, StateTree>([
  ["true", { kind: "primitive", value: true }],
  ["false", { kind: "primitive", value: false }],
  ["null", { kind: "primitive", value: null }],
  ["undefined", { kind: "primitive", value: undefined }],
  ["NaN", { kind: "primitive", value: NaN }],
  ["empty", { kind: "hole" }],
]);

function parseWord(word: string): StateTree {
  const number = Number(word);
  if (!Number.isNaN(number)) return { kind: "primitive", value: number };
  if (/^-?\d+n$/.test(word)) return { kind: "primitive", value: BigInt(word.slice(0, -1)) };
  if (/^\*\d+$/.test(word)) return { kind: "alias", id: Number(word.slice(1)) };
  return keywords.get(word) ?? { kind: "placeholder", text: word };
}

class Parser {
  private readonly text: string;
  private position = 0;

  constructor(text: string) {
    this.text = text;
  }

  readAll(): StateTree {
    const tree = this.readValue();
    this.expect(/$/y);
    return tree;
  }

  private readValue(): StateTree {
    const string = this.match(stringPattern);
    if (string) return { kind: "primitive", value: JSON.parse(string) };

    const word = this.match(wordPattern);
    if (word) return parseWord(word);

    const placeholder = this.match(placeholderPattern);
    if (placeholder) return { kind: "placeholder", text: placeholder };

    if (this.skip("<function ")) return { kind: "function", closure: this.readClosure(), fields: this.readFields() };

    const object = this.readObject();
    return this.skip(" with <methods ") ? { ...object, closure: this.readClosure() } : object;
  }

  private readObject(): StateObject {
    const text = this.match(opaqueObjectPattern);
    if (text) return { kind: "opaque", text, fields: [] };

    const readItems = (end: string) => this.readList(end, () => this.readValue());
    if (this.skip("[")) return { kind: "array", items: readItems("]"), fields: this.readFields() };
    // With a space after the brace, it's a class of the learner's that has the same name.
    if (this.match(/Set \{(?! )/y)) return { kind: "set", items: readItems("}"), fields: this.readFields() };
    if (this.match(/Map \{(?! )/y))
      return { kind: "map", entries: this.readList("}", () => this.readEntry()), fields: this.readFields() };

    const className = this.expect(/[^{,]*(?=\{)/y).trimEnd();
    return { kind: "record", className, fields: this.skip("{}") ? [] : this.readFields() };
  }

  private readEntry(): StateEntry {
    const key = this.readValue();
    this.expect(/ → /y);
    return [key, this.readValue()];
  }

  private readClosure(): Closure {
    const place = this.expect(/[^>]*>/y).slice(0, -1);
    return { place, variables: this.match(/ (?=\{ )/y) ? this.readFields() : [] };
  }

  private readFields(): StateField[] {
    return this.skip("{ ") ? this.readList(" }", () => this.readField()) : [];
  }

  private readField(): StateField {
    const key = this.match(stringPattern) ?? this.expect(/[^\s:]+/y);
    // Rejects a damaged key here, so that `nameOfField` can't throw.
    if (key.startsWith('"')) JSON.parse(key);

    this.expect(/: /y);
    return { key, value: this.readValue() };
  }

  /** Reads items up to and including the closing bracket. */
  private readList<T>(end: string, readItem: () => T): T[] {
    const items: T[] = [];
    while (!this.skip(end)) {
      if (items.length > 0) this.expect(/, /y);
      items.push(readItem());
    }
    return items;
  }

  private skip(literal: string): boolean {
    const isNext = this.text.startsWith(literal, this.position);
    if (isNext) this.position += literal.length;
    return isNext;
  }

  private match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.position;
    const text = pattern.exec(this.text)?.[0];
    this.position += text?.length ?? 0;
    return text;
  }

  private expect(pattern: RegExp): string {
    const text = this.match(pattern);
    if (text === undefined) throw new SyntaxError(`expected ${pattern} at ${this.position}`);
    return text;
  }
}
