/** Formats a stored time for the instructor. */
import { type ClassSettings, zoneOf } from "@workbook/intake/internal";
import { DateTime } from "luxon";

/** In the class's zone, and in a form that can be typed back, such as `2026-12-01 23:59`. An empty text stays empty. */
export function formatTime(iso: string, settings: ClassSettings): string {
  return iso && DateTime.fromISO(iso, { zone: zoneOf(settings), locale: "en" }).toFormat("yyyy-LL-dd HH:mm");
}
