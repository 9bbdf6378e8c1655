/** The `table` marker: generated tables and plots. */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { relativeUrl } from "@workbook/course/internal/pages/markdown";
import { exerciseIds } from "@workbook/grading";
import { runSource } from "@workbook/launcher";
import type { Measurement } from "../../tasks/measure.ts";
import { turboExecArgs } from "../../tasks/turbo.ts";
import { expectArgs, type GeneratedBlock, type Producer, type TableMaker } from "../producer.ts";
import { anomalies } from "./anomalies.ts";
import { gatheredCards } from "./card.ts";
import { courseTables } from "./course-tables.ts";

/** The crash points of a coordinator that sends its decision before logging it, as `npm run postgres` shows them. */
const crashPoints = fromMeasurement("crash-points", (output) => ({
  text: `\`\`\`text\n${output.trimEnd()}\n\`\`\``,
}));

const checkoutReport = fromMeasurement("checkout", (output, page) => {
  const alt = "The distribution of order latency, with one line for each outcome";
  return withPlot(JSON.parse(output), page, "exercises/15-checkout-saga/pictures/report.svg", alt);
});

const protocolCosts = fromMeasurement("costs", (output) => ({ text: JSON.parse(output).costs }));
const blockingWindows = fromMeasurement("costs", (output) => ({ text: JSON.parse(output).windows }));

const commitLatencies = fromMeasurement("costs", (output, page) => {
  const { latency: text, plot } = JSON.parse(output);
  const alt = "The distribution of transaction latency, with one line for each protocol";
  return withPlot({ text, plot }, page, "exercises/09-two-phase-versus-three-phase/pictures/latencies.svg", alt);
});

function withPlot(
  { text, plot }: { text: string; plot: string },
  page: string,
  file: string,
  alt: string,
): GeneratedBlock {
  return { text: `${text}\n\n![${alt}](${relativeUrl(page, file)})`, files: { [file]: plot } };
}

/** The arguments with which turbo takes a measurement, or restores it from its cache. */
export function toMeasureArgs(name: string): string[] {
  return ["@workbook/tools#measure", "--", name];
}

/** The output of a measurement that turbo has taken. */
export function readMeasurement(root: string, name: string): string {
  return readFileSync(join(root, "packages", "tools", ".workbook", `measured-${name}.txt`), "utf8");
}

/** The measurements that a lesson of this course shows. The others may need an exercise that isn't there. */
export function listShownMeasurements(root: string): string[] {
  const lessons = exerciseIds(root).map((id) => readFileSync(join(root, "exercises", id, "README.md"), "utf8"));
  const isShown = (name: string) => lessons.some((text) => text.includes(`<!-- table: ${name} -->`));
  const shownMakers = Object.entries(makers).filter(([name]) => isShown(name));
  return [...new Set(shownMakers.flatMap(([, { measurement }]) => measurement ?? []))];
}

/** A table made from the output of a measurement, which turbo caches. */
function fromMeasurement(name: Measurement, format: (output: string, page: string) => GeneratedBlock): TableMaker {
  return {
    needsSolutions: true,
    measurement: name,
    make(root, page) {
      execFileSync(...turboExecArgs(root, ...toMeasureArgs(name)));
      return format(readMeasurement(root, name), page);
    },
  };
}

/** A table that belongs to one lesson is the output of the program `tables/NAME.ts` in its solution. */
function findOwnTable(root: string, page: string, name: string): TableMaker | undefined {
  const [, id = ""] = page.split("/");
  const program = join(root, "solutions", id, "tables", `${name}.ts`);
  if (!existsSync(program)) return undefined;
  const run = () => execFileSync(process.execPath, [runSource, program], { encoding: "utf8" });
  return { needsSolutions: true, make: () => ({ text: run().trimEnd() }) };
}

/** The tables that any page can show, by name. */
const makers: Readonly<Record<string, TableMaker>> = {
  ...courseTables,
  anomalies,
  "blocking-windows": blockingWindows,
  cards: gatheredCards,
  "checkout-report": checkoutReport,
  "commit-latencies": commitLatencies,
  "crash-points": crashPoints,
  "protocol-costs": protocolCosts,
};

export const table: Producer = {
  name: "table",
  usage: "table: NAME",
  isBlock: true,
  needsSolutions: ({ args: [name = ""] }) => makers[name]?.needsSolutions ?? true,
  isMeasured: ({ args: [name = ""] }) => makers[name]?.measurement !== undefined,
  produce(marker, { root, page }) {
    expectArgs(table, marker, 1);
    const [name = ""] = marker.args;
    const maker = makers[name] ?? findOwnTable(root, page, name);
    if (!maker) throw new Error(`there is no table "${name}"; available: ${Object.keys(makers).sort().join(", ")}`);
    return maker.make(root, page);
  },
};
