/**
 * A command that is interrupted: its child runs the shell script in the argument or, without one, the command signals
 * itself. Another SIGINT arrives while it cleans up.
 */
import { spawn } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { exitOnInterrupt, trackChild } from "../../src/cli/interrupt.ts";
import { print } from "../../src/cli/terminal.ts";

exitOnInterrupt(() => {
  process.kill(process.pid, "SIGINT");
  print("cleaned up");
});

const script = process.argv[2];
if (script === undefined) {
  process.kill(process.pid, "SIGINT");
  await sleep(600_000);
} else {
  trackChild(spawn("sh", ["-c", script], { stdio: "ignore" }));
}
