/** Names on disks and in archives whose bytes are not UTF-8. A string holds each such byte as an escape, until a person reads it. */

import { isUtf8 } from "node:buffer";
import { readdirSync } from "node:fs";
import iconv from "iconv-lite";
import { unique } from "../lists.ts";

const escaped = 0xdc00;
const isEscaped = (name: string) => /[\udc80-\udcff]/u.test(name);

/** Lists the names in a folder. */
export function namesOnDisk(folder: string): string[] {
  return readdirSync(diskPath(folder), "buffer").map(nameOfBytes);
}

/** Converts the bytes of a name to a string, from which `diskPath` gets them back. */
export function nameOfBytes(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString("utf8");
  return [...bytes].map((byte) => String.fromCharCode(byte < 0x80 ? byte : escaped + byte)).join("");
}

/** Converts a path to the bytes of the file system. */
export function diskPath(path: string): string | Buffer {
  return isEscaped(path) ? bytesOf(path) : path;
}

function bytesOf(name: string): Buffer {
  const bytes = [...name].map((letter) =>
    isEscaped(letter) ? Buffer.of(letter.charCodeAt(0) - escaped) : Buffer.from(letter),
  );
  return Buffer.concat(bytes);
}

/** Encodings with several bytes a letter. Their letters can look like UTF-8 by chance. */
const eastern = ["gbk", "shift_jis", "big5", "euc-kr", "euc-jp"];
const western = ["windows-1252", "cp850", "macroman", "cp437", "cp852", "cp866", "windows-1250", "windows-1251"];
/** Encodings of Windows, MS-DOS and macOS, the likeliest first. The eastern ones come last, because most bytes fit them. */
const encodings = [...western, ...eastern];
/** Encodings that programs take for the right one, so that they save wrong letters as UTF-8. */
const mistaken = ["cp437", "cp850", "windows-1252", "macroman", "cp866"];

/** Signs that no name has, with the half-width letters that chance makes of other encodings. */
const strangeSign = /[^\p{ASCII}\p{L}\p{M}]|[\uff61-\uff9f\\]/gu;
/** Letters of two alphabets side by side. */
const mixed =
  /\p{Script=Latin}(?!\p{Script=Latin})\p{L}|(?!\p{Script=Latin})\p{L}\p{Script=Latin}|\p{Script=Cyrillic}\p{Script=Han}/gu;
const accentsTogether = /(?![A-Za-z])\p{Script=Latin}(?=(?![A-Za-z])\p{Script=Latin})/gu;
const capitalInside = /\p{Ll}(?![A-Z])\p{Lu}|(?![a-z])\p{Ll}\p{Lu}/gu;
/** Two bytes a letter, as in all common Chinese names. In rarer letters, the second byte can be a plain letter. */
const commonChinese = /^(?:[\0-\x7f]|[\xa1-\xfe]{2})*$/;

/** Spells a path for a person: each name in the encoding that makes the likeliest letters of it. */
export function readable(path: string): string {
  return inParts(path, (bytes) => {
    const likely = encodings.filter((encoding) => encoding !== "gbk" || commonChinese.test(bytes.toString("latin1")));
    return spelled(bytes, likely).reduce((best, one) => (oddness(one) < oddness(best) ? one : best));
  });
}

/** Spells a name in all encodings that it may have, including those that a program mistook it for. The name itself comes first. */
export function readingsOf(path: string): string[] {
  if (!/\P{ASCII}/u.test(path)) return [path];
  if (isEscaped(path))
    return unique([readable(path), ...encodings.map((one) => inParts(path, (bytes) => iconv.decode(bytes, one)))]);
  const composed = path.normalize("NFC");
  const repaired = mistaken.flatMap((encoding) => {
    const bytes = iconv.encode(composed, encoding);
    return iconv.decode(bytes, encoding) === composed ? [bytes.toString("utf8"), ...spelled(bytes, encodings)] : [];
  });
  const byChance = spelled(Buffer.from(composed), eastern);
  return [path, ...unique([...repaired, ...byChance]).filter((one) => !one.includes("\ufffd"))];
}

const spelled = (bytes: Buffer, all: readonly string[]) => all.map((encoding) => iconv.decode(bytes, encoding));

function inParts(path: string, spell: (bytes: Buffer) => string): string {
  return path.replace(/[^/]+/g, (part) => (isEscaped(part) ? spell(bytesOf(part)) : part));
}

/** Counts what no name has. Two accents side by side are rare, and the rest is wrong. */
function oddness(text: string): number {
  const count = (pattern: RegExp) => text.match(pattern)?.length ?? 0;
  return (count(strangeSign) + count(mixed)) * 4 + count(accentsTogether) + count(capitalInside);
}
