/**
 * The entry point of the child process that runs learner code. It reads a bundle and requests from descriptor 3, and
 * responds on descriptor 4. It knows no property, no global state and no score, so it has nothing to forge.
 */
import { readSync, writeSync } from "node:fs";
import { StringDecoder } from "node:string_decoder";
import { setImmediate } from "node:timers/promises";
import type { Bundle } from "@workbook/compiler";
import { bundleSource } from "@workbook/compiler";
import {
  describeThrown,
  type Executor,
  type Input,
  inProcessExecutor,
  type LiveExecutor,
  type LiveRun,
  Refusal,
  type StepRequest,
  steppingExecutor,
} from "@workbook/harness";
import {
  type ChildCommand,
  type ChildRequest,
  type ChildResponse,
  createLineReader,
  handshake,
  isSuccess,
  withInputs,
} from "./messages.ts";
import { nodeHostEnvironment } from "./node-host.ts";

// Node.js defines these globals for a script that it reads from standard input. Hide them from the submission.
for (const name of ["require", "module", "exports", "__filename", "__dirname"])
  Reflect.deleteProperty(globalThis, name);

// Ctrl-C in a terminal reaches every process. This one exits when the grader closes the command pipe.
process.on("SIGINT", () => {});

/** The most requests to execute before responding, so that the grader's watchdog keeps seeing progress. */
const maxBatchSize = 32;
const readBufferBytes = 64 * 2 ** 10;

let bundle: Bundle | undefined;
/** The interned inputs of the open cluster. */
let inputs: Input[] = [];
let executor: LiveExecutor | Executor | undefined;
const runs = new Map<number, LiveRun>();

send(`${handshake}\n`);
void serve();

/**
 * Executes commands until the grader closes the pipe. Node's permission model denies sockets, and treats an inherited
 * pipe as one, so both pipes are accessed as files.
 */
async function serve(): Promise<void> {
  const buffer = Buffer.allocUnsafe(readBufferBytes);
  const decoder = new StringDecoder("utf8");
  const pendingCommands: ChildCommand[] = [];
  const feed = createLineReader((line) => pendingCommands.push(JSON.parse(line)));
  for (let length = readSync(3, buffer); length > 0; length = readSync(3, buffer)) {
    feed(decoder.write(buffer.subarray(0, length)));
    for (const command of pendingCommands.splice(0)) await runCommand(command);
    // The next read blocks the thread, so let Node.js report unhandled rejections first.
    await setImmediate();
  }
  process.exit();
}

/** Writes to the grader, or exits if it is gone. */
function send(lines: string): void {
  const bytes = Buffer.from(lines);
  try {
    for (let sent = 0; sent < bytes.length; ) sent += writeSync(4, bytes, sent);
  } catch {
    process.exit();
  }
}

async function runCommand(command: ChildCommand): Promise<void> {
  if (command.kind === "load") {
    bundle = command.bundle;
    return;
  }
  if (command.kind === "open" || command.kind === "replay") {
    runs.clear();
    inputs = [];
    const recordsPaths = command.kind === "replay";
    const createExecutor = recordsPaths ? steppingExecutor : inProcessExecutor;
    executor = bundle && createExecutor(bundleSource(bundle, command.cluster, { recordsPaths }), nodeHostEnvironment());
    return;
  }
  if (command.kind === "end") {
    runs.get(command.run)?.close();
    runs.delete(command.run);
    return;
  }
  inputs.push(...command.inputs);
  const requests = command.requests.map((request) => ("run" in request ? request : withInputs(request, inputs)));
  const batchSize = command.careful ? 1 : maxBatchSize;
  for (let from = 0; from < requests.length; from += batchSize) {
    const responses = await executeBatch(requests.slice(from, from + batchSize));
    send(responses.map((response) => `${JSON.stringify(response)}\n`).join(""));
    if (!isSuccess(responses.at(-1))) return;
  }
}

/**
 * Executes requests as a batch, so that shared values are checked only once. If that fails, retries them one by one.
 */
async function executeBatch(requests: readonly ChildRequest[]): Promise<ChildResponse[]> {
  const steps = requests.filter((request): request is StepRequest => !("run" in request));
  if (steps.length > 1 && steps.length === requests.length) {
    const results = await executor?.execute(steps).catch(() => undefined);
    if (results) return results.map((result) => ({ kind: "result", result }));
  }
  const responses: ChildResponse[] = [];
  for (const request of requests) {
    responses.push(await executeOne(request));
    if (!isSuccess(responses.at(-1))) break;
  }
  return responses;
}

async function executeOne(request: ChildRequest): Promise<ChildResponse> {
  try {
    if ("run" in request && executor && "begin" in executor) {
      const { run, node, input, fresh } = request;
      const liveRun = runs.get(run) ?? executor.begin({ fresh });
      runs.set(run, liveRun);
      return { kind: "step", step: await liveRun.step(node, input) };
    }
    const [result] = "run" in request ? [] : ((await executor?.execute([request])) ?? []);
    return result ? { kind: "result", result } : { kind: "broken", sentence: "no bundle was opened" };
  } catch (error) {
    if (error instanceof Refusal)
      return { kind: "refused", failure: { rule: error.rule, sentence: error.message, thrown: error.thrown } };
    return { kind: "broken", sentence: error instanceof Error ? error.message : describeThrown(error) };
  }
}
