/** The run player: a board, the nodes' tables, and a panel about the row above the "now" line. */
import type { Choice } from "@workbook/harness";
import { printable } from "../printable.ts";
import { RunBoard } from "./board.ts";
import { html } from "./drawings.ts";
import { countFoldableRows, foldOpening } from "./folding.ts";
import type { Move } from "./future.ts";
import { headHeight } from "./lanes.ts";
import { renderLegend } from "./legend.ts";
import { LiveTables } from "./live-tables.ts";
import type { NarratedRun, RowDetails } from "./narrated-run.ts";
import { playerStyle } from "./player-style.ts";
import { RowPanel } from "./row-panel.ts";
import type { RunOnBoard } from "./run.ts";

/** Milliseconds per row during playback. */
const msPerRow = 1800;

/** Options and callbacks from the page that plays a run. */
export interface PlayerOptions {
  /** Where to listen for ←, →, Home and End. Default: the player itself. */
  readonly keys?: EventTarget;
  /** Shows only a row's narration and its line of code, with the effects and nodes collapsed below. */
  readonly isBrief?: boolean;
  /** The available height. With 0, the default, the board is as tall as its run. */
  readonly height?: () => number;
  /** Called when the line has moved, with the row above it and the number of rows above it. */
  readonly onRow?: (row: RowDetails, rows: number) => void;
  /** Called with a move that the reader makes at the line. A page that offers moves must handle it. */
  readonly onMove?: (choice: Choice, rows: number) => void;
}

/** Renders a run player into a host element. */
export class RunPlayer {
  private run: NarratedRun;
  /** The run as the board has it, with its opening rows folded. */
  private drawnRun: RunOnBoard;
  private readonly options: PlayerOptions;
  private readonly board: RunBoard;
  private readonly tables: LiveTables;
  private readonly panel: RowPanel;
  private readonly viewport: HTMLElement;
  private readonly unfoldButton: HTMLElement;
  private readonly eventLabel: HTMLElement;
  private readonly remarks: HTMLElement;
  private readonly legend: HTMLElement;
  private readonly buttons: Readonly<Record<"back" | "play" | "forward", HTMLButtonElement>>;
  private readonly listeners = new AbortController();
  private readonly observer = new ResizeObserver(() => this.scrollToLine());
  private playbackTimer: ReturnType<typeof setInterval> | undefined;
  /** The number of rows above the line, including the folded ones. */
  private rows = 0;
  private foldedRows = 0;
  private moves: readonly Move[] = [];

  /** Starts at the end of the run. */
  constructor(host: HTMLElement, run: NarratedRun, options: PlayerOptions = {}) {
    this.run = run;
    this.drawnRun = run;
    this.options = options;
    const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
    root.replaceChildren();
    html("style", {}, root, playerStyle);
    const player = html("div", { class: "player" }, root);
    this.remarks = html("p", { class: "remarks" }, player);
    const frame = html("div", { class: "frame" }, player);
    const stage = html("div", { class: "stage" }, frame);
    this.viewport = html("div", { class: "window", theme: "outer" }, stage);
    this.unfoldButton = html("button", { type: "button", class: "unfold" }, this.viewport);
    this.unfoldButton.onclick = (event) => this.onUnfold(event);
    this.tables = new LiveTables(stage);
    const sidePanel = html("div", { class: "beside" }, frame);
    const controls = html("div", { class: "acts", role: "group", "aria-label": "Time" }, sidePanel);
    this.buttons = this.createButtons(controls);
    this.eventLabel = html("span", { class: "where" }, controls);
    this.panel = new RowPanel(sidePanel, options.isBrief === true);
    this.legend = html("ul", { class: "legend", "aria-label": "Legend" }, sidePanel);
    this.board = new RunBoard(this.viewport, {
      onTime: (rows) => this.seek(rows + this.rowOffset),
      onMove: (choice) => options.onMove?.(choice, this.rows),
      height: options.height ?? (() => 0),
      keepsCaptions: true,
    });
    // A hidden player can't scroll. This observer runs after the board's, which lays the rows out for the new size.
    this.observer.observe(this.viewport);
    (options.keys ?? host).addEventListener("keydown", (event) => this.onKeyDown(event as KeyboardEvent), {
      signal: this.listeners.signal,
    });
    this.show(run);
  }

  /** Switches to another run, at the given row. Rows and messages that both runs share stay in place. */
  show(run: NarratedRun, rows = run.rows.length): void {
    this.pause();
    this.run = run;
    this.fold(countFoldableRows(run));
    this.tables.load(run);
    this.remarks.textContent = (run.remarks ?? []).map(printable).join(" ");
    renderLegend(run, this.legend);
    this.goToRow(rows);
  }

  /** Offers these moves at the "now" line, until the line is moved. */
  offer(moves: readonly Move[]): void {
    this.drawBoard(moves);
    this.scrollToLine();
  }

  /** Stops playback and removes the listeners. */
  close(): void {
    this.pause();
    this.listeners.abort();
    this.observer.disconnect();
    this.board.close();
  }

  private createButtons(into: HTMLElement): RunPlayer["buttons"] {
    const addButton = (name: string, text: string, onClick: () => void) => {
      const button = html("button", { type: "button", "aria-label": name }, into, text);
      button.onclick = onClick;
      return button;
    };
    return {
      back: addButton("Previous event", "‹", () => this.seek(this.rows - 1)),
      play: addButton("Play", "Play", () => (this.playbackTimer === undefined ? this.play() : this.pause())),
      forward: addButton("Next event", "›", () => this.seek(this.rows + 1)),
    };
  }

  private onUnfold(event: MouseEvent): void {
    // The board would take it for a click on a row.
    event.stopPropagation();
    this.fold(0);
    this.drawBoard(this.moves);
  }

  private onKeyDown(event: KeyboardEvent): void {
    const { rows, run } = this;
    const targets = { ArrowLeft: rows - 1, ArrowRight: rows + 1, Home: 1, End: run.rows.length };
    const targetRow = targets[event.key as keyof typeof targets];
    if (targetRow === undefined || event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    this.seek(targetRow);
  }

  /** Starts playback, from the beginning if the line is at the end. */
  play(): void {
    if (this.rows === this.run.rows.length) this.goToRow(1);
    this.playbackTimer = setInterval(() => this.goToRow(this.rows + 1), msPerRow);
    this.setPlayLabel("Pause");
  }

  private pause(): void {
    clearInterval(this.playbackTimer);
    this.playbackTimer = undefined;
    this.setPlayLabel("Play");
  }

  private setPlayLabel(text: string): void {
    this.buttons.play.textContent = text;
    this.buttons.play.setAttribute("aria-label", text);
  }

  private seek(rows: number): void {
    if (this.playbackTimer !== undefined) this.pause();
    this.goToRow(rows);
  }

  private goToRow(targetRow: number): void {
    const { run, buttons } = this;
    const last = run.rows.length;
    this.rows = Math.max(1, Math.min(last, targetRow));
    if (this.rows <= this.foldedRows) this.fold(0);
    this.drawBoard([]);
    buttons.back.setAttribute("aria-disabled", String(this.rows === 1));
    buttons.forward.setAttribute("aria-disabled", String(this.rows === last));
    if (this.rows === last && this.playbackTimer !== undefined) this.pause();
    const row = run.told[this.rows - 1]!;
    this.eventLabel.textContent = printable(row.name);
    this.panel.show(run, this.rows);
    this.tables.show(this.rows);
    this.scrollToLine();
    this.options.onRow?.(row, this.rows);
  }

  /** Folds this many rows at the top of the board. */
  private fold(count: number): void {
    const { run, unfoldButton } = this;
    this.foldedRows = count;
    this.drawnRun = foldOpening(run, count);
    if (count > 0) unfoldButton.textContent = `Show events 1 to ${run.rows[count - 1]!.number}`;
    else if (unfoldButton.matches(":focus")) this.buttons.back.focus({ preventScroll: true });
    unfoldButton.hidden = count === 0;
  }

  /** The folded rows take one row of the board. */
  private get rowOffset(): number {
    return Math.max(0, this.foldedRows - 1);
  }

  private drawBoard(moves: readonly Move[]): void {
    this.moves = moves;
    this.board.show({ run: this.drawnRun, rows: this.rows - this.rowOffset, moves });
  }

  /** Keeps the current row in view, below the nodes' names, with as much of what may follow as fits. */
  private scrollToLine(): void {
    const { viewport, board } = this;
    const { scrollTop, clientHeight: height } = viewport;
    const below = this.moves.length > 0 ? height * 0.4 : Math.max(48, height * 0.15);
    const highest = board.now + 14 - height;
    const lowest = board.rowTop - headHeight;
    if (scrollTop >= board.now - height + Math.min(below, 90) - 8 && scrollTop <= lowest) return;
    viewport.scrollTop = Math.max(highest, Math.min(lowest, board.now - height + below));
  }
}
