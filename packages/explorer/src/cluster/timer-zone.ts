/**
 * What is known about the deadlines of one node's timers: a zone of a timed automaton, stored as a difference-bound
 * matrix. Timers fire on time unless their node pauses, so two sleeps of 10 ms end before a deadline of 30 s that was
 * set when the first sleep began.
 */
import { type Input, type LocalState, type PendingTimer, timerKey } from "@workbook/harness";

/** The variable for the time of the node's last step. Each of the others is a deadline. */
const now = 0;

export class TimerZone {
  /** The keys of the timers, by variable. */
  private names = ["now"];
  /** `bounds[a][b]` is the most that `a - b` can be, in microseconds. All bounds are tight. */
  private bounds = [[0]];
  /** The timers that ran during a pause, and so may be late. */
  private overdue: readonly string[] = [];
  private readonly maxWaitMs: number;

  /** @param maxWaitMs the longest time from a step of the node to the arrival of its next message */
  constructor(maxWaitMs: number) {
    this.maxWaitMs = maxWaitMs;
  }

  get key(): string {
    return `${this.names} ${this.bounds} ${this.overdue}`;
  }

  /** Returns false for the expiry of a timer if another one is certainly due earlier. */
  allows(input: Input): boolean {
    const timer = this.findTimer(input);
    return timer === undefined || this.bounds.every((row, other) => other === now || row[timer]! >= 0);
  }

  /** @param local the node's state after the step */
  afterStep(input: Input, { timers, step }: LocalState): TimerZone {
    const isNew = ({ setAt }: PendingTimer) => setAt === step;
    const advanced = this.restrictTo([...this.names.keys()]);
    const stepTime = advanced.addStep(this.findTimer(input));
    const stillRunning = timers.filter((timer) => !isNew(timer)).map((timer) => this.findTimer(timer.input)!);

    const zone = advanced.restrictTo([stepTime, ...stillRunning]);
    for (const { input, ms, maxMs = ms, isImmediate } of timers.filter(isNew))
      zone.addVariable(timerKey(input), ms, isImmediate ? 1 : maxMs);
    return zone;
  }

  afterPause(): TimerZone {
    const zone = this.restrictTo([...this.names.keys()]);
    zone.overdue = this.names.slice(1);
    return zone;
  }

  private findTimer(input: Input): number | undefined {
    const isExpiry = input.kind === "timer" || input.kind === "wake" || input.kind === "expire";
    return isExpiry ? this.names.indexOf(timerKey(input)) : undefined;
  }

  /** Adds a variable for the time of the next step, in which this timer fires, or else a message arrives. */
  private addStep(fired: number | undefined): number {
    const stepTime = this.addVariable("now", 0, fired === undefined ? this.maxWaitMs : Infinity);
    if (fired !== undefined) this.order(fired, stepTime);

    for (let timer = 1; timer < stepTime; timer++) {
      if (fired !== undefined) this.order(fired, timer);
      if (!this.overdue.includes(this.names[timer]!)) this.order(stepTime, timer);
    }
    return stepTime;
  }

  /** Adds a time that is this long after the last step. */
  private addVariable(name: string, minMs: number, maxMs: number): number {
    const { bounds } = this;
    const newRow = bounds[now]!.map((bound) => bound + Math.round(maxMs * 1000));
    for (const row of bounds) row.push(row[now]! - Math.round(minMs * 1000));
    bounds.push([...newRow, 0]);
    return this.names.push(name) - 1;
  }

  /** Adds the constraint `earlier <= later`, and all that follow from it. */
  private order(earlier: number, later: number): void {
    if (this.bounds[earlier]![later]! <= 0) return;

    const fromLater = this.bounds[later]!;
    this.bounds = this.bounds.map((row) => row.map((bound, to) => Math.min(bound, row[earlier]! + fromLater[to]!)));
  }

  private restrictTo(variables: readonly number[]): TimerZone {
    const zone = new TimerZone(this.maxWaitMs);
    zone.names = variables.map((variable) => this.names[variable]!);
    zone.bounds = variables.map((from) => variables.map((to) => this.bounds[from]![to]!));
    zone.overdue = this.overdue.filter((name) => zone.names.includes(name));
    return zone;
  }
}
