/**
 * Heuristic charset detection for legacy code pages: decodes with each one, and scores how plausible the non-ASCII
 * words are.
 */

import iconv from "iconv-lite";
import { roleOf } from "./column-headers.ts";

const garbage = /[\p{C}\ufffd]|^\P{L}{3,}$/u;
/** Symbols that occur in names: Niamh O’Brien, Mª José. */
const nameSymbols = "’‘´ªº°\u00a0";
const symbol = `[^\\p{L}\\p{M}${nameSymbols}\\p{ASCII}]`;
const straySymbol = new RegExp(`\\p{L}${symbol}|${symbol}\\p{L}`, "u");
const innerCapital = /\p{Ll}(?![A-Z])\p{Lu}|\p{Lu}(?![A-Z])\p{Lu}\p{Ll}|(?![a-z])\p{Ll}\p{Lu}\p{Ll}/u;
const nonAsciiRun = /(?:(?![A-Za-z])\p{L}){3}|^(?:(?![A-Za-z])\p{L}){2,}$/u;
/** A Turkish ş misdecoded as the Icelandic þ, in positions where Icelandic doesn't use it. */
const misplacedThorn = /[aeiou]þ|þ$/iu;
/** Central European letters misdecoded as Windows-1252: Kuèera is Kučera, Nìmec is Němec, and Kamiñski is Kamiński. */
const misplacedAccent = /è[aeiouyáéíóúý]|ì\p{L}|ñ[b-df-hj-np-tv-xz]/iu;
/** Letters that aren't words on their own. Misdecoded dashes and other symbols turn into these. */
const loneLetter = /^(?![àèéòóùú])(?!\p{ASCII})\p{L}$/iu;
/** Letters that can occur in one word, by language. A word that mixes languages was decoded wrongly. */
const alphabets = [
  "äöüß",
  "åäöéüõšž",
  "æøåäöéèòóôü",
  "áðéíóúýþæö",
  "áéëïíóöüèê",
  "áéíóúàèìòù",
  "çöüâîû",
  "áäéíóôöúüýšž",
  "àâæçéèêëîïôœùûüÿ",
  "áàâãçéèêíïñóòôõúü",
  "àèéìíîòóùú",
  "áčďéěíňóřšťúůýž",
  "áäčďéíľňóôšťúýž",
  "ąćęłńóśźż",
  "áéíóöőúüű",
  "čćđšž",
  "ăâîşţ",
  "çğışöüâîû",
  "āčēģīķļņšūž",
  "ąčęėįšųūž",
];

const badPatterns = [garbage, straySymbol, innerCapital, nonAsciiRun, misplacedThorn, misplacedAccent, loneLetter];
const capitalizedWord = /^\p{Lu}(\p{Ll}*|\p{Lu}*)[.:]?$/u;

function isLatin(word: string): boolean {
  if (badPatterns.some((pattern) => pattern.test(word))) return false;
  return alphabets.some((alphabet) => fitsAlphabet(alphabet, word));
}

function fitsAlphabet(alphabet: string, word: string): boolean {
  return (word.toLowerCase().match(/(?![a-zªº])\p{L}/gu) ?? []).every((letter) => alphabet.includes(letter));
}

/** Western names don't contain Greek letters, ligatures or the dotless i. */
const isWestern = (word: string) => isLatin(word) && !/[Ωπµƒﬁﬂı]/u.test(word);

/** In Russian, Ukrainian and related languages, five consonants in a row are rare. */
const isCyrillic = (word: string) =>
  capitalizedWord.test(word) &&
  /^[а-яёіїєґў']+[.:]?$/iu.test(word) &&
  !/^[ьъы]|[бвгджзйклмнпрстфхцчшщ]{5}|^[^аеёиоуыэюяіїє]{3,}$/iu.test(word);

/** A Greek word ends with ς, and has σ elsewhere. */
const isGreek = (word: string) =>
  capitalizedWord.test(word) && /^[\u0386-\u03ce]+[.:]?$/u.test(word) && !/ς\p{L}|σ$/u.test(word);

/** Half-width katakana are a sign of a wrong decoding. */
const isJapanese = (word: string) =>
  /^[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{ASCII}ー々　・]+$/u.test(word) &&
  !/[\uff61-\uff9f]/.test(word);

/** Common Korean syllables. Chinese misdecoded as EUC-KR gives random, mostly rare ones out of about two thousand. */
const commonSyllables =
  "가각간감강개거건검게겨경계고공과관광교구국군권규그근금기길김나남내노는능니다단당대도동드디라래량러로료류르름리린마만망매면명모목무문물미민바박반발방배백버번범법변별보복본부분북불비사산상생서석선설성세소속손송수숙순술스습승시식신실심아안양어언업여역연영예오온완왕용우운원월위유윤은을음의이인일임입자작장재저적전점정제조족종주준중지직진질차창채처천철청체초최추축출충치친카컴코크타탐터템통트특파판편평포표품프하학한합해행향허현형호화환활황회효후희";

function isKorean(word: string): boolean {
  const chars = [...word.replace(/[ -~]/g, "")];
  const commonChars = chars.filter((char) => commonSyllables.includes(char));
  return /^[\p{Script=Hangul}\p{ASCII}]+$/u.test(word) && commonChars.length * 2 >= chars.length;
}

/**
 * Returns a test for Chinese words. Both encodings order common characters before rare ones.
 * @param commonBytes matches the bytes of a word that starts with a common character and has no rare ones
 */
const createChineseTest = (codec: string, commonBytes: RegExp) => (word: string) => {
  const chars = word.replace(/^[ -~]+|[ -~]+$/g, "");
  return /^\p{Script=Han}+$/u.test(chars) && commonBytes.test(iconv.encode(chars, codec).toString("latin1"));
};

/** Encodings by common name, each with its `iconv-lite` codec and a test for plausible words. */
export const codePages: Readonly<Record<string, readonly [codec: string, isPlausible: (word: string) => boolean]>> = {
  "Windows-1252": ["windows-1252", isWestern],
  "Mac Roman": ["macroman", isWestern],
  "MS-DOS": ["cp850", isWestern],
  "Windows-1250": ["windows-1250", isLatin],
  "Windows-1254": ["windows-1254", isLatin],
  "Windows-1257": ["windows-1257", isLatin],
  "Windows-1251": ["windows-1251", isCyrillic],
  "Windows-1253": ["windows-1253", isGreek],
  "Shift-JIS": ["shift_jis", isJapanese],
  "EUC-KR": ["euc-kr", isKorean],
  GBK: ["gbk", createChineseTest("gbk", /^[\xb0-\xd7][\xa1-\xff]([\xb0-\xf7][\xa1-\xff])*$/)],
  Big5: ["big5", createChineseTest("big5", /^([\xa4-\xc6].)+$/s)],
};

export interface DecodedText {
  readonly encoding: string;
  readonly text: string;
}

/**
 * Decodes bytes that aren't UTF-8.
 * @returns `undefined` when no encoding is plausible, or two are equally so
 */
export function detectCodePage(bytes: Buffer): DecodedText | undefined {
  const scores = Object.keys(codePages).map((encoding) => scoreEncoding(encoding, bytes));

  // A known column header is strong evidence, because it rarely appears by chance.
  const maxColumns = Math.max(...scores.map(({ columns }) => columns));
  const [first, ...others] = scores.filter(({ columns }) => columns === maxColumns && maxColumns > 0);
  if (first && others.every(({ text }) => text === first.text)) return first;

  const [windows, mac, dos, ...rest] = scores as [EncodingScore, EncodingScore, EncodingScore, ...EncodingScore[]];
  const western = windows.implausibleCount <= mac.implausibleCount ? windows : mac;
  const [best] = [western, ...rest]
    .filter(({ isReadable }) => isReadable)
    .sort((a, b) => a.implausibleCount - b.implausibleCount || b.sameLanguageCount - a.sameLanguageCount);

  // Few programs still write the MS-DOS code page, so it is the last resort.
  if (!best) return dos.isReadable ? dos : undefined;
  const isTie = best === western && windows.implausibleCount === mac.implausibleCount;
  return isTie ? undefined : best;
}

type EncodingScore = ReturnType<typeof scoreEncoding>;

function scoreEncoding(encoding: string, bytes: Buffer) {
  const [codec, isPlausible] = codePages[encoding]!;
  const text = iconv.decode(bytes, codec);
  const isNonAscii = (word: string) => /\P{ASCII}/u.test(word);
  const words = text.split(/[\s,;|"()<>-]+/).filter(isNonAscii);
  const cells = text.split("\n", 10).flatMap((line) => line.split(/[,;|\t"]+/));

  const plausibleWords = words.filter(isPlausible);
  const implausibleCount = words.length - plausibleWords.length;
  /** The largest number of words that fit a single alphabet. */
  const sameLanguageCount = Math.max(
    ...alphabets.map((alphabet) => plausibleWords.filter((word) => fitsAlphabet(alphabet, word)).length),
  );

  /** The number of recognized column headers. */
  const columns = cells.filter((cell) => isNonAscii(cell) && roleOf(cell.trim())).length;
  // A plausible decoding has at most one implausible word in ten.
  const isReadable = implausibleCount * 10 <= words.length;
  return { encoding, text, implausibleCount, isReadable, sameLanguageCount, columns };
}
