/** The Vitest UI for the exercises: it runs requirements on demand and shows their diagrams. */
import { PassThrough } from "node:stream";
import { defineGrade } from "@workbook/course/internal/vitest/config";
import type { GradeSettings } from "@workbook/grading";
import { keepCtrlC } from "@workbook/grading/run";
import { createVitest, type Vitest } from "vitest/node";
import { pollEvery } from "../polling.ts";
import { startOnFreePort, uiPorts } from "../ports.ts";
import { print } from "../print.ts";
import { closeAndExit, dummyStdin, waitForSignal } from "../shutdown.ts";

const base = "/__vitest__/";

/** A running UI. */
export interface RunningUi {
  readonly url: string;
  /** Returns the URL of an exercise's page. Opening the page runs the requirements, unless they have run already. */
  run(exercise: string): Promise<string>;
  /** Stops serving, and ends all running tests. */
  close(): Promise<void>;
}

/**
 * Starts the UI on a free port of this machine.
 *
 * @param runsOnDemand true to run nothing until the user opens an exercise or saves its code; otherwise all
 * requirements run at once
 */
export function startUi(settings: GradeSettings, runsOnDemand: boolean): Promise<RunningUi> {
  return startOnFreePort(uiPorts, (port) => startUiAt(port, settings, runsOnDemand));
}

async function startUiAt(port: number, settings: GradeSettings, runsOnDemand: boolean): Promise<RunningUi> {
  const origin = `http://127.0.0.1:${port}`;
  const onVitestInit = keepCtrlC();
  const { test, server, ...vite } = defineGrade(settings);
  const vitest = await createVitest(
    "test",
    {
      ...test,
      config: false,
      watch: true,
      ui: true,
      uiBase: base,
      open: false,
      api: { host: "127.0.0.1", port, strictPort: true },
      reporters: [{ onInit: onVitestInit }],
    },
    { ...vite, server: { watch: { ...server?.watch, ...pollEvery(300) } }, logLevel: "silent", clearScreen: false },
    // The terminal belongs to the command that started the UI.
    { stdin: dummyStdin, stdout: new PassThrough().resume() },
  );

  // The page shows results and errors as they arrive.
  if (runsOnDemand) await listWithoutRunning(vitest);
  else vitest.start().catch(() => {});

  const url = origin + base;
  const run = async (exercise: string) => {
    const files = await vitest.globTestSpecifications();
    const first = files.find(({ moduleId }) => moduleId.endsWith(`/exercises/${exercise}/test/visible.test.ts`));
    return first ? `${url}#/?file=${first.taskId}` : url;
  };
  return { url, run, close: () => vitest.close() };
}

/**
 * Lists all test files as skipped. Vitest's option `standalone` would do that too, but its page forgets all results on
 * a reload.
 */
async function listWithoutRunning(vitest: Vitest): Promise<void> {
  await vitest.standalone();
  const files = (await vitest.globTestSpecifications()).map(({ moduleId }) => moduleId);
  vitest.state.clearFiles(vitest.getRootProject(), files);
  for (const file of [...vitest.state.filesMap.values()].flat()) Object.assign(file, { local: false, mode: "skip" });
}

/** Shows the requirements of a grade in the UI, until the user quits. */
export async function gradeInBrowser(settings: GradeSettings): Promise<void> {
  const ui = await startUi(settings, false);
  print(`Vitest UI: ${ui.url}\nCtrl-C stops it.\n`);
  await waitForSignal();
  await closeAndExit(ui.close());
}
