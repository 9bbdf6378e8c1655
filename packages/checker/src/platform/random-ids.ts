/**
 * Random ids in a search. An id is a real string, so that code can store it, hash it and use it as a key. The search
 * tries one value in place of all possible ones, which is sound only if the code just compares ids for equality. So it
 * stops at any operation that may depend on an id's characters, such as sorting.
 */
import type { IdHooks } from "../standalone/value-hooks.ts";

/** Fewer characters or bytes than these are likely to collide. */
const minCharacters = 5;
const minBytes = 3;

const slicingMethods = new Set(["slice", "substr", "substring"]);

const isMixedCase = (word: string) => /[a-z]/.test(word) && /[A-Z]/.test(word);

/** Returns a hook that runs a check, which may stop the search, and then passes its value on. */
export function createCheckingHook(check: (value: unknown) => void): (value: unknown) => unknown {
  return (value) => {
    check(value);
    return value;
  };
}

/** The ids of one search. */
export class RandomIds {
  hasDrawn = false;
  private hasBase64 = false;
  /** True while a package is encoding random bytes, as nanoid does. */
  private isEncoding = false;
  private readonly buffers = new WeakSet<object>();
  private readonly source: string;
  private readonly giveUp: (what: string) => never;

  /** @param source the program and its parameters. A word that occurs in them isn't a random id. */
  constructor(source: string, giveUp: (what: string) => never) {
    this.source = source;
    this.giveUp = giveUp;
  }

  noteBytes(bytes: Uint8Array): void {
    if (bytes.length < minBytes) this.rejectShort();
    this.buffers.add(bytes.buffer);
  }

  /** Stops the search if the value may be an id, or contain one. */
  reject(value: unknown): void {
    const mayBeId = ArrayBuffer.isView(value) ? this.hasDrawn : this.findIds(value).length > 0;
    if (mayBeId) this.rejectUse();
  }

  createHooks(): IdHooks {
    return {
      inspected: createCheckingHook((value) => this.reject(value)),
      sorted: createCheckingHook((items) => {
        if (!Array.isArray(items)) return;
        for (const item of items.flat()) this.reject(item);
      }),
      text: (value) => (this.findIds(value).length > 0 ? this.watchMethods(value as string) : value),
      base64: createCheckingHook(() => {
        this.hasBase64 = true;
      }),
      url: createCheckingHook((value) => {
        // In a query string, `+` means a space.
        if (this.mayMatch(this.findIds(value), "+")) this.rejectUse();
      }),
      indexed: createCheckingHook((value) => {
        if (ArrayBuffer.isView(value) && this.buffers.has(value.buffer)) this.isEncoding = true;
      }),
      returned: createCheckingHook((value) => {
        if (this.isEncoding) this.checkEncoded(value);
      }),
    };
  }

  private findIds(value: unknown): string[] {
    if (!this.hasDrawn || typeof value !== "string") return [];
    return value.match(/[\dA-Za-z]{5,}/g)?.filter((word) => !this.source.includes(word)) ?? [];
  }

  private checkEncoded(value: unknown): void {
    if (value === undefined || typeof value === "object") return;

    this.isEncoding = false;
    if (typeof value !== "string") this.rejectUse();
    if (value.length < minCharacters) this.rejectShort();
  }

  /** Wraps a string's methods, so that they stop the search if a different random id could give a different result. */
  private watchMethods(text: string): object {
    const ids = this.findIds(text);
    const isSensitive = (method: string, pattern: unknown, result: string) => {
      if (method.endsWith("Case")) return ids.some(isMixedCase);
      if (!slicingMethods.has(method)) return this.mayMatch(ids, pattern);
      return result !== "" && result.length < minCharacters && ids.some((id) => id.includes(result));
    };

    const get =
      (_: object, method: string) =>
      (...args: unknown[]) => {
        const result = Reflect.apply(Object(text)[method], text, args) as string;
        return isSensitive(method, args[0], result) ? this.rejectUse() : result;
      };
    return new Proxy({}, { get });
  }

  /**
   * Returns whether a pattern could match inside ids like these. Only the alphabets of nanoid and base64 have
   * punctuation at random places.
   */
  private mayMatch(ids: readonly string[], pattern: unknown): boolean {
    const isLiteral = !(pattern instanceof RegExp) || /^\^?[\w :-]+\$?$/.test(pattern.source);
    if (!isLiteral) return true;

    const text = pattern instanceof RegExp ? pattern.source.replace(/[$^]/g, "") : String(pattern);
    const alphabetPunctuation = this.hasBase64 ? "-_+/" : "-_";
    const punctuation = ids.some(isMixedCase) ? alphabetPunctuation : "";
    const mayOccur = (character: string) => /[\dA-Za-z]/.test(character) || punctuation.includes(character);
    return text.length <= 3 && [...text].every(mayOccur);
  }

  private rejectUse(): never {
    return this.giveUp("this depends on the order or the characters of what may be a random id");
  }

  private rejectShort(): never {
    return this.giveUp("this makes a random value that is too short to be unique");
  }
}
