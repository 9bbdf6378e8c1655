/**
 * Finds the deadlines in simulated code, so that the checker can warn if no outage was long enough to reach one.
 *
 * The method is forward-mode automatic differentiation. Take `Date.now() - since > 30_000`, evaluated 2 s after
 * `since`. The clock grows at a rate of 1 per millisecond, and so does the difference, 2,000. The comparison would
 * therefore flip in another 28 s, which is the duration that we record.
 *
 * A JavaScript number can't carry a tag, so rates are kept in a map from value to rate. For the rest of that step, any
 * operand that equals 2,000 is assumed to come from the clock.
 */
import { epochMs } from "./platform/clock.ts";

/** A deadline that is further away stands for "never". */
const maxDurationMs = 400 * 86_400_000;
/**
 * A number this large is taken for a Unix timestamp, in seconds or a finer unit, and is also tracked after rounding.
 * Doing that for smaller numbers would cause too many accidental matches.
 */
const minTimestamp = 1e9;

/** A comparison in the code. */
interface Site {
  /**
   * Positive if this seems to be a comparison of times. An evaluation adds 1 if it depends on the clock. Otherwise it
   * subtracts 1, unless an operand is zero, which cancels out accidental matches. A timestamp from this run is
   * conclusive, and adds infinity.
   */
  evidence: number;
  longestMs: number;
  location?: string | undefined;
}

export class ClockComparisons {
  /** The numbers of the running step that depend on the time, with how much each grows per millisecond. */
  private readonly rates = new Map<number, number>();
  private readonly sites = new Map<number, Site>();
  private readonly locate: () => string | undefined;
  private now = epochMs;

  /** @param locate returns the line that is running */
  constructor(locate: () => string | undefined) {
    this.locate = locate;
  }

  /** The comparison whose result would have taken the longest to change. */
  findLongest(): Site | undefined {
    const timed = [...this.sites.values()].filter(({ evidence }) => evidence > 0);
    return timed.sort((left, right) => right.longestMs - left.longestMs)[0];
  }

  beginStep(at: number): void {
    this.now = epochMs + Math.floor(at);
    this.rates.clear();
    this.rates.set(this.now, 1);
  }

  noteReading(value: unknown, rate: number): void {
    if (typeof value === "object") return;
    if (!this.rates.has(toNumber(value))) this.derive(toNumber(value), rate);
  }

  noteOperation(site: number, leftValue: unknown, operator: string, rightValue: unknown): void {
    // `+` may join texts, for which it converts a date differently.
    if (operator === "+" && (typeof leftValue === "object" || typeof rightValue === "object")) return;

    const left = toNumber(leftValue);
    const right = toNumber(rightValue);
    const leftRate = this.rates.get(left) ?? 0;
    const rightRate = this.rates.get(right) ?? 0;

    if (operator === "+") this.derive(left + right, leftRate + rightRate);
    else if (operator === "-") this.derive(left - right, leftRate - rightRate);
    else if (operator === "*") this.derive(left * right, leftRate * right + left * rightRate);
    else if (operator === "/") this.derive(left / right, leftRate / right);
    else this.compare(site, left, right, leftRate - rightRate);
  }

  /** Records that a value grows at this rate. Zero is skipped, because too many unrelated numbers would match it. */
  private derive(value: number, rate: number): void {
    if (!rate || !value) return;

    const roundings = value >= minTimestamp ? [Math.floor(value), Math.ceil(value)] : [];
    for (const number of [value, ...roundings]) this.rates.set(number, rate);
  }

  /** @param rate how fast the left operand gains on the right one */
  private compare(id: number, left: number, right: number, rate: number): void {
    const site = this.sites.get(id) ?? { evidence: 0, longestMs: 0 };
    this.sites.set(id, site);

    // A timestamp that came in a message has no rate, because this step didn't read it from the clock. So any number
    // between the start of the run and now also counts as a time.
    const earlier = Math.min(left, right);
    const isPastTime = earlier >= epochMs && earlier <= this.now;
    if (rate === 0 && !isPastTime) {
      if (left && right) site.evidence--;
      return;
    }

    const remainingMs = rate === 0 ? Math.max(left, right) - this.now : (right - left) / rate;
    site.evidence += isPastTime ? Infinity : 1;
    if (remainingMs > site.longestMs && remainingMs <= maxDurationMs)
      Object.assign(site, { longestMs: remainingMs, location: site.location ?? this.locate() });
  }
}

function toNumber(value: unknown): number {
  if (typeof value === "number") return value;
  if (typeof value === "bigint") return Number(value);
  if (typeof value === "string") return /^20\d\d-\d\d-\d\dT/.test(value) ? Date.parse(value) : Number.NaN;

  // The operator is about to convert a date, or a library's wrapper for one, in the same way.
  const primitive = typeof value === "object" && typeof value?.valueOf === "function" ? value.valueOf() : undefined;
  return typeof primitive === "number" ? primitive : Number.NaN;
}
