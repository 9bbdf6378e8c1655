/** The recorder behind the manual's pictures of a terminal. */
import { expect, it } from "vitest";
import { TerminalRecording } from "../src/screenshots/terminal-recording.ts";

it.runIf(process.platform === "linux")("a recording has what the program printed last (needs Linux)", async () => {
  const recording = new TerminalRecording("echo first; echo last", ".", { columns: 20, rows: 3 });
  await recording.end();

  expect(recording.screens.at(-1)?.flat()).toMatchObject([{ text: "first" }, { text: "last" }]);
});

it.runIf(process.platform === "linux")("a wait quotes the screen if the program ends first (needs Linux)", async () => {
  const recording = new TerminalRecording("echo first", ".", { columns: 20, rows: 3 });
  await recording.end();

  await expect(recording.waitForText("last")).rejects.toThrow(/the screen to show last\. Its output:\nfirst/);
});
