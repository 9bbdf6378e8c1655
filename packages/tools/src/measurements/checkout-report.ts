/**
 * `npm run report` in `exercises/15-checkout-saga`: simulates busy days on your checkout or the reference solution, and
 * reports latencies.
 */

import { writeFileSync } from "node:fs";
import { markdownTable } from "@workbook/course/internal/pages/markdown";
import { inProcess, type Target } from "@workbook/grading";
import type { Cluster, Observed } from "@workbook/harness";
import { budgetNames, faultKinds } from "@workbook/harness/internal";
import { type SimulationProgress, simulate } from "@workbook/simulator";
import { readyCourse, root } from "@workbook/workbook";
import { Command } from "commander";
import { busyDayProfile } from "../../../../exercises/15-checkout-saga/test/faults.ts";
import { runCommand } from "../cli/run-command.ts";
import { print, showProgress } from "../cli/terminal.ts";
import { type CdfPlot, formatDuration, percentile, renderCdfPlot } from "./cdf-plot.ts";

interface Options {
  readonly solution?: boolean;
  readonly days: string;
  readonly svg?: string;
  readonly json?: boolean;
}

async function report({ solution, days, svg, json }: Options): Promise<void> {
  if (!solution) readyCourse(root);
  const target = solution ? ({ kind: "solution" } as const) : ({ kind: "submission" } as const);
  const measurement = await measure(root, target, Number(days), ({ runs, of, events }) => {
    if (!json) showProgress(`${runs} of ${of} days, ${events.toLocaleString("en-US")} events`);
  });
  const text = `${formatTable(measurement)}\n\n${describeMeasurement(measurement)}`;
  const plot = `${renderCdfPlot(toPlot(measurement))}\n`;
  if (svg !== undefined) writeFileSync(svg, plot);
  print(json ? JSON.stringify({ text, plot }) : text);
}

interface FinishedOrder {
  /** `completed`, or the reason why the order was cancelled. */
  readonly outcome: string;
  /** From placing the order until the customer is notified. */
  readonly ms: number;
}

interface Measurement {
  readonly days: number;
  readonly ordersADay: number;
  readonly orders: readonly FinishedOrder[];
  readonly faults: Readonly<Record<string, number>>;
}

const exerciseId = "15-checkout-saga";
const ordersADay = 500;
const nodes = ["customers", "orchestrator", "inventory", "payment", "shipping"];

/**
 * Simulates days, each with its own seed.
 * @throws Error if the checkout fails to run, or leaves an order unfinished
 */
async function measure(
  root: string,
  target: Target,
  days: number,
  onProgress: (progress: SimulationProgress) => void,
): Promise<Measurement> {
  // The executor creates the real nodes. Only their names are used here.
  const stubNodes = Object.fromEntries(nodes.map((id) => [id, () => ({})]));
  const params = { orders: ordersADay, perSecond: 25 };
  const cluster: Cluster = { name: "busy-day", params, nodes: stubNodes, inFlightCap: 5_000 };
  const executor = await inProcess({ root, exerciseId, target, cluster });
  const stopwatch = new Stopwatch();
  try {
    const observe = (event: Observed, atMs: number, seed: number) => stopwatch.observe(event, atMs, seed);
    const result = await simulate(cluster, { ...busyDayProfile, seeds: days, executor, observe, onProgress });
    if (result.violation) throw new Error(result.violation.sentence);
    if (stopwatch.finishedOrders.length !== days * ordersADay)
      throw new Error(`only ${stopwatch.finishedOrders.length} of ${days * ordersADay} orders finished`);
    return { days, ordersADay, orders: stopwatch.finishedOrders, faults: result.coverage.faults };
  } finally {
    await executor.close();
  }
}

class Stopwatch {
  readonly finishedOrders: FinishedOrder[] = [];
  private readonly placedAt = new Map<string, number>();

  observe(event: Observed, atMs: number, seed: number): void {
    if (event.node !== "customers") return;
    if (event.kind === "send") {
      const { type, order } = event.message as { readonly type: string; readonly order: string };
      const name = `${seed}/${order}`;
      if (type === "place" && !this.placedAt.has(name)) this.placedAt.set(name, atMs);
    }
    if (event.kind !== "emit") return;
    const { order, status, reason } = event.observation as { order: string; status: string; reason?: string };
    this.finishedOrders.push({ outcome: reason ?? status, ms: atMs - this.placedAt.get(`${seed}/${order}`)! });
  }
}

/** The orders with one outcome. */
interface Summary {
  readonly outcome: string;
  readonly count: number;
  /** The time that each order took, in milliseconds, shortest first. */
  readonly sorted: readonly number[];
}

/** Groups the orders by outcome: completed first, then by frequency. */
function groupByOutcome({ orders }: Measurement): Summary[] {
  const outcomes = [...new Set(orders.map(({ outcome }) => outcome))];
  const withOutcome = (outcome: string) => orders.filter((order) => order.outcome === outcome);
  const summaries = outcomes.map((outcome) => summarize(outcome, withOutcome(outcome)));
  return summaries.sort(
    (a, b) => Number(b.outcome === "completed") - Number(a.outcome === "completed") || b.count - a.count,
  );
}

function summarize(outcome: string, orders: readonly FinishedOrder[]): Summary {
  const sorted = orders.map(({ ms }) => ms).sort((a, b) => a - b);
  return { outcome, count: sorted.length, sorted };
}

function formatTable(measurement: Measurement): string {
  const rows = [...groupByOutcome(measurement), summarize("all", measurement.orders)].map(
    ({ outcome, count, sorted }) => {
      const share = `${((100 * count) / measurement.orders.length).toFixed(1)}%`;
      const times = [0.5, 0.9, 0.99, 1].map((part) => formatDuration(percentile(sorted, part)));
      const name = outcome === "completed" || outcome === "all" ? outcome : `cancelled: ${outcome}`;
      return [name, count.toLocaleString("en-US"), share, ...times];
    },
  );
  const head = ["outcome", "orders", "share", "p50 latency", "p90", "p99", "max"];
  return markdownTable(head, rows, ["---", ...Array(6).fill("---:")]);
}

function toPlot(measurement: Measurement): CdfPlot {
  return {
    title: "Order latency by outcome.",
    heading: "Share of orders finished, by outcome",
    axis: "virtual time from placing an order to learning its outcome",
    decades: [10, 100, 1_000, 10_000, 100_000],
    lines: groupByOutcome(measurement).map(({ outcome, count, sorted }) => {
      return { name: outcome, note: `${count.toLocaleString("en-US")} orders`, sorted };
    }),
  };
}

function describeMeasurement({ days, ordersADay, faults }: Measurement): string {
  const faultCounts = budgetNames.flatMap((kind) => {
    const count = faults[kind];
    if (count === undefined) return [];
    return `${count.toLocaleString("en-US")} ${count === 1 ? faultKinds[kind].noun : kind}`;
  });
  return `${days} days of ${ordersADay} orders each, with ${faultCounts.join(", ")}.`;
}

await runCommand(
  new Command("report")
    .description("Simulate busy days and report order outcomes and latencies as a table and a plot.")
    .option("--solution", "measure the reference solution instead of your code")
    .option("--days <count>", "the number of days to simulate, with 500 orders each", "40")
    .option("--svg <file>", "write the plot to this file")
    .option("--json", "print the table and plot as JSON")
    .action(report),
  { usesWork: false },
);
