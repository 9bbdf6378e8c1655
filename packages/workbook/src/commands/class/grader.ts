/** `grader`: grades submissions from a queue, which any number of machines can share. */
import { once } from "node:events";
import { Command } from "commander";
import { abortOnSignal } from "../../processes/shutdown.ts";
import { addGradingOptions, type ClassOptions, configureGraders } from "./grading.ts";
import { print } from "./messages.ts";

export function graderCommand(): Command {
  const command = new Command("grader").description("Grade the submissions in a queue, until you stop it.");
  return addGradingOptions(command).action(serve);
}

async function serve(options: ClassOptions): Promise<void> {
  const { requireQueue, serveQueue } = await import("@workbook/classroom");
  if (options.queue === undefined)
    throw new Error("pass --queue with the URL of the Redis server that holds the class's queue");
  if (options.jobs === 0) throw new Error("--jobs must be 1 or more");
  await requireQueue(options.queue);

  let gradedCount = 0;
  const stop = abortOnSignal();
  const stopServing = serveQueue(await configureGraders(options), ({ task, verdict }) => {
    gradedCount++;
    print(`${gradedCount} ${task}: ${verdict}\n`);
  });

  print(`Grading from ${options.queue}; press Ctrl-C to stop.\n`);
  if (!stop.aborted) await once(stop, "abort");
  await stopServing();
  process.exit();
}
