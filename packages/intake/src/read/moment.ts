/** Deadlines as people write them, in numbers or words, converted to ISO 8601. */

import { DateTime, IANAZone } from "luxon";
import { memoized, unique } from "../lists.ts";
import { meaningsOf } from "./class-clock.ts";

/** Words that belong to a date in many languages, and tell nothing: `the 1st of December`, `um 18:00`. */
const smallWords =
  /(?<!\p{L})(?:(?:the|of|on|at|by|den|um|le|à|el|del?|a las|il|alle|às|om|klo?|godz|v|в)\.?(?=[\s,]+\S)|г\.?(?=[\s,]|$))/giu;
const timeFirst =
  /^(?<time>\d\d?(?:[:h]\d\d){1,2}(?:\s*[ap]\.? ?m\b\.?)?|\d\d?\s*[ap]\.? ?m\b\.?)[\s,]+(?<date>.*\d{4}.*)$/i;
/** Signs between a date and a time. */
const between = /^(?:T(?=\d)|_|[\s,]+(?:-\s+)?)/i;
/** The last moment of a day. */
const endOfDay = "23:59:59.999";

const unreadable = (why: string) => new Error(`${why}; write "2026-12-01" or "2026-12-01T23:59"`);

/**
 * Reads a moment, with an offset from UTC if the text has one. A date alone means the last millisecond of that day.
 * @throws Error when the text is no date, or can mean two; the message shows the right form
 */
export function momentIn(text: string): string {
  const plain = text
    .normalize("NFKC")
    .replace(/[\u2010-\u2015\u2212]/g, "-")
    .replace(smallWords, " ")
    .replace(/\s+/g, " ")
    .trim()
    .replace(timeFirst, "$<date> $<time>");
  // A word can be a month and a day of the week, such as `Mar`, so the date comes first.
  const written = daysIn(plain) ?? daysAfterWeekday(plain);
  if (!written) throw unreadable(`${JSON.stringify(text)} is no date that can be read`);
  const [day, second] = written.days;
  if (second)
    throw new Error(`${JSON.stringify(text)} can be two days; write "${day}" or "${second}", with the year first`);
  const rest = written.rest.replace(between, "").trim();
  const read: ClockTime | undefined = rest === "" ? { time: endOfDay } : clockTimeIn(rest);
  if (!read) throw unreadable(`${JSON.stringify(text.includes(rest) ? rest : text)} is no time that can be read`);
  const moment = `${day}T${read.time}`;
  if (!DateTime.fromISO(moment).isValid) throw unreadable(`there is no ${text}`);
  return read.zone === undefined ? moment : placed(moment, read.zone, text);
}

/** Tells whether a moment has an offset from UTC. */
export function isPlaced(moment: string): boolean {
  return /T.*(Z|[+-]\d\d:\d\d)$/.test(moment);
}

/** Adds the offset from UTC that a time zone has at that moment, unless the moment has its own. */
export function momentAt(moment: string, zone: string): string {
  const written = DateTime.fromISO(moment, isPlaced(moment) ? { setZone: true } : { zone });
  // If a clock shows an hour twice, the second time counts, so that no student is late by a doubt.
  const at = isPlaced(moment) ? written : written.getPossibleOffsets().at(-1);
  return at?.toISO({ suppressMilliseconds: true }) ?? moment;
}

/** Adds the offset of a time zone that stands behind the time. Letters such as CST can mean several. */
function placed(moment: string, zone: string, text: string): string {
  if (zone.includes("/")) return momentAt(moment, zone);
  // ET and PT name a place's clock in any season, unlike EST and PST.
  if (/^[ECMP]T$/i.test(zone)) return momentAt(moment, meaningsOf(zone)[0]!.zone);
  const shownIn = (zone: string) => DateTime.fromISO(moment, { zone }).toFormat("ZZ");
  const clocks = meaningsOf(zone).map(({ offset, zone }) => [offset, shownIn(zone)]);
  const right = clocks.filter(([offset, shown]) => offset === shown);
  // People also write the letters of the winter in summer.
  const forms = unique((right.length > 0 ? right : clocks).flat()).map((offset) => `${moment}${offset}`);
  if (forms.length === 1) return forms[0]!;
  throw new Error(`${JSON.stringify(text)} can be several times, because of ${zone}; write "${forms.join('" or "')}"`);
}

/** A time in ISO 8601, and the place or the letters behind it. */
interface ClockTime {
  readonly time: string;
  readonly zone?: string;
}

const clock =
  /^(?<hour>\d{1,2})(?:\s*(?:[:.h]\s*(?<minute>\d\d)|(?<alone>h|uhr|(?=\s*[ap]\.? ?m\b)))(?<second>:\d\d(?:\.\d+)?)?)\s*(?<half>[ap]\.? ?m\b\.?)?\s*(?:uhr|h(?:(?:ou)?rs?)?\b|o.clock)?\s*(?<behind>.*)$/i;
const offset = /^\(?(?:(?:UTC|GMT)\s*)?(?:(?<sign>[+-])(?<hours>\d\d?)(?::?(?<minutes>[0-5]\d))?|Z|UTC|GMT)\)?$/i;
/** The offset of the clocks that are furthest ahead of UTC, in hours. */
const mostHours = 14;

/** Reads a time; `undefined` for other text. A time zone alone means the end of the day there. */
function clockTimeIn(text: string): ClockTime | undefined {
  const { hour = "", minute = "00", second = ":00", half, behind = "" } = clock.exec(text)?.groups ?? {};
  if (hour === "") return /^\(?\p{L}/u.test(text) ? withZone(endOfDay, text) : undefined;
  if (half !== undefined && (Number(hour) < 1 || Number(hour) > 12)) return undefined;
  const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (/p/i.test(half) ? 12 : 0);
  const time = `${String(hours).padStart(2, "0")}:${minute}${second}`;
  return behind === "" ? { time } : withZone(time, behind);
}

function withZone(time: string, text: string): ClockTime | undefined {
  const fixed = offset.exec(text)?.groups;
  const { sign, hours = "", minutes = "00" } = fixed ?? {};
  if (Number(hours) > mostHours) return undefined;
  if (fixed) return { time: sign === undefined ? `${time}Z` : `${time}${sign}${hours.padStart(2, "0")}:${minutes}` };
  const zone = text.replace(/^\((.*)\)$/, "$1").replace(/\s+/g, "_");
  const isKnown = meaningsOf(zone).length > 0 || (zone.includes("/") && IANAZone.isValidZone(zone));
  return isKnown ? { time, zone } : undefined;
}

/** Dates in numbers, and in words, as platforms show them: `1 December 2026, 11:59 PM`, `Dec 1, 2026 at 11:59pm`, `1-Dec-2026`. */
const forms = [
  /^(?<year>[1-9]\d{3})(?<sign>[-/.])\s?(?<month>\d\d?)\k<sign>\s?(?<day>\d\d?)(?!\d)\.?(?<rest>.*)$/u,
  /^(?<year>[1-9]\d{3})[年년]\s*(?<month>\d\d?)[月월]\s*(?<day>\d\d?)[日일](?<rest>.*)$/u,
  /^(?<one>\d\d?)(?<sign>[-/.])\s?(?<other>\d\d?)\k<sign>\s?(?<year>[1-9]\d{3})(?!\d)(?<rest>.*)$/u,
  /^(?<day>\d\d?)\.?(?:st|nd|rd|th|er|o)?[\s-]+(?<month>\p{L}+)\.?,?[\s-]+(?<year>[1-9]\d{3})(?!\d)(?<rest>.*)$/iu,
  /^(?<month>\p{L}+)\.?[\s-]+(?<day>\d\d?)(?:st|nd|rd|th)?,?[\s-]+(?<year>[1-9]\d{3})(?!\d)(?<rest>.*)$/iu,
];
const firstWord = /^(\p{L}[\p{L}-]*)[.,]*\s+/u;

/** Reads the day behind a day of the week, which can tell which number is the month. */
function daysAfterWeekday(text: string) {
  const weekdays = numbersNamed("weekday", firstWord.exec(text)?.[1] ?? "");
  const behind = weekdays.length === 0 ? undefined : daysIn(text.replace(firstWord, ""));
  if (!behind) return undefined;
  const days = behind.days.filter((day) => weekdays.includes(DateTime.fromISO(day).weekday));
  if (days.length > 0) return { ...behind, days };
  const right = behind.days.map((day) => `${day} is a ${DateTime.fromISO(day).setLocale("en").weekdayLong}`);
  throw unreadable(right.join(", and "));
}

/**
 * Reads the days that the beginning of a text can mean, in ISO 8601, and the text behind them; `undefined` for other text.
 * @throws Error when there is no such day
 */
function daysIn(text: string) {
  const parts = forms.map((form) => form.exec(text)?.groups).find(Boolean);
  if (!parts) return undefined;
  const { year, month = "", day = "", one, other = "", rest = "" } = parts;
  const iso = (month: string, day: string) => `${year}-${month.padStart(2, "0")}-${day.padStart(2, "0")}`;
  const months = /^\d*$/.test(month) ? [month] : monthsNamed(month).map(String);
  const possible = one ? [iso(other, one), iso(one, other)] : months.map((number) => iso(number, day));
  if (possible.length === 0) return undefined;
  const days = unique(possible).filter((day) => DateTime.fromISO(day).isValid);
  if (days.length === 0) throw unreadable(`there is no ${text}`);
  return { days, rest };
}

const languages = [
  ...["en", "de", "fr", "es", "it", "pt", "nl", "sv", "da", "nb", "fi", "pl", "cs", "sk", "hr", "hu", "ro", "tr"],
  ...["ru", "uk", "el", "ca", "sl", "bg", "et", "lv", "lt", "is", "id"],
];

/** Finds the months, from 1 to 12, that a name or its abbreviation can mean: `listopad` is October in Croatian, and November in Polish. */
export function monthsNamed(name: string): number[] {
  return numbersNamed("month", plain(name) === "sept" ? "sep" : name);
}

/** Finds the numbers that a name can mean. Days of the week count from 1 for Monday. */
const numbersNamed = (part: "month" | "weekday", name: string) => [...(namesOf(part).get(plain(name)) ?? [])];

const namesOf = memoized((part: "month" | "weekday") => {
  const names = new Map<string, Set<number>>();
  // The 1st of June 2026 is a Monday.
  const dateOf = (number: number) => (part === "month" ? Date.UTC(2026, number - 1, 15) : Date.UTC(2026, 5, number));
  // Some languages change the name of a month behind a day.
  for (const language of languages)
    for (const length of ["long", "short"] as const)
      for (const day of [{ day: "numeric" } as const, {}]) {
        const format = new Intl.DateTimeFormat(language, { ...day, [part]: length, timeZone: "UTC" });
        for (let number = 1; number <= (part === "month" ? 12 : 7); number++) {
          const name = plain(format.formatToParts(dateOf(number)).find(({ type }) => type === part)?.value ?? "");
          names.set(name, (names.get(name) ?? new Set()).add(number));
        }
      }
  return names;
});

const plain = (name: string) => name.replaceAll(".", "").toLowerCase();
