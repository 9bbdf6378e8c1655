/**
 * File names that aren't UTF-8. As with Python's `surrogateescape`, each such byte is held as a lone surrogate, so that
 * paths round-trip. The encoding is guessed only to display or match a name.
 */

import { isUtf8 } from "node:buffer";
import { readdirSync } from "node:fs";
import iconv from "iconv-lite";
import { unique } from "../lists.ts";

const surrogateBase = 0xdc00;
const isEscaped = (name: string) => /[\udc80-\udcff]/u.test(name);

export function readRawNames(folder: string): string[] {
  return readdirSync(diskPath(folder), "buffer").map(escapeBytes);
}

/** The inverse of `diskPath`. */
export function escapeBytes(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString("utf8");
  return [...bytes].map((byte) => String.fromCharCode(byte < 0x80 ? byte : surrogateBase + byte)).join("");
}

/** Converts a path with escaped bytes back to what the file system expects. */
export function diskPath(path: string): string | Buffer {
  return isEscaped(path) ? unescapeBytes(path) : path;
}

function unescapeBytes(name: string): Buffer {
  const bytes = [...name].map((letter) =>
    isEscaped(letter) ? Buffer.of(letter.charCodeAt(0) - surrogateBase) : Buffer.from(letter),
  );
  return Buffer.concat(bytes);
}

/** Text in these encodings can look like UTF-8 by chance. */
const multiByteEncodings = ["gbk", "shift_jis", "big5", "euc-kr", "euc-jp"];
const singleByteEncodings = [
  "windows-1252",
  "cp850",
  "macroman",
  "cp437",
  "cp852",
  "cp866",
  "windows-1250",
  "windows-1251",
];
/** Most likely first. The multi-byte encodings come last, because most byte sequences are valid in them. */
const encodings = [...singleByteEncodings, ...multiByteEncodings];
/** Encodings that programs wrongly assume before saving a name as UTF-8. */
const mojibakeEncodings = ["cp437", "cp850", "windows-1252", "macroman", "cp866"];

/** Symbols that no name has, including the half-width katakana that wrong decodings produce. */
const implausibleSymbol = /[^\p{ASCII}\p{L}\p{M}]|[\uff61-\uff9f\\]/gu;
const mixedScripts =
  /\p{Script=Latin}(?!\p{Script=Latin})\p{L}|(?!\p{Script=Latin})\p{L}\p{Script=Latin}|\p{Script=Cyrillic}\p{Script=Han}/gu;
const adjacentAccents = /(?![A-Za-z])\p{Script=Latin}(?=(?![A-Za-z])\p{Script=Latin})/gu;
const innerCapital = /\p{Ll}(?![A-Z])\p{Lu}|(?![a-z])\p{Ll}\p{Lu}/gu;
/** In GBK, both bytes of a common character are high. In rarer ones, the second byte can be ASCII. */
const commonChinese = /^(?:[\0-\x7f]|[\xa1-\xfe]{2})*$/;

/** Decodes a path for display, each segment in its most plausible encoding. */
export function decodePath(path: string): string {
  return decodeSegments(path, (bytes) => {
    const mayBeGbk = commonChinese.test(bytes.toString("latin1"));
    const candidates = encodings.filter((encoding) => encoding !== "gbk" || mayBeGbk);
    return decodeAll(bytes, candidates).reduce((best, one) => (penalty(one) < penalty(best) ? one : best));
  });
}

/** Lists every plausible decoding of a name, including repaired mojibake. The default one comes first. */
export function listDecodings(path: string): string[] {
  if (!/\P{ASCII}/u.test(path)) return [path];

  const decodeAs = (encoding: string) => decodeSegments(path, (bytes) => iconv.decode(bytes, encoding));
  if (isEscaped(path)) return unique([decodePath(path), ...encodings.map(decodeAs)]);

  const nfcPath = path.normalize("NFC");
  const repairs = mojibakeEncodings.flatMap((encoding) => {
    const bytes = iconv.encode(nfcPath, encoding);
    return iconv.decode(bytes, encoding) === nfcPath ? [bytes.toString("utf8"), ...decodeAll(bytes, encodings)] : [];
  });

  const multiByteDecodings = decodeAll(Buffer.from(nfcPath), multiByteEncodings);
  return [path, ...unique([...repairs, ...multiByteDecodings]).filter((one) => !one.includes("\ufffd"))];
}

const decodeAll = (bytes: Buffer, candidates: readonly string[]) =>
  candidates.map((encoding) => iconv.decode(bytes, encoding));

function decodeSegments(path: string, decode: (bytes: Buffer) => string): string {
  return path.replace(/[^/]+/g, (part) => (isEscaped(part) ? decode(unescapeBytes(part)) : part));
}

/** Scores how implausible a name is. Adjacent accents and inner capitals are merely rare, so they weigh less. */
function penalty(text: string): number {
  const count = (pattern: RegExp) => text.match(pattern)?.length ?? 0;
  return (count(implausibleSymbol) + count(mixedScripts)) * 4 + count(adjacentAccents) + count(innerCapital);
}
