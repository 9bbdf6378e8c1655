/** The "now" line, a slider that the reader drags or moves with the arrow keys to go back and forth in the run. */

import { cheapest } from "../svg/routes.ts";
import { html } from "./drawings.ts";

export class TimeLine {
  readonly element: HTMLElement;
  private readonly board: HTMLElement;
  private readonly onTime: (rows: number) => void;
  private rows = 0;
  /** The positions that the line can have: the top of each row, and the bottom of the last. */
  private stops: readonly number[] = [0];

  constructor(board: HTMLElement, onTime: (rows: number) => void) {
    this.board = board;
    this.onTime = onTime;

    const slider = { role: "slider", tabindex: "0", "aria-orientation": "vertical", "aria-valuemin": "0" };
    const element = html("div", { class: "rule", "aria-label": "Time", ...slider }, board);
    this.element = element;
    html("span", {}, element, "now");

    element.onkeydown = (event) => this.onKeyDown(event);
    element.onpointerdown = ({ pointerId }) => element.setPointerCapture(pointerId);
    element.onpointermove = ({ pointerId, clientY }) => {
      if (!element.hasPointerCapture(pointerId)) return;
      const y = this.toBoardY(clientY);
      this.moveTo(cheapest([...this.stops.keys()], (rows) => Math.abs(this.stops[rows]! - y)));
    };
  }

  /** Updates the slider's position, range and accessible text. */
  update(rows: number, stops: readonly number[], description: string): void {
    this.rows = rows;
    this.stops = stops;
    this.element.setAttribute("aria-valuemax", String(stops.length - 1));
    this.element.setAttribute("aria-valuenow", String(rows));
    this.element.setAttribute("aria-valuetext", description);
  }

  /** The number of rows up to and including the one that was clicked; 0 for a click on the line or the nodes' names. */
  countRowsTo({ clientY, target }: MouseEvent): number {
    if (this.element.contains(target as Node)) return 0;
    const y = this.toBoardY(clientY);
    return Math.min(this.stops.length - 1, this.stops.filter((top) => top < y).length);
  }

  /** A page may have scaled the board up. */
  private toBoardY(clientY: number): number {
    const { top, width } = this.board.getBoundingClientRect();
    return ((clientY - top) * this.board.offsetWidth) / width;
  }

  private onKeyDown(event: KeyboardEvent): void {
    const keys = { ArrowUp: -1, ArrowLeft: -1, ArrowDown: 1, ArrowRight: 1, Home: -1e6, End: 1e6 };
    const step = keys[event.key as keyof typeof keys];
    if (step === undefined) return;
    event.preventDefault();
    this.moveTo(this.rows + step);
  }

  moveTo(rows: number): void {
    const clampedRows = Math.min(this.stops.length - 1, Math.max(1, rows));
    if (clampedRows !== this.rows) this.onTime(clampedRows);
  }
}
