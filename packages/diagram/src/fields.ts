/**
 * A recursive descent parser for a node's serialized fields, such as `Shard { rows: Map {"x" → 1}, seen: Set {2} }`. The harness's
 * `fields.ts` writes that text.
 */
import type { Plain } from "@workbook/harness";
import { isObject, labelOf, type PlainObject } from "./labels.ts";

/** A node's fields as plain data. */
export interface ParsedFields {
  /** Empty for an object literal. */
  readonly className: string;
  /** A Map becomes an object, a Set a list, and `undefined` becomes null. Aliases share their value, and stateless functions are left out. */
  readonly value: Plain;
}

/** Parses a node's fields. Text that doesn't parse, which only a damaged trace has, yields no fields. */
export function parseFields(text: string): ParsedFields {
  try {
    return { className: readClassName(text), value: new Parser(text).readValue() ?? {} };
  } catch {
    return { className: readClassName(text), value: {} };
  }
}

/** The class of a node, from its serialized fields. */
export function readClassName(text: string): string {
  return /^([^\s{<]+) \{/.exec(text)?.[1] ?? "";
}

const quoted = /"(?:[^"\\]|\\.)*"/y;
const key = /[^\s:]+/y;
const number = /-?(?:\d[\d.e+-]*|Infinity)n?|NaN(?![^\s,\]}])/y;
const keyword = /(?:true|false|null|undefined|empty)(?![^\s,\]}])/y;
/** The values that the serializer can't look into. Only the objects among them can have an alias. */
const opaqueValue = /<(?:function|bound function|symbol|accessor)>/y;
const opaqueObject = /<\w+>|Date \S*\w/y;
/** Stands for an alias of an object that contains it. */
const cycle = "<cycle>";

/** Each method returns `undefined` for a function without state. */
class Parser {
  private readonly text: string;
  private position = 0;
  /** The objects in order of first appearance, which is how aliases such as `*2` number them. */
  private readonly objects: (Plain | undefined)[] = [];

  constructor(text: string) {
    this.text = text;
  }

  readValue(): Plain | undefined {
    const string = this.match(quoted);
    if (string) return JSON.parse(string);
    const digits = this.match(number);
    if (digits) return Number.isFinite(Number(digits)) ? Number(digits) : digits;
    const word = this.match(keyword);
    if (word) return word === "true" || (word === "false" ? false : null);
    if (this.match(opaqueValue)) return undefined;
    const alias = this.match(/\*\d+/y);
    if (alias) return this.objects[Number(alias.slice(1))];
    const index = this.objects.push(cycle) - 1;
    this.objects[index] = this.readObject();
    return this.objects[index];
  }

  private readObject(): Plain | undefined {
    if (this.match(/<function [^>]*>/y)) {
      const state = { ...this.readCaptures(), ...this.readOwnFields() };
      return Object.keys(state).length > 0 ? state : undefined;
    }
    const contents = this.match(opaqueObject) ?? this.readContents();
    if (!this.match(/ with <methods [^>]*>/y)) return contents;
    const captures = this.readCaptures();
    return isObject(contents) ? ({ ...captures, ...contents } as Plain) : contents;
  }

  private readContents(): Plain {
    if (this.match(/\[|Set \{/y)) {
      const items = this.readList(() => this.readItem());
      this.readOwnFields();
      return items;
    }
    if (this.match(/Map \{/y)) {
      const entries = this.readList(() => this.readEntry());
      return { ...Object.fromEntries(entries), ...this.readOwnFields() };
    }
    this.expect(/[^{,]*(?=\{)/y);
    return this.match(/\{\}/y) ? {} : this.readOwnFields();
  }

  private readItem(): Plain {
    const item = this.readValue();
    return item === undefined ? "<function>" : item;
  }

  private readEntry(): [string, Plain] {
    const name = this.readItem();
    this.expect(/ → /y);
    return [typeof name === "string" ? name : labelOf(name), this.readItem()];
  }

  /** The variables that a closure has captured. A reference back to its owner says nothing. */
  private readCaptures(): Record<string, Plain> {
    const variables = this.match(/ (?=\{ )/y) ? this.readOwnFields() : {};
    return Object.fromEntries(Object.entries(variables).filter(([, value]) => value !== cycle));
  }

  private readOwnFields(): Record<string, Plain> {
    if (!this.match(/\{ /y)) return {};
    const fields = this.readList(() => {
      const string = this.match(quoted);
      const name: string = string ? JSON.parse(string) : this.expect(key);
      this.expect(/: /y);
      return [name, this.readValue()] as const;
    });
    const stateful: PlainObject = Object.fromEntries(fields.filter(([, value]) => value !== undefined));
    return stateful as Record<string, Plain>;
  }

  /** Reads items up to and including the closing bracket. */
  private readList<T>(readItem: () => T): T[] {
    const items: T[] = [];
    while (!this.match(/ ?[\]}]/y)) {
      if (items.length > 0) this.expect(/, /y);
      items.push(readItem());
    }
    return items;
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
