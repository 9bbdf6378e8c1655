/**
 * The event that is selected on a board, and the lines of the learner's code that it ran.
 *
 * A grade never moves the cursor or switches files. Selecting an event switches files, and Enter moves the cursor.
 */
import type { NarratedRun } from "@workbook/diagram/board";
import type { InjectionKey } from "vue";
import type { SourceLocation } from "../editor/source-locations.ts";

export interface SelectedEvent {
  readonly run: NarratedRun;
  /** The index of its row. */
  readonly row: number;
  /** False if the page selected it, when it opened the run. */
  readonly isChosen: boolean;
}

/** How a board tells the page around it about its selection. */
export interface EventListener {
  /** Called with `undefined` when the board goes away. */
  select(event: SelectedEvent | undefined): void;
  /** Called for Enter on the board. */
  goToCode?(): void;
}

export const eventListener: InjectionKey<EventListener> = Symbol("event listener");

/** A line that a run marks in the editor. */
export interface RunLine extends SourceLocation {
  /**
   * `running`: the selected event entered the code here. `ran`: it ran this line. `cut`: the node crashed before this
   * line. `handler`: only other events entered the code here.
   */
  readonly kind: "running" | "ran" | "cut" | "handler";
  /** For the margin, such as `events 14, 17` or `sends ack to p1`. */
  readonly note: string;
}

const maxListedEvents = 5;

/** Where an event entered the learner's code, if it did. */
export function locateEvent({ run, row }: SelectedEvent): SourceLocation | undefined {
  const place = run.told[row]!.code[0]?.place;
  return place === undefined ? undefined : parsePlace(place);
}

/** The selected event's path, and the lines at which all events entered the code. */
export function listRunLines(event: SelectedEvent): RunLine[] {
  const lines = new Map(listHandlers(event).map((handler) => [`${handler.path}:${handler.line}`, handler]));

  for (const { file, line, ran, isCut, note } of event.run.told[event.row]?.path ?? []) {
    if (!ran && !isCut) continue;

    const place = `${file}:${line}`;
    const entry = lines.get(place);
    if (entry?.kind === "running") lines.set(place, { ...entry, note: [entry.note, note].filter(Boolean).join(" · ") });
    else lines.set(place, { path: file, line, kind: ran ? "ran" : "cut", note });
  }
  return [...lines.values()];
}

function listHandlers({ run, row: selectedRow }: SelectedEvent): RunLine[] {
  const rowsByPlace = new Map<string, Set<number>>();
  for (const [row, { code }] of run.told.entries())
    for (const { place } of code) rowsByPlace.set(place, (rowsByPlace.get(place) ?? new Set<number>()).add(row));

  const nameRow = (row: number) => run.rows[row]!.number ?? "start";
  return [...rowsByPlace].map(([place, rows]) => {
    // Of a long list, the part that ends with the selected event is the one to show.
    const all = [...rows];
    const end = Math.max(maxListedEvents, all.indexOf(selectedRow) + 1);
    const shown = all.slice(end - maxListedEvents, end).map(nameRow);
    const list = [...(end > maxListedEvents ? ["…"] : []), ...shown, ...(end < all.length ? ["…"] : [])].join(", ");

    if (!rows.has(selectedRow)) return { ...parsePlace(place), kind: "handler", note: list };

    const noun = all.length > 1 ? "events" : "event";
    const isOnlyStart = all.length === 1 && shown[0] === "start";
    return { ...parsePlace(place), kind: "running", note: isOnlyStart ? list : `${noun} ${list}` };
  });
}

function parsePlace(place: string): SourceLocation {
  const [path = "", line] = place.split(":");
  return { path, line: Number(line) };
}
