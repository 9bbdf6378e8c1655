/** Sums up a row for the board's compact form, in phrases that are short enough to fit a column uncut. */
import { itemAt, nodeEventNames } from "@workbook/harness/internal";
import type { Arrow, Layout } from "../layout/layout.ts";
import type { MarkKind, PlacedMark } from "../layout/rows.ts";
import { shortenNames } from "../printable.ts";
import type { RowSummary } from "./run.ts";

/** What a node can be seen to do, the most significant first. */
const actionKinds: readonly MarkKind[] = ["failure", "commit", "abort", "emit"];
const recordKinds: readonly MarkKind[] = ["force", "write"];
/** What can cause a step. The cause is the step's first mark. */
const triggerKinds: readonly MarkKind[] = ["arrival", "timer", ...nodeEventNames];

/** @param lastTimers what to say about the steps that leave a stuck node without a timer */
export function summarizeRow(layout: Layout, row: number, lastTimers: ReadonlyMap<number, string>): RowSummary {
  const { marks, number, steps } = itemAt(layout.rows, row);
  const [firstMark] = marks;
  const hasTrigger = number !== undefined && firstMark && triggerKinds.includes(firstMark.kind);
  const trigger = hasTrigger ? firstMark : undefined;

  const effects = marks.filter((mark) => mark !== trigger);
  const listTexts = (kinds: readonly MarkKind[]) => {
    const ranked = kinds.flatMap((kind) => effects.filter((mark) => mark.kind === kind));
    return [...new Set(ranked.map(({ text, shortText }) => shortenNames(shortText ?? text)))];
  };

  // "Then crashes" has to come last, or the node would seem to act after its crash.
  const crashes = effects.some(({ kind }) => kind === "crash");
  const actions = listTexts(crashes ? [...actionKinds, ...recordKinds, "crash"] : actionKinds);
  actions.push(...steps.flatMap((step) => lastTimers.get(step) ?? []));
  const records = crashes ? [] : listTexts(recordKinds);
  return {
    ...describeEvent(layout, row, trigger),
    ...(actions.length > 0 && { actions }),
    ...(records.length > 0 && { records }),
  };
}

function describeEvent({ rows, arrows }: Layout, row: number, trigger: PlacedMark | undefined): RowSummary {
  const { number, banner, marks } = itemAt(rows, row);
  if (number === undefined) return { event: "start" };
  if (banner !== undefined) return { event: banner };
  if (trigger && trigger.kind !== "arrival") return { event: shortenNames(trigger.text) };
  // A timer that the exercise's labels hide leaves no mark of its own.
  if (!trigger && marks.length > 0) return { event: "timer" };

  const duplicate = arrows.find(({ copiedInRow }) => copiedInRow === row);
  const kind = trigger ? "delivered" : "lost";
  const arrow = duplicate ?? arrows.find(({ end }) => end.kind === kind && end.row === row);
  if (!arrow) return { event: "nothing happens" };

  const label = shortenNames(arrow.label);
  const sender = arrow.from.lane;
  if (trigger) return { event: hasArrivedBefore(arrows, arrow, row) ? `${label} again` : label, sender };
  return { event: label, sender, actions: [duplicate ? "duplicated by the network" : "lost by the network"] };
}

/** A duplicate can overtake its original, so only the order of arrival says which of them is the repeat. */
function hasArrivedBefore(arrows: readonly Arrow[], arrow: Arrow, row: number): boolean {
  const identify = ({ from, to, label }: Arrow) => [from.lane, from.row, from.slot, to, label].join();
  const earlier = arrows.filter(({ end }) => end.kind === "delivered" && end.row < row);
  return earlier.some((other) => identify(other) === identify(arrow));
}
