/** Text files that people have saved with any program, in any encoding. */

import { isUtf8 } from "node:buffer";
import { existsSync, readFileSync } from "node:fs";
import { basename, dirname } from "node:path";
import { printable } from "@workbook/diagram";
import iconv from "iconv-lite";
import { memoized } from "../lists.ts";
import { namesAt } from "../write-whole.ts";
import { codePages, type Reading, readCodePage } from "./code-pages.ts";

/** Receives one sentence. */
export type Tell = (sentence: string) => void;

/** Writes to the error output, so that programs can still read the standard output. */
export const tellOnTerminal: Tell = (sentence) => void process.stderr.write(`${printable(sentence)}\n`);

/** Writes each sentence once, because one command reads the same files many times. */
export const tellOnce: Tell = memoized(tellOnTerminal);

/** Encodings by their byte order marks. */
const marks = { "utf-8": "efbbbf", "utf-16le": "fffe", "utf-16be": "feff" };

/** Files that are not plain text, by their beginnings in small letters. */
const otherKinds: readonly (readonly [start: string, kind: string])[] = [
  ["pk\u0003\u0004", "a workbook or an archive"],
  ["\u00d0\u00cf\u0011\u00e0", "an old Excel workbook"],
  ["\u001f\u008b", "a compressed file"],
  ["%pdf", "a PDF"],
  ["{\\rtf", "a text with formats (RTF)"],
  ["<?xml", "XML"],
  // Platforms answer with a page to log in when a session has ended, and some write tables as pages.
  ...["<!doctype", "<html", "<table"].map((start) => [start, "a web page"] as const),
];
/** Bytes at the beginning of a file that tell its kind. */
const telling = 100;

/** Names of spreadsheets' own files. */
const workbook = /\.(xlsx?|xlsm|ods|numbers)$/i;

/** Marks of Markdown around copied text. The first mark leaves its line, so that the line numbers stay right. */
const fence = /^```[^\n]*(\n.*)\n```\s*$/s;

/**
 * Reads a file's text.
 *
 * @param tell receives a sentence if the encoding is a guess
 * @throws Error when the file is missing, is no text, or leaves its encoding in doubt
 */
export function readText(file: string, tell: Tell): string {
  const { encoding, text } = readMarkedText(file);
  const unmarked = text.replace(/^\ufeff/, "").replace(fence, "$1");
  const repaired = onceEncoded(unmarked);
  if (repaired !== undefined) tell(`${file} was converted to UTF-8 twice; it is read as ${sample(repaired)}.`);
  else if (encoding in codePages)
    tell(
      `${file} does not say how it stores letters. In ${encoding}, it says ${sample(text)}. If that is wrong, ${savingOf(file)}.`,
    );
  return repaired ?? unmarked;
}

/**
 * Reads a file's text including its byte order mark, and names the encoding.
 * @throws Error as `readText` does
 */
export function readMarkedText(file: string): Reading {
  if (!existsSync(file)) throw new Error(`there is no ${file}${misnamed(file)}`);
  const bytes = readFileSync(file);
  const beginning = bytes.toString("latin1", 0, telling).replace("\u00ef\u00bb\u00bf", "").trimStart().toLowerCase();
  const kind = otherKinds.find(([start]) => beginning.startsWith(start.toLowerCase()))?.[1];
  if (kind !== undefined) throw new Error(`${file} is ${kind}, and not text; open it, and ${savingOf(file)}`);
  return readingOf(file, bytes);
}

/** Converts text back to its original bytes. */
export function encoded({ encoding, text }: Reading): Buffer {
  return iconv.encode(text, codePages[encoding]?.[0] ?? encoding);
}

function readingOf(file: string, bytes: Buffer): Reading {
  const marked = Object.entries(marks).find(([, mark]) => bytes.toString("hex", 0, 3).startsWith(mark))?.[0];
  const encoding = marked ?? unmarkedUtf16(bytes) ?? "utf-8";
  const whole = { encoding, text: iconv.decode(bytes, encoding, { stripBOM: false }) };
  if (encoding !== "utf-8" || isUtf8(bytes)) return whole;
  const line = whole.text.slice(0, whole.text.indexOf("\ufffd")).split(/\r\n?|\n/).length;
  const right = whole.text.match(/[^\p{ASCII}\ufffd]/gu)?.length ?? 0;
  const wrong = whole.text.match(/\ufffd/g)?.length ?? 0;
  const mostlyUtf8 = marked !== undefined || right >= wrong;
  const reading = mostlyUtf8 ? undefined : readCodePage(bytes);
  if (reading) return reading;
  const why = mostlyUtf8
    ? "has a letter that is no UTF-8, as the others are; correct it"
    : "has letters in an unknown encoding; open the file in the program that it is from";
  throw new Error(`${file}: line ${line} ${why}, and ${savingOf(file)}`);
}

function savingOf(file: string): string {
  return /\.csv$/i.test(file) ? "save it as UTF-8 (in Excel: CSV UTF-8)" : "save it as UTF-8";
}

/** Recognizes UTF-16 without a mark: every second byte of plain letters is zero. A single zero is a slip. */
function unmarkedUtf16(bytes: Buffer): string | undefined {
  const start = bytes.subarray(0, 1000);
  const zerosAt = (parity: number) => start.filter((byte, place) => byte === 0 && place % 2 === parity).length;
  const [even, odd] = [zerosAt(0), zerosAt(1)];
  if (Math.abs(odd - even) * 8 < start.length) return undefined;
  return odd > even ? "utf-16le" : "utf-16be";
}

/** Quotes the first words that another encoding would spell otherwise. */
function sample(text: string): string {
  return /[^\s,;|"]*\P{ASCII}[^,;|"\t\r\n]*/u.exec(text)?.[0].trim() ?? "";
}

/**
 * Looks for the file under a similar name: Windows hides endings, as in `class.json.txt`, Linux distinguishes letter case, and browsers number
 * downloads, as in `roster (1).csv`.
 */
function misnamed(file: string): string {
  const wanted = basename(file).toLowerCase();
  const [, stem = "", ending = ""] = /^(.*)(\.\w+)$/.exec(wanted) ?? [];
  const names = namesAt(dirname(file));
  const isLike = [
    (name: string) => name === wanted || name.startsWith(`${wanted}.`),
    (name: string) => ending === ".csv" && name.startsWith(`${stem}.`) && workbook.test(name),
    (name: string) => name.includes(stem) && name.endsWith(ending),
    (name: string) => ending === ".csv" && (/\.(csv|tsv|txt)$/.test(name) || workbook.test(name)),
  ];
  const found = isLike.flatMap((fits) => names.find((name) => fits(name.toLowerCase())) ?? [])[0];
  if (found === undefined) return "";
  return workbook.test(found)
    ? `; open ${found}, and save it as ${basename(file)}`
    : `, but ${found}; rename it to ${basename(file)}`;
}

/**
 * Repairs UTF-8 that a program took for Windows-1252, and saved as UTF-8 once more, so that Müller became MÃ¼ller.
 * @returns the original text; `undefined` for text without this damage
 */
function onceEncoded(text: string): string | undefined {
  if (!/[\u00c2-\u00f4]/.test(text)) return undefined;
  const bytes = Buffer.from([...text].map(byteOf));
  return isUtf8(bytes) ? bytes.toString("utf8") : undefined;
}

/** The byte of a letter in Windows-1252. For a letter that it lacks, a byte that UTF-8 never has. */
function byteOf(letter: string): number {
  if (letter <= "\u00ff") return letter.charCodeAt(0);
  const [byte = 0xff] = iconv.encode(letter, "windows-1252");
  return byte === 0x3f ? 0xff : byte;
}
