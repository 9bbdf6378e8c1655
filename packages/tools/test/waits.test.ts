/** The test kit's waits. */
import { spawn } from "node:child_process";
import { WatchedProcess, waitUntil, withTimeout } from "@workbook/test-kit";
import { expect, it } from "vitest";

const start = (code: string) => new WatchedProcess(spawn(process.execPath, ["-e", code]));

it("a wait that times out says what it waited for", async () => {
  const never = new Promise<never>(() => {});
  const options = { timeout: 10, readOutput: () => "starting" };
  const message = "Timed out after 0.01 s waiting for a reply. Its output:\nstarting";

  await expect(withTimeout("a reply", never, options)).rejects.toThrow(message);
  await expect(waitUntil("a reply", () => false, options)).rejects.toThrow(message);
  await expect(waitUntil("a reply", () => never, options)).rejects.toThrow(message);
});

it("a wait for output fails when the child exits, and quotes both streams", async () => {
  const program = start("console.log('starting'); console.error('no port'); process.exitCode = 3");

  await expect(program.waitForOutput(/ready/)).rejects.toThrow(
    /matches \/ready\/\. Its output:(?=.*starting).*no port/s,
  );
  expect(await program.waitForOutput(/start\w+/)).toBe("starting");
  expect(await program.waitForExit()).toBe(3);
});

it("a wait fails if the program can't be started", async () => {
  const program = new WatchedProcess(spawn("no-such-program"));
  await expect(program.waitForOutput(/ready/)).rejects.toThrow("spawn no-such-program ENOENT");
});
