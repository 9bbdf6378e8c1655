/** The class's clock: its time zone, and the days between a deadline and a later moment. */

import { DateTime, IANAZone } from "luxon";
import { memoized, unique } from "../lists.ts";
import { lettersOf, nearest } from "./words.ts";

/** Time zones with summer time, for a class whose settings name no time zone. */
const changingClocks = [
  ...["Europe/London", "Europe/Berlin", "Europe/Helsinki", "Asia/Jerusalem", "Africa/Cairo"],
  ...["America/Halifax", "America/New_York", "America/Chicago", "America/Denver", "America/Los_Angeles"],
  ...["America/Santiago", "Australia/Adelaide", "Australia/Sydney", "Pacific/Auckland"],
];

/** Names of time zones by the setting of the process. To ask for the name takes long. */
const zoneBySetting = memoized((_setting: string | undefined) => DateTime.local().zoneName);

/** The time zone of this computer. */
export const zoneHere = (): string => zoneBySetting(process.env["TZ"]);

/** The offset from UTC in a deadline, as the name of a time zone, unless a time zone has it then. */
export function offsetIn(due: string, zone: string): string[] {
  const written = DateTime.fromISO(due, { setZone: true });
  return written.setZone(zone).offset === written.offset ? [] : [`UTC${written.toFormat("ZZ")}`];
}

/** The last moment of a deadline, with its offset from UTC: 23:59 means the end of the day. */
export function lastMoment(due: string): string {
  return due.replace(/T23:59:00(?!\.)/, "T23:59:59.999");
}

/** The last millisecond in which work is on time. */
export function lastOnTime(due: string, graceMinutes: number): number {
  return Date.parse(lastMoment(due)) + graceMinutes * 60_000;
}

/**
 * Counts the days between a deadline and a later moment. A day that has begun counts.
 *
 * @param due a moment with its offset from UTC
 * @param handedIn a later one
 * @param zone the class's time zone; without it, all zones that fit `due` are possible, and the fewest days count
 */
export function daysLate(due: string, handedIn: string, zone: string | undefined): number {
  const written = DateTime.fromISO(due, { setZone: true });
  const late = DateTime.fromISO(handedIn);
  const fits = (name: string) => written.setZone(name).offset === written.offset;
  const named = zone ?? (fits(zoneHere()) ? zoneHere() : undefined);
  const clocks = named === undefined ? [written.zone, ...changingClocks.filter(fits)] : [named];
  return Math.min(...clocks.map((clock) => daysBetween(written.setZone(clock), late)));
}

/** Tells whether a moment is more than some days after a deadline, by the same clock. Half a day has 12 hours. */
export function isPast(due: string, days: number, handedIn: string, zone: string | undefined): boolean {
  const whole = Math.floor(days);
  const started = DateTime.fromISO(due, { setZone: true }).plus({ hours: (days - whole) * 24 });
  return daysLate(started.toISO() ?? due, handedIn, zone) > whole;
}

function daysBetween(due: DateTime, late: DateTime): number {
  const days = Math.floor(late.setZone(due.zone).diff(due, "days").days);
  return due.plus({ days }) < late ? days + 1 : days;
}

/** Letters that people write for time zones, with their offsets from UTC. */
const letters = `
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

/** Letters that name a time zone with its own summer time. Computers know further letters, but without it, or for another country. */
const official = /^(UTC|UCT|GMT|CET|MET|EET|WET|PRC|ROC|ROK)$/i;

/** Lists the time zones that some letters can mean, such as CST, each with the offset from UTC that the letters stand for. */
export function meaningsOf(name: string): { readonly offset: string; readonly zone: string }[] {
  return letters.filter(([known]) => known === name.toUpperCase()).map(([, offset, zone]) => ({ offset, zone }));
}

/**
 * Reads the name of a time zone.
 * @throws Error when there is none, or when letters can mean several; the message names one that may be meant
 */
export function zoneNamed(text: string): string {
  const name = text.trim().replace(/\s+/g, "_");
  const meant = unique(meaningsOf(name).map(({ zone }) => zone));
  const clear = official.test(name) || !/^[a-z]{3}$/i.test(name) || (meant.length === 1 && agree(name, meant[0]!, 1));
  if (IANAZone.isValidZone(name) && clear) return name;
  if (meant.length > 0) throw new Error(`these letters do not name one time zone; write "${meant.join('" or "')}"`);
  throw new Error(`is no time zone; write one such as "${placeLike(name) ?? "Europe/Berlin"}"`);
}

/** Finds the place that may be meant by letters without its summer time, as `EST` may mean New York. */
export function placeWithSummerTime(name: string): string | undefined {
  const [meaning, ...others] = meaningsOf(name);
  return meaning && others.length === 0 && !agree(name, meaning.zone, 7) ? meaning.zone : undefined;
}

/** True if the clocks of two time zones agree in a month of this year. */
function agree(name: string, other: string, month: number): boolean {
  const moment = DateTime.utc(DateTime.utc().year, month);
  return moment.setZone(name).offset === moment.setZone(other).offset;
}

/** Finds the time zone with the name of a city, or with a similar name. */
function placeLike(name: string): string | undefined {
  const zones = Intl.supportedValuesOf("timeZone");
  const cityOf = (zone: string) => zone.slice(zone.lastIndexOf("/") + 1);
  return zones.find((zone) => lettersOf(cityOf(zone)) === lettersOf(name)) ?? nearest(name, zones);
}
