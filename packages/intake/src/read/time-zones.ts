/**
 * Time zones and lateness: parses zone names, and counts calendar days after a deadline across daylight saving changes.
 */

import { DateTime, IANAZone } from "luxon";
import { memoize, unique } from "../lists.ts";
import { findClosest, normalizeKey } from "./normalize.ts";

/** Candidate zones with daylight saving time, for a class that doesn't specify its zone. */
const dstZones = [
  "Europe/London",
  "Europe/Berlin",
  "Europe/Helsinki",
  "Asia/Jerusalem",
  "Africa/Cairo",
  "America/Halifax",
  "America/New_York",
  "America/Chicago",
  "America/Denver",
  "America/Los_Angeles",
  "America/Santiago",
  "Australia/Adelaide",
  "Australia/Sydney",
  "Pacific/Auckland",
];

/** Cached by `TZ`, because looking up the zone is slow. */
const zoneBySetting = memoize((_setting: string | undefined) => DateTime.local().zoneName);

/** The time zone of this computer. */
export const zoneHere = (): string => zoneBySetting(process.env["TZ"]);

/** Returns a deadline's UTC offset as a fixed zone, or nothing if `zone` has the same offset at that time. */
export function foreignOffset(due: string, zone: string): string[] {
  const deadline = DateTime.fromISO(due, { setZone: true });
  return deadline.setZone(zone).offset === deadline.offset ? [] : [`UTC${deadline.toFormat("ZZ")}`];
}

/** The last instant of a deadline: 23:59 means the end of the day. */
export function lastMoment(due: string): string {
  return due.replace(/T23:59:00(?!\.)/, "T23:59:59.999");
}

/** The last millisecond in which work is on time. */
export function lastOnTime(due: string, graceMinutes: number): number {
  return Date.parse(lastMoment(due)) + graceMinutes * 60_000;
}

/**
 * Counts the days after a deadline. Partial days round up.
 *
 * @param due a time with a UTC offset
 * @param handedIn a later one
 * @param zone the class's time zone; without it, every zone that fits `due` is tried, and the smallest count wins
 */
export function daysLate(due: string, handedIn: string, zone: string | undefined): number {
  const deadline = DateTime.fromISO(due, { setZone: true });
  const submissionTime = DateTime.fromISO(handedIn);
  const fits = (name: string) => deadline.setZone(name).offset === deadline.offset;
  const knownZone = zone ?? (fits(zoneHere()) ? zoneHere() : undefined);
  const zones = knownZone === undefined ? [deadline.zone, ...dstZones.filter(fits)] : [knownZone];
  return Math.min(...zones.map((candidate) => daysBetween(deadline.setZone(candidate), submissionTime)));
}

/** Whether `handedIn` is more than `days` after a deadline. Half a day is 12 hours. */
export function isPast(due: string, days: number, handedIn: string, zone: string | undefined): boolean {
  const wholeDays = Math.floor(days);
  const shiftedDeadline = DateTime.fromISO(due, { setZone: true }).plus({ hours: (days - wholeDays) * 24 });
  return daysLate(shiftedDeadline.toISO() ?? due, handedIn, zone) > wholeDays;
}

function daysBetween(due: DateTime, submissionTime: DateTime): number {
  const days = Math.floor(submissionTime.setZone(due.zone).diff(due, "days").days);
  return due.plus({ days }) < submissionTime ? days + 1 : days;
}

/** Time zone abbreviations, each with its UTC offset and zone. */
const abbreviations = `
  CET +01:00 Europe/Berlin, CEST +02:00 Europe/Berlin, MEZ +01:00 Europe/Berlin, MESZ +02:00 Europe/Berlin, EET +02:00 Europe/Athens,
  EEST +03:00 Europe/Athens, WET +00:00 Europe/Lisbon, WEST +01:00 Europe/Lisbon, BST +01:00 Europe/London, MSK +03:00 Europe/Moscow,
  IST +05:30 Asia/Kolkata, IST +01:00 Europe/Dublin, IST +02:00 Asia/Jerusalem, IDT +03:00 Asia/Jerusalem, EST -05:00 America/New_York,
  EDT -04:00 America/New_York, ET -05:00 America/New_York, CST -06:00 America/Chicago, CST +08:00 Asia/Shanghai, CDT -05:00 America/Chicago,
  MST -07:00 America/Denver, MDT -06:00 America/Denver, PST -08:00 America/Los_Angeles, PDT -07:00 America/Los_Angeles,
  CT -06:00 America/Chicago, MT -07:00 America/Denver, PT -08:00 America/Los_Angeles,
  HST -10:00 Pacific/Honolulu, SGT +08:00 Asia/Singapore, HKT +08:00 Asia/Hong_Kong, JST +09:00 Asia/Tokyo,
  KST +09:00 Asia/Seoul, AEST +10:00 Australia/Sydney, AEDT +11:00 Australia/Sydney, NZST +12:00 Pacific/Auckland, NZDT +13:00 Pacific/Auckland, AOE -12:00 Etc/GMT+12`
  .split(",")
  .map((entry) => entry.trim().split(" ") as [name: string, offset: string, zone: string]);

/**
 * Abbreviations that are safe as zone names. Others that the runtime accepts lack daylight saving time or mean another
 * country.
 */
const unambiguousAbbreviation = /^(UTC|UCT|GMT|CET|MET|EET|WET|PRC|ROC|ROK)$/i;

/** Lists the zones that an abbreviation such as CST can mean, each with its UTC offset. */
export function expandAbbreviation(name: string): { readonly offset: string; readonly zone: string }[] {
  return abbreviations
    .filter(([abbreviation]) => abbreviation === name.toUpperCase())
    .map(([, offset, zone]) => ({ offset, zone }));
}

/**
 * Parses the name of a time zone.
 * @throws Error when it is unknown or ambiguous; the message suggests one
 */
export function parseZone(text: string): string {
  const name = text.trim().replace(/\s+/g, "_");
  const candidates = unique(expandAbbreviation(name).map(({ zone }) => zone));
  const isUnambiguous =
    unambiguousAbbreviation.test(name) ||
    !/^[a-z]{3}$/i.test(name) ||
    (candidates.length === 1 && haveSameOffset(name, candidates[0]!, 1));

  if (IANAZone.isValidZone(name) && isUnambiguous) return name;
  if (candidates.length > 0) throw new Error(`this abbreviation is ambiguous; write "${candidates.join('" or "')}"`);
  throw new Error(`is not a time zone; write one such as "${suggestZone(name) ?? "Europe/Berlin"}"`);
}

/** Suggests the zone that a fixed-offset abbreviation may have meant, such as New York for `EST`. */
export function suggestDstZone(name: string): string | undefined {
  const [meaning, ...others] = expandAbbreviation(name);
  return meaning && others.length === 0 && !haveSameOffset(name, meaning.zone, 7) ? meaning.zone : undefined;
}

/** Whether two zones have the same offset in a given month of this year. */
function haveSameOffset(name: string, other: string, month: number): boolean {
  const instant = DateTime.utc(DateTime.utc().year, month);
  return instant.setZone(name).offset === instant.setZone(other).offset;
}

/** Suggests a zone by its city or a similar name. */
function suggestZone(name: string): string | undefined {
  const zones = Intl.supportedValuesOf("timeZone");
  const cityOf = (zone: string) => zone.slice(zone.lastIndexOf("/") + 1);
  return zones.find((zone) => normalizeKey(cityOf(zone)) === normalizeKey(name)) ?? findClosest(name, zones);
}
