/**
 * The event that is selected in a run, and the lines of the learner's code that it ran.
 *
 * A failing run opens on the same event as in the terminal. Selecting an event switches files, and Enter moves the cursor.
 */
import type { NarratedRun } from "@workbook/diagram/board";
import type { InjectionKey } from "vue";
import type { SourceLocation } from "../../grader/source-locations.ts";

export interface SelectedEvent {
  readonly run: NarratedRun;
  /** The index of its row. */
  readonly row: number;
  /** False if the page selected it, when it opened the run. */
  readonly isChosen: boolean;
  /** False if its row says all that there is to say about it. */
  readonly needsStrip: boolean;
  /** Selects another row of the same run. */
  select(row: number): void;
  /** Moves the keyboard's focus to the run. */
  focus(): void;
}

/** How a run tells the page around it about its selection. */
export interface EventListener {
  /** Called with `undefined` when the run goes away. */
  select(event: SelectedEvent | undefined): void;
  /** Called for Enter in the run. */
  goToCode?(): void;
}

export const eventListener: InjectionKey<EventListener> = Symbol("event listener");

/** An event's number, on a file's tab or beside a handler. */
export interface EventBadge {
  readonly number: number;
  readonly isSelected: boolean;
  select(): void;
}

/** A line that a run marks in the editor. */
export interface RunLine extends SourceLocation {
  /**
   * `running`: the selected event entered this file here. `ran`: it ran this line. `cut`: the node crashed before this
   * line. `handler`: only other events entered the file here, or ran this changed line.
   */
  readonly kind: "running" | "ran" | "cut" | "handler";
  /** True if the learner has changed it since their last step passed. */
  readonly isChanged?: boolean;
  /** For the margin, such as `sends ack to p1`. */
  readonly note: string;
  readonly badges: readonly EventBadge[];
}

/** Where an event entered the learner's code, if it did. */
export function locateEvent({ run, row }: Pick<SelectedEvent, "run" | "row">): SourceLocation | undefined {
  return listHandlers(run, row)[0];
}

/** The event at which a failing run opens, if it has entered the learner's code. */
export function locateFailure(run: NarratedRun): { number: number; location: SourceLocation } | undefined {
  const fails = run.told.some(({ broken }) => broken.length > 0);
  const row = run.openingRow ?? run.rows.length - 1;
  const location = fails ? locateEvent({ run, row }) : undefined;
  return location && { number: run.rows[row]?.number ?? 0, location };
}

/** The selected event's path, and the lines at which it and the marked events entered each file. */
export function listRunLines(event: SelectedEvent): RunLine[] {
  const { run, row: selectedRow } = event;
  const lines = new Map<string, RunLine>();
  const mark = ({ path, line }: SourceLocation, change: (known: RunLine) => Partial<RunLine>) => {
    const key = `${path}:${line}`;
    const known = lines.get(key) ?? { path, line, kind: "handler", note: "", badges: [] };
    lines.set(key, { ...known, ...change(known) });
  };

  for (const { file, line, ran, isCut, note } of run.told[selectedRow]?.path ?? [])
    if (ran || isCut) mark({ path: file, line }, () => ({ kind: ran ? "ran" : "cut", note }));

  const rows = new Set([selectedRow, run.openingRow ?? selectedRow, ...(run.furtherRows ?? [])]);
  for (const row of [...rows].sort((left, right) => left - right)) {
    const isSelected = row === selectedRow;
    const badge = { number: run.rows[row]!.number ?? 0, isSelected, select: () => event.select(row) };
    for (const entry of listEntries(run, row))
      mark(entry, ({ kind, badges }) => ({ kind: isSelected ? "running" : kind, badges: [...badges, badge] }));
  }

  for (const { file, line, isChanged } of run.told.flatMap(({ path = [] }) => path))
    if (isChanged) mark({ path: file, line }, () => ({ isChanged }));
  return [...lines.values()];
}

/** An event's handlers, and its first line in each other file. */
function listEntries(run: NarratedRun, row: number): SourceLocation[] {
  const entries = listHandlers(run, row);
  for (const { file, line } of run.told[row]!.path ?? [])
    if (!entries.some(({ path }) => path === file)) entries.push({ path: file, line });
  return entries;
}

/** A stored trace has each handler's location as `file:line`. */
function listHandlers(run: NarratedRun, row: number): SourceLocation[] {
  const locations = new Set(run.told[row]!.code.map(({ place }) => place));
  return [...locations].map((location) => {
    const [path = "", line] = location.split(":");
    return { path, line: Number(line) };
  });
}
