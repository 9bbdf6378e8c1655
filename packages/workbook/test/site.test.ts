/** The built course site, as an installed course serves it. */

import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createTempFolder, getPage } from "@workbook/test-kit";
import { expect, it, onTestFinished } from "vitest";
import { startOnFreePort } from "../src/ports.ts";
import { serveBuiltSite } from "../src/site/server.ts";

it("responds to an unknown URL with the site's own 404 page", async () => {
  const folder = createTempFolder("built-");
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "index.html"), "home");
  writeFileSync(join(folder, "404.html"), "redirects");
  const site = await startOnFreePort([], (port) => serveBuiltSite(folder, port, "course=mine"));
  onTestFinished(() => site.close());
  const get = (path: string) => getPage(`${site.url}${path}`);
  expect(await get("")).toEqual([200, "home"]);
  expect(await get("api/moved.html")).toEqual([404, "redirects"]);
});
