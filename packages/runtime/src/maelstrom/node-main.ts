/**
 * The program that Maelstrom starts. It reads messages from stdin, writes messages to stdout, and logs to stderr.
 * Options can also come from environment variables, because the caller may be unable to pass arguments.
 */
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { findRoot, type Target } from "@workbook/compiler";
import { Server } from "./server.ts";
import { StoreNode } from "./store-node.ts";

/** The timeout for a transaction. It's shorter than the five seconds that Maelstrom's clients wait. */
const transactionTimeoutMs = 4_000;

const help = `A node of exercise 05's store that speaks Maelstrom's protocol.
  --log DIR         folder for the logs, a new one for each test; or STORE_LOG in the environment
  --store DIR       folder with shard.ts and transaction-manager.ts instead of your src/; or STORE_DIR
  --solution        the reference; --mutant NAME, --variant NAME: others of the course
`;

// Ctrl-C in a terminal reaches every process, but only the parent should end this one.
process.on("SIGINT", () => {});

const { values } = parseArgs({
  options: {
    log: { type: "string" },
    store: { type: "string" },
    solution: { type: "boolean" },
    mutant: { type: "string" },
    variant: { type: "string" },
    help: { type: "boolean" },
  },
});

/**
 * Resolves a path from the folder in which Maelstrom was called, which shells keep in PWD. Maelstrom starts nodes in
 * the folder for temporary files.
 */
function resolveFromCaller(path: string): string {
  return resolve(process.env["PWD"] ?? "", path);
}

function parseTarget(): Target {
  const { solution, mutant, variant, store = process.env["STORE_DIR"] } = values;
  if (solution) return { kind: "solution" };
  if (mutant !== undefined) return { kind: "mutant", name: mutant };
  if (variant !== undefined) return { kind: "variant", name: variant };
  return store === undefined ? { kind: "submission" } : { kind: "submission", dir: resolveFromCaller(store) };
}

function serve(logFolder: string): void {
  const root = findRoot(fileURLToPath(new URL(".", import.meta.url)));
  const log = (message: string) => process.stderr.write(`${message}\n`);
  const onFault = (message: string) => {
    log(message);
    server.crash(message);
    // Waiting requests are answered before the process ends.
    setImmediate(() => process.exit(1));
  };
  const server = new Server({
    open: (init) =>
      StoreNode.open(init, {
        root,
        target: parseTarget(),
        folder: join(resolveFromCaller(logFolder), init.node_id),
        send: (...args) => server.sendToPeer(...args),
        onFault,
      }),
    send: (message) => process.stdout.write(`${JSON.stringify(message)}\n`),
    log,
    transactionTimeoutMs,
  });
  createInterface({ input: process.stdin })
    .on("line", (line) => server.receive(line))
    .on("close", () => process.exit());
}

const logFolder = values.log ?? process.env["STORE_LOG"];
if (values.help) process.stdout.write(help);
else if (logFolder === undefined) {
  process.stderr.write("specify a folder for the logs: --log DIR, or STORE_LOG=DIR in the environment\n");
  process.exitCode = 2;
} else serve(logFolder);
