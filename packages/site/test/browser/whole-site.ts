/** Builds and serves the course site for the browser's tests. */

import type { Browser } from "playwright-core";
import { afterAll, beforeAll } from "vitest";
import { buildSite, dist, type ServedSite, serveSite } from "../../src/testing/built-site.ts";
import { launch } from "./evidence.ts";
import { withReviewPage } from "./secrets.ts";

/** A browser, and the site that it visits. */
export interface Visit {
  readonly browser: Browser;
  readonly site: ServedSite;
}

/**
 * All test files share one process, so the first one builds for all. With `SKIP_BUILD=1`, they test what `npm run docs`
 * last built.
 */
let built = process.env["SKIP_BUILD"] ? Promise.resolve() : undefined;

/** Serves the site and starts a browser before the tests of a file, and ends both after them. */
export function visitSite(begin: (visit: Visit) => void): void {
  let visit: Visit | undefined;
  beforeAll(async () => {
    built ??= withReviewPage(buildSite);
    await built;
    visit = { site: await serveSite(dist), browser: await launch() };
    begin(visit);
  });
  afterAll(async () => {
    await visit?.browser.close();
    visit?.site.close();
  });
}
