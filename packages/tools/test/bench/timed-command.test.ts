/** The benchmark adds up the processor time of a command and of what the command starts. */
import { isUnix } from "@workbook/test-kit";
import { expect, it } from "vitest";
import { timeCommand } from "../../src/bench/timed-command.ts";

/** A program that works for a tenth of a second of processor time in a process of its own. */
const busy = `
const { spawnSync } = require("node:child_process");
const work = "while (process.cpuUsage().user < 1e5);";
process.stdout.write("begins\\n");
spawnSync(process.execPath, ["-e", work]);
process.exit(3);`;

it.runIf(isUnix)(
  "a command's time includes its child processes, and its output and exit code are preserved (needs Unix)",
  async () => {
    const { exit, output, processorSeconds } = await timeCommand([process.execPath, "-e", busy]);
    expect(exit).toBe(3);
    expect(output).toMatch(/^begins\n/);
    expect(processorSeconds).toBeGreaterThanOrEqual(0.1);
  },
);
