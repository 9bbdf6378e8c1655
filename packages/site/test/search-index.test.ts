/**
 * How pages are rendered for the search index.
 *
 * @module-tag repository
 */
import { join } from "node:path";
import { findRoot } from "@workbook/grading";
import { expect, it } from "vitest";
import { configureSearch } from "../src/search.ts";

const root = findRoot(import.meta.dirname);

it("the event loop gets a turn between two pages, so the dashboard can read its keys", async () => {
  const { _render } = configureSearch(root);
  const events: string[] = [];
  const render = (source: string) => {
    events.push(source);
    setImmediate(() => events.push("turn"));
    return source;
  };
  const env = { path: join(root, "docs", "COURSE.md"), relativePath: "COURSE.md", cleanUrls: true };
  const sources = ["first", "second", "third"];

  const pages = sources.map((source) => _render!(source, env, { render } as never));

  expect(await Promise.all(pages)).toEqual(sources);
  expect(events).toEqual(["first", "turn", "second", "turn", "third"]);
});
