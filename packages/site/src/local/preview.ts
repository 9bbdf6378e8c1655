/** The dashboard's child process that serves pages from their sources, until the site is built. */
import type { AddressInfo } from "node:net";
import { fileURLToPath } from "node:url";
import { programFile } from "@workbook/launcher";
import { runAsChild } from "@workbook/workbook/internal/serving/child";
import { loopback } from "@workbook/workbook/internal/serving/loopback";

/** What a lesson loads. Compiling it ahead keeps this process busy while the browser is. */
const lessonModules = [
  "theme/index.ts",
  "workbench/lesson/split-view.vue",
  "workbench/workbench-panel.vue",
  "workbench/workbench.ts",
];

await runAsChild(async ({ script }: { script: string }) => {
  process.setSourceMapsEnabled(false);
  // VitePress loads config.ts itself.
  Object.assign(process.env, { SITE_BASE: "/", SITE_MODE: "preview", SITE_SCRIPT: script });

  const bundlingConfig = programFile(new URL("../config.ts", import.meta.url));
  const [{ createServer }] = await Promise.all([import("vitepress"), bundlingConfig]);

  // It needs no watcher, because the dashboard replaces this process when a source changes.
  const docs = fileURLToPath(new URL("../../../../docs", import.meta.url));

  const { httpServer, warmupRequest } = await createServer(docs, { host: loopback, watch: null });
  if (!httpServer) throw new Error("VitePress has made no HTTP server");

  await new Promise<void>((resolve) => httpServer.listen(0, loopback, resolve));
  for (const path of lessonModules) void warmupRequest(`/packages/site/src/${path}`);
  return (httpServer.address() as AddressInfo).port;
});
