import { afterEach, expect, it, vi } from "vitest";
import { inTemporaryFolder } from "../src/temporary-folder.ts";

afterEach(() => {
  vi.unstubAllEnvs();
});

it("without a temporary folder, the error says how to set one", async () => {
  const variable = process.platform === "win32" ? "TEMP" : "TMPDIR";
  vi.stubEnv(variable, "/nowhere");
  const using = inTemporaryFolder("test-", async () => {});
  await expect(using).rejects.toThrow(`Set ${variable} to another folder.`);
});
