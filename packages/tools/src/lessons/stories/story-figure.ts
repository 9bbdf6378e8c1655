/** Applies a story to its run. The story only selects and explains: all marks, arrows and values come from the run. */
import { narrate } from "@workbook/diagram";
import { isStuck, type Layout, layOut, type PlacedMark, plotRun } from "@workbook/diagram/internal";
import type { Figure } from "@workbook/diagram/internal/figure";
import type { Trace } from "@workbook/harness";
import { itemAt } from "@workbook/harness/internal";
import { omitRepeatWording } from "../migrations/repeat-wording.ts";
import { listValues } from "./story-values.ts";
import type { Storyboard } from "./storyboard.ts";

/** @throws Error if the story names something that the run doesn't have */
export function buildStoryFigure(run: Trace, storyboard: Storyboard): Figure {
  return new StoryFigureBuilder(run, storyboard).build();
}

/** A dot without an arrow or a note says nothing, and neither does a node's bookkeeping at its start. */
function hideBareDots({ marks, arrows }: Figure): void {
  const ends = new Set(arrows.flatMap(({ from, to }) => [from, to]));
  const isAlone = ({ row, lane }: Figure["marks"][number]) =>
    marks.filter((other) => other.row === row && other.lane === lane && !other.side).length === 1;
  for (const [index, mark] of marks.entries()) {
    const isPlain = mark.kind === "dot" || (mark.kind === "force" && mark.row === 0 && isAlone(mark));
    if (isPlain && mark.notes.length === 0 && !ends.has(index)) mark.kind = "blank";
  }
}

const faultMarks = new Set(["crash", "restart", "pause", "resume"]);

class StoryFigureBuilder {
  private readonly run: Trace;
  private readonly story: Storyboard;
  private readonly layout: Layout;
  /** The nodes that are drawn, from left to right. */
  private readonly nodes: readonly string[];

  constructor(run: Trace, story: Storyboard) {
    this.run = run;
    this.story = story;
    this.layout = layOut(run);
    this.nodes = [...new Set(story.lanes ?? run.nodes)];
  }

  build(): Figure {
    const { run, story, layout } = this;
    const scenes = this.listScenes();
    const recordRows = story.records.map((event) => this.findRow(event, "records"));
    const plot = plotRun(layout, {
      lanes: this.nodes.map((node) => this.findLane(node, "lanes", run.nodes)),
      skippedRows: new Set(story.skip.map((event) => this.findRowToSkip(event))),
      labels: this.readLabels(),
      noteOf: (mark) => this.describeMark(mark, recordRows),
    });

    const figure: Figure = {
      form: "story",
      title: story.title,
      lanes: this.listLanes(),
      scenes,
      footnotes: this.listOmissions(),
      ...plot,
    };
    for (const note of story.notes) this.addNote(figure, note);
    for (const value of story.values) this.addValue(figure, value);
    for (const span of story.spans) this.addSpan(figure, span);
    if (story.keepOrder) for (const mark of plot.marks) if (mark.side === undefined) mark.order = "barrier";
    hideBareDots(figure);
    return figure;
  }

  private listScenes(): Figure["scenes"] {
    const { violation } = this.run;
    const { scenes, ending = violation && (isStuck(violation) ? "stuck" : "wrong") } = this.story;
    const sentences = narrate(this.run);
    const simplify = (words: string) => omitRepeatWording(words).toLowerCase().replace(/[“”"]/g, "");

    let previousRow = -1;
    return scenes.map(({ key, event, quote, caption }, index) => {
      const where = `scene "${key}"`;
      const fromRow = event === undefined ? sentences.length : this.findRow(event, where);
      const sentence = sentences[fromRow]?.text ?? "";
      if (!simplify(sentence).includes(simplify(quote)))
        this.fail(where, `these words aren't in event ${event}, which is: ${sentence}`);
      if (index === 0 && fromRow > 0)
        this.fail(where, `the first scene must start at event ${sentences[0]?.number ?? 0}`);
      if (fromRow <= previousRow) this.fail(where, "it must start after the scene before it");

      previousRow = fromRow;
      return { fromRow, caption, fault: index === scenes.length - 1 && ending !== "fine" ? ending : undefined };
    });
  }

  /** A node has its color from the board, or that of the first node in its group. */
  private listLanes(): Figure["lanes"] {
    const groups = Object.entries(this.story.groups);
    for (const [name, members] of groups) {
      const lanes = members.map((node) => this.findLane(node, `group "${name}"`));
      const areNeighbors = Math.max(...lanes) - Math.min(...lanes) < lanes.length;
      if (!areNeighbors) this.fail(`group "${name}"`, 'its nodes must be neighbors; reorder them with "lanes"');
    }

    return this.nodes.map((name) => {
      const [group, members] = groups.find(([, nodes]) => nodes.includes(name)) ?? [];
      return { name, group, color: this.run.nodes.indexOf(members?.[0] ?? name) };
    });
  }

  private listOmissions(): string[] {
    const count = new Set(this.story.skip).size;
    const activeLanes = new Set(this.layout.rows.flatMap(({ marks }) => marks.map(({ lane }) => lane)));
    const omitted = this.run.nodes.filter((node, lane) => activeLanes.has(lane) && !this.nodes.includes(node));
    if (count > 0) omitted.push(`${count} of the run's ${this.layout.rows.at(-1)?.number} events`);
    return omitted.length === 0 ? [] : [`Not shown: ${omitted.join(", ")}.`];
  }

  private findRowToSkip(event: number): number {
    const row = this.findRow(event, "skip");
    const { marks } = itemAt(this.layout.rows, row);
    const isNetworkFault = event > 0 && marks.length === 0;
    if (isNetworkFault || marks.some(({ kind }) => faultMarks.has(kind)))
      this.fail("skip", `event ${event} is a fault, which a figure must show`);
    return row;
  }

  /** Learners type the messages' names, so a label can't rename them. */
  private readLabels(): Map<string, string> {
    const known = new Set(this.layout.arrows.map(({ label }) => label));
    const labels = new Map(Object.entries(this.story.labels));
    for (const [label, short] of labels) {
      if (!known.has(label)) this.fail(`label "${label}"`, `no message has it; available: ${[...known].join(" · ")}`);
      const added = short.match(/\w+/g)?.find((word) => !label.includes(word));
      if (added) this.fail(`label "${label}"`, `a label can only be shortened, but "${added}" is new`);
    }
    return labels;
  }

  private describeMark({ kind, text, shortText = text, row, lane }: PlacedMark, recordRows: readonly number[]) {
    if (kind === "force" || kind === "write")
      return recordRows.includes(row) ? text.replace(`${kind}s `, "") : undefined;

    const { number = 0 } = itemAt(this.layout.rows, row);
    const actor = this.run.nodes[lane];
    const isReplaced = this.story.notes.some(({ event, node = actor }) => event === number && node === actor);
    return !isReplaced && (kind === "timer" || kind === "emit") ? shortText : undefined;
  }

  private addNote({ marks }: Figure, { key, event, node, note }: Storyboard["notes"][number]): void {
    const where = `note "${key}"`;
    const row = this.findRow(event, where);
    if (note === "") return;

    const lane = node === undefined ? undefined : this.findLane(node, where);
    const mark = marks.find(
      (mark) => mark.row === row && (lane === undefined ? mark.kind !== "blank" : mark.lane === lane),
    );
    if (!mark) this.fail(where, `event ${event} has no mark in the figure; say it in the caption`);
    mark.notes.unshift({ text: note, style: "note" });
  }

  private addValue({ marks }: Figure, { key, node, events, path, name }: Storyboard["values"][number]): void {
    const where = `value "${key}"`;
    const lane = this.findLane(node, where);
    const states = this.layout.rows.flatMap(({ steps, number = 0 }, row) => {
      const values = listValues(this.run, steps.find((step) => this.run.steps[step]?.node === node) ?? -1);
      return values ? { row, number, values, value: values.get(path) ?? "none" } : [];
    });

    const paths = new Set(states.flatMap(({ values }) => [...values.keys()]));
    const stray = events?.find((event) => !states.some(({ number }) => number === event));
    if (!paths.has(path)) this.fail(where, `${node} has no such value; available: ${[...paths].join(", ")}`);
    if (stray !== undefined)
      this.fail(where, `${node} has values only at events ${states.map(({ number }) => number).join(", ")}`);

    for (const [index, { row, number, value }] of states.entries()) {
      const isShown = events?.includes(number) ?? (index > 0 && value !== states[index - 1]?.value);
      const mark = marks.findLast((mark) => mark.row === row && mark.lane === lane && mark.side === undefined);
      const text = name.includes("{}") ? name.split("{}").join(value) : `${name} = ${value}`;
      if (isShown) mark?.notes.push({ text, style: "value" });
    }
  }

  private addSpan({ marks, spans }: Figure, { key, node, from, to, label }: Storyboard["spans"][number]): void {
    const where = `span "${key}"`;
    const lane = this.findLane(node, where);
    if (to !== undefined && to <= from) this.fail(where, "it must end after it starts");

    const findMark = (event: number) => {
      const row = this.findRow(event, where);
      const own = marks.findIndex((mark) => mark.row === row && mark.lane === lane && mark.side === undefined);
      if (own >= 0) return own;

      // The span depends on another node's event, so that one has to keep its place in time.
      const next = marks.findIndex((mark) => mark.row >= row);
      const index = next < 0 ? marks.length - 1 : next;
      itemAt(marks, index).order = "barrier";
      return index;
    };
    spans.push({ kind: "bar", lane, from: findMark(from), to: to === undefined ? undefined : findMark(to), label });
  }

  private findRow(event: number, where: string): number {
    const row = this.layout.rows.findIndex(({ number = 0 }) => number === event);
    if (row < 0) this.fail(where, `the run has no event ${event}; its last is ${this.layout.rows.at(-1)?.number ?? 0}`);
    return row;
  }

  private findLane(node: string, where: string, nodes = this.nodes): number {
    if (!nodes.includes(node)) this.fail(where, `there is no lane "${node}"; available: ${nodes.join(", ")}`);
    return nodes.indexOf(node);
  }

  private fail(where: string, problem: string): never {
    throw new Error(`${this.story.source}, ${where}: ${problem}`);
  }
}
