/** Draws a run with its story, after checking that it's still the run that the story was written for. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { narrate, narrateRun } from "@workbook/diagram";
import { drawFigure } from "@workbook/diagram/internal/figure";
import type { Trace } from "@workbook/harness";
import { findFailedCall } from "@workbook/harness/internal";
import { omitRepeatWording } from "../migrations/repeat-wording.ts";
import { buildStoryFigure } from "./story-figure.ts";
import type { Storyboard } from "./storyboard.ts";

/**
 * Returns nothing for a function's call, which has no events.
 *
 * @param textFile the run as text, from when it was last drawn
 * @throws Error if the story doesn't fit the run
 */
export function drawStory(run: Trace, storyboard: Storyboard, root: string, textFile: string): string | undefined {
  if (findFailedCall(run)?.hasRun === false) return undefined;

  const figure = buildStoryFigure(run, storyboard);
  const events = listEvents(run);
  const oldEvents = readEvents(join(root, textFile)) ?? events;
  const hasChanged = (event: string, index: number) =>
    omitRepeatWording(event) !== omitRepeatWording(oldEvents[index] ?? "");
  const row = [...events, ""].findIndex(hasChanged);
  if (row < 0) return drawFigure(figure, { width: 760, metadata: { ...narrateRun(run), figure } }).markup;

  const scene = storyboard.scenes[figure.scenes.findLastIndex(({ fromRow }) => fromRow <= row)];
  const lines = [
    `${storyboard.source}, scene "${scene?.key}": the run has changed`,
    `was: ${oldEvents[row] ?? "the end of the run"}`,
    `now: ${events[row] ?? "the end of the run"}`,
    `If the story still holds, delete ${textFile} and run npm run check -- --write`,
  ];
  throw new Error(lines.join("\n  "));
}

/** A numbered line for each event. The nodes' starts are number 0, so that the numbering matches the diagram. */
export function listEvents(run: Trace): string[] {
  return narrate(run).map(
    ({ number = 0, time, text }) => `${number}. ${time === undefined ? text : `At ${time}: ${text}`}`,
  );
}

function readEvents(path: string): string[] | undefined {
  if (!existsSync(path)) return undefined;
  const lines = readFileSync(path, "utf8").split(/\r?\n/);
  return lines.slice(0, lines.indexOf(""));
}
