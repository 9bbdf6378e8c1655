/**
 * The player's panel about the current row: the verdict, the narration, what changed, the code, the effects and the
 * nodes' states.
 */

import { itemAt } from "@workbook/harness/internal";
import type { Snapshot } from "../analysis/snapshots.ts";
import { labelOf } from "../labels/labels.ts";
import { printable } from "../strings/printable.ts";
import { colourOf } from "../svg/look.ts";
import type { NarratedRun, RowDetails } from "../view/narrated-run.ts";
import type { NotedLine } from "../words/path-notes.ts";
import { html } from "./drawings.ts";

export class RowPanel {
  private readonly details: HTMLElement;
  private readonly isBrief: boolean;
  private readonly onSelect: (rowCount: number) => void;
  /** True if the reader expanded the nodes that took no step. */
  private showsAll = false;
  /** True if the reader expanded the effects and nodes in brief mode. */
  private showsMore = false;

  /** @param isBrief true to collapse the effects and nodes */
  constructor(into: HTMLElement, isBrief: boolean, onSelect: (rowCount: number) => void) {
    this.onSelect = onSelect;
    this.details = html("div", { class: "details" }, into);
    this.isBrief = isBrief;
  }

  /** Shows the last of a run's first `rowCount` rows. */
  show(run: NarratedRun, rowCount: number): void {
    const { details } = this;
    const row = itemAt(run.told, rowCount - 1);
    const { text, broken, effects, printed, lanes } = row;

    details.replaceChildren();
    for (const message of broken) html("p", { class: "broken" }, details, `✗ ${printable(message)}`);
    html("p", { class: "sentence" }, details, printable(text));
    renderChanges(run, rowCount - 1, details);
    renderCode(row, details);
    renderList("printed", printed, details);
    const furtherRows = rowCount - 1 === run.openingRow ? (run.furtherRows ?? []) : [];
    for (const further of furtherRows) this.renderFurther(run, further);
    if (furtherRows.length > 0) html("p", { class: "title" }, details, `Back to ${nameRow(run, rowCount - 1)}`);

    const onToggle = (isOpen: boolean) => {
      this.showsMore = isOpen;
    };
    const container = this.isBrief
      ? renderCollapsible("Effects and nodes", details, this.showsMore, onToggle)
      : details;
    renderList("effects", effects, container);
    this.renderNodes(run, rowCount, lanes, container);
  }

  /** Another event's lines, below a button that selects it. */
  private renderFurther(run: NarratedRun, row: number): void {
    const event = itemAt(run.told, row);
    const [lane = 0, ...otherLanes] = event.lanes;
    const subject = otherLanes.length > 0 ? "the nodes" : itemAt(run.lanes, lane).title;
    const preposition = itemAt(run.rows, row).number === undefined ? "At" : "In";

    const section = html("div", { class: "other-event" }, this.details);
    html("button", { type: "button" }, section, `${preposition} ${nameRow(run, row)}, ${subject} ran:`).onclick =
      () => {
        // The button is about to go, and the arrow keys need the focus to stay in the player.
        this.details.parentElement?.focus({ preventScroll: true });
        this.onSelect(row + 1);
      };
    renderCode(event, section);
  }

  /** The nodes' states after the current row. Those of the nodes that took no step are in a collapsible section. */
  private renderNodes(run: NarratedRun, rowCount: number, activeLanes: readonly number[], into: HTMLElement): void {
    for (const lane of activeLanes) renderNode(run, rowCount, lane, into);
    const others = [...run.lanes.keys()].filter((lane) => !activeLanes.includes(lane));
    if (others.length === 0) return;

    const title = others.length === 1 ? "The other node" : `The other ${others.length} nodes`;
    const rest = renderCollapsible(title, into, this.showsAll, (isOpen) => {
      this.showsAll = isOpen;
    });
    for (const lane of others) renderNode(run, rowCount, lane, rest);
  }
}

function nameRow({ rows }: NarratedRun, row: number): string {
  const { number } = itemAt(rows, row);
  return number === undefined ? "the start" : `event ${number}`;
}

function renderChanges({ rows, told: details }: NarratedRun, row: number, into: HTMLElement): void {
  const lines = itemAt(rows, row).storesNothing ? ["stores nothing"] : (itemAt(details, row).changes ?? []);
  if (lines.length === 0) return;
  const list = html("ul", { class: "changes", "aria-label": "What changed" }, into);
  for (const line of lines) html("li", {}, list, printable(line));
}

/** The lines that the row ran. If those weren't recorded, the lines at which its steps entered the code. */
function renderCode({ path, code }: RowDetails, into: HTMLElement): void {
  if (path) {
    const frame = html("div", { class: "path", role: "group", "aria-label": "The lines that ran" }, into);
    for (const [index, line] of path.entries()) renderPathLine(line, path[index - 1], frame);
    return;
  }

  for (const { text, place } of code) {
    const line = html("p", { class: "code" }, into);
    html("code", {}, line, printable(text));
    html("small", {}, line, printable(place));
  }
}

function renderPathLine(noted: NotedLine, previous: NotedLine | undefined, into: HTMLElement): void {
  const { file, line, text, ran, startsFunction, functionLine, note, isCut, isChanged } = noted;
  const row = html("p", {}, into);
  row.classList.toggle("ran", ran);
  row.classList.toggle("header", startsFunction);
  row.classList.toggle("return", !startsFunction && functionLine !== previous?.functionLine);
  row.classList.toggle("cut", isCut);

  html("span", {}, row, String(line));
  html("code", {}, row, printable(text.replaceAll("\t", "  ")));
  if (isChanged) html("small", {}, row, "changed");
  if (note !== "") html("small", {}, row, printable(note));
  if (startsFunction || file !== previous?.file) html("small", {}, row, printable(`${file}:${line}`));
}

/** The panel's lists, by their CSS class. */
const lists = {
  printed: { tag: "ul", title: "Printed" },
  effects: { tag: "ol", title: "Effects, in order" },
} as const;

function renderList(className: keyof typeof lists, items: readonly string[], into: HTMLElement): void {
  if (items.length === 0) return;

  const { tag, title } = lists[className];
  html("p", { class: "title" }, into, title);
  const list = html(tag, { class: className }, into);
  for (const item of items) html("li", {}, list, printable(item));
}

function renderNode(run: NarratedRun, rowCount: number, lane: number, into: HTMLElement): void {
  const { title, states } = itemAt(run.lanes, lane);
  const state = states.findLast(({ fromRow }) => fromRow < rowCount);
  if (!state) return;

  const isNew = state.fromRow === rowCount - 1;
  const attributes = { class: "node", role: "group", "aria-label": title, style: `--own:${colourOf(lane)}` };
  const node = html("div", attributes, into);
  const head = html("p", { class: "name" }, node, title);
  html("small", {}, head, [describeStatus(state), printable(state.kind)].filter((word) => word !== "").join(" · "));

  if (state.status === "down") html("p", { class: "none" }, node, "its fields are lost");
  else renderFields(state, isNew, node);
  if (state.status !== "not started") renderLog(state, isNew, node);
}

/** A collapsible section that keeps its state from row to row. */
function renderCollapsible(
  title: string,
  into: HTMLElement,
  isOpen: boolean,
  onToggle: (isOpen: boolean) => void,
): HTMLElement {
  const section = html("details", isOpen ? { open: "" } : {}, into);
  // The `toggle` event fires in a later task, by which time a key press or playback may have replaced the section.
  html("summary", {}, section, title).onclick = () => onToggle(!section.open);
  return section;
}

function describeStatus({ status, memory: { decision, forgotten } }: Snapshot): string {
  if (decision === undefined) return status;
  return `${status} · decided ${decision}${forgotten ? ", forgotten" : ""}`;
}

function renderFields({ fields }: Snapshot, isNew: boolean, into: HTMLElement): void {
  if (fields.length === 0) return;
  const list = html("dl", {}, into);
  for (const { name, value, changed } of fields) {
    const line = html("div", isNew && changed ? { class: "changed" } : {}, list);
    html("dt", {}, line, printable(name));
    const text = html("dd", {}, line);
    html("code", {}, text, printable(value));
    if (isNew && changed) html("small", {}, text, "changed");
  }
}

function renderLog({ log }: Snapshot, isNew: boolean, into: HTMLElement): void {
  if (log.length === 0) {
    html("p", { class: "none" }, into, "empty log");
    return;
  }

  html("p", { class: "none" }, into, "log");
  const list = html("ol", { class: "log" }, into);
  for (const { record, forced, isNew: isAdded } of log) {
    const line = html("li", isNew && isAdded ? { class: "changed" } : {}, list);
    html("code", {}, line, labelOf(record));
    html("small", {}, line, forced ? "forced" : "not forced");
  }
}
