/** Reads and writes points as an instructor does. They're stored out of 100, so that they scale with a task's worth. */
import { type Log, logToStderr } from "@workbook/intake/internal";
import { roundPoints } from "./make-gradebook.ts";

/** A number, perhaps with the full points or a percent sign: `16`, `16/20`, `16,5 of 20`, `80%`. */
const pointsPattern =
  /^\s*(?<number>\d+(?:\.\d+|,\d{1,2})?|\.\d+)\s*(?:(?<percent>%|percent)|(?:\/|(?:out )?of)\s*(?<scale>\d+(?:\.\d+|,\d{1,2})?))?\s*$/i;

const parseDecimal = (digits: string) => Number(digits.replace(",", "."));

export const scalePoints = (share: number, worth: number) => roundPoints((share / 100) * worth);

/**
 * Parses the points of a manual grade. A bare number is on the task's own scale. Above the maximum, it has to say what
 * it means, as in 22/20 or 22%.
 *
 * @param worth the full points in the class's own scale
 * @param tell receives a warning if the points are above the maximum
 * @returns points out of 100
 * @throws Error when they are not points on that scale, or a percentage
 */
export function pointsGiven(text: string, worth: number, tell: Log = logToStderr): number {
  const { number, percent, scale } = pointsPattern.exec(text)?.groups ?? {};
  const outOf = percent ? 100 : parseDecimal(scale ?? `${worth}`);
  if (number === undefined || (outOf !== worth && outOf !== 100))
    throw new Error(`write points as in ${worth}/${worth}, or a percentage as in 100%`);

  const points = parseDecimal(number);
  const isBare = !percent && scale === undefined;
  if (isBare && points > worth) {
    const asPercentage =
      worth === 100 ? "" : `; for a percentage, which gives ${scalePoints(points, worth)}, write ${number}%`;
    throw new Error(
      `${number} is above the maximum of ${worth}. For extra credit, write ${number}/${worth}${asPercentage}`,
    );
  }

  // Without rounding, 7.777 of 10 would be 77.77000000000001%.
  const percentage = Number(((points / outOf) * 100).toFixed(6));
  if (percentage > 100) tell(`${text.trim()} is above the maximum, and counts as ${percentage}%.`);
  return percentage;
}

/**
 * Parses a comment's points, such as -2 or +1.5. They need their sign, because rubrics elsewhere deduct a bare number.
 * @returns points out of 100; 0 for an empty text
 */
export function parseCommentPoints(text: string, worth: number): number {
  const [, sign, amount = ""] = /^\s*(?:([+\p{Pd}−])\s*)?(.*?)\s*$/su.exec(text) ?? [];
  if (!sign && (amount === "" || amount === "0")) return 0;

  const { number, percent, scale } = pointsPattern.exec(amount)?.groups ?? {};
  if (number === undefined || scale !== undefined) throw new Error("write points as in -2 or +1.5");
  if (!sign) throw new Error(`write -${amount} to deduct points, or +${amount} to add them`);
  if (parseDecimal(number) > (percent ? 100 : worth)) throw new Error(`the whole task is worth only ${worth}`);
  return (sign === "+" ? 1 : -1) * pointsGiven(amount, worth);
}

/** Formats a comment's points on the task's scale, such as −2 or +1.5. Returns an empty string for none. */
export function formatCommentPoints(share: number, worth: number): string {
  return share === 0 ? "" : `${share < 0 ? "−" : "+"}${scalePoints(Math.abs(share), worth)}`;
}
