/** The dashboard's child process that builds the site. A build gets its final name only once it's complete. */
import { existsSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { renameWithRetry } from "@workbook/launcher/internal/files";
import { runAsChild } from "@workbook/workbook/internal/serving/child";
import { buildsFolder, findBuild, fingerprintSite, stampName } from "@workbook/workbook/internal/site/site-sources";
import { generateReference } from "../typedoc/generate.ts";

const root = resolve(fileURLToPath(new URL("../../../..", import.meta.url)));
const builds = buildsFolder(root);
const stopped = new AbortController();

await runAsChild(buildSite, async () => stopped.abort());

async function buildSite({ fingerprint }: { fingerprint: string }): Promise<void> {
  Object.assign(process.env, { SITE_BASE: "/", SITE_MODE: "local" });
  await generateReference(root, stopped.signal);

  const draftName = `draft-${process.pid}`;
  const draft = join(builds, draftName);
  const { build } = await import("vitepress");
  await build(join(root, "docs"), {
    outDir: draft,
    onAfterConfigResolve(config) {
      config.tempDir = `${draft}-server`;
    },
  });

  const isStillNeeded = fingerprintSite(root) === fingerprint && findBuild(root, fingerprint) === undefined;
  if (!isStillNeeded) return remove(draftName);

  // These are outdated, or were stopped halfway.
  for (const name of readdirSync(builds)) if (name !== draftName) remove(name);
  writeFileSync(join(draft, stampName), fingerprint);
  renameWithRetry(draft, join(builds, fingerprint));
}

function remove(name: string): void {
  // The stamp goes first, so that half a site never counts as a build.
  const stamp = join(builds, name, stampName);
  if (existsSync(stamp)) rmSync(stamp);
  rmSync(join(builds, name), { recursive: true, force: true });
}
