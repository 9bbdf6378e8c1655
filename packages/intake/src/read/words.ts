/** Words in names of people, files and columns. Letter case, accents and the signs between words do not matter. */
import { closestMatch } from "leven";

/** Letters without a removable accent, as most platforms write them. */
const plainLetters: Readonly<Record<string, string>> = {
  ß: "ss",
  æ: "ae",
  œ: "oe",
  ø: "o",
  đ: "d",
  ł: "l",
  ı: "i",
  þ: "th",
};

/** Lists the words of a text in small letters without accents. */
export function wordsOf(text: string): string[] {
  const plain = text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();
  return plain.replace(/[ßæœøđłıþ]/g, (letter) => plainLetters[letter] ?? letter).match(/[\p{L}\p{N}]+/gu) ?? [];
}

/** The words of a text with spaces between them. */
export const spaced = (text: string) => wordsOf(text).join(" ");

/** Letters and digits alone: Canvas writes _Team A_ as `teama`. */
export const lettersOf = (text: string) => wordsOf(text).join("");

/** Tells whether a spaced text has all of these words, one after another. */
export function stands(wanted: string, text: string): boolean {
  return wanted !== "" && ` ${text} `.includes(` ${wanted} `);
}

/** Finds the word that a mistyped one is nearest to; `undefined` if none is near. */
export function nearest(typed: string, words: readonly string[]): string | undefined {
  const letters = lettersOf(typed);
  const maxDistance = Math.max(1, Math.floor(letters.length / 3));
  const found = closestMatch(letters, words.map(lettersOf), { maxDistance });
  return words.find((word) => lettersOf(word) === found);
}
