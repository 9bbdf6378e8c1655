/** Links to the course's own packages in a learner's folder. */

import { mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { copyRecursive } from "@workbook/launcher/internal/files";
import { canLinkFolders, createTempFolder } from "@workbook/test-kit";
import { beforeEach, expect, it } from "vitest";

const { linkPackages } = createRequire(import.meta.url)("../setup/link-packages.cjs") as {
  linkPackages(root: string): void;
};

let scratch: string;
beforeEach(() => {
  scratch = createTempFolder("links-");
});

it.runIf(canLinkFolders)(
  "in a copied folder, package links point to the copy instead of the original (needs links)",
  () => {
    const place = join("node_modules", "distributed-transactions-workbook");
    const old = join(scratch, "old");
    const copy = join(scratch, "copy");
    const launcher = join(old, place, "packages", "launcher");
    mkdirSync(launcher, { recursive: true });
    writeFileSync(join(launcher, "package.json"), '{ "name": "@workbook/launcher" }');
    linkPackages(join(old, place));
    // A copy keeps the links as they are. Windows lets anybody move a junction, but not copy it as a link.
    renameSync(old, copy);
    copyRecursive(join(copy, place, "packages", "launcher"), launcher);
    writeFileSync(join(launcher, "version"), "old");
    writeFileSync(join(copy, place, "packages", "launcher", "version"), "new");

    linkPackages(join(copy, place));
    const linked = join(copy, place, "node_modules", "@workbook", "launcher", "version");
    expect(readFileSync(linked, "utf8")).toBe("new");
  },
);
