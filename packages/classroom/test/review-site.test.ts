/**
 * What the server of `review` refuses, and where the pages show comments.
 *
 * @module-tag thorough
 */
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { findRoot } from "@workbook/grading";
import { namesAt } from "@workbook/intake/internal";
import { writeFiles } from "@workbook/test-kit";
import { expect, onTestFinished, test } from "vitest";
import { classFolder } from "../src/index.ts";
import { renderComment } from "../src/report/markup.ts";
import { ReviewSite } from "../src/server/review-site.ts";
import { classWithBugs, markup } from "./class-with-bugs.ts";
import { bodyOf, keyFor, task } from "./graded-class.ts";

const root = findRoot(import.meta.dirname);
const place = { hash: "ann", file: "shop.ts", from: 2, to: 3 };
const lineComment = { kind: "line-comment", student: "ann", task, id: "one", text: "Why twice?", place };

async function serve(dir = classWithBugs()) {
  const site = new ReviewSite(root, dir, "key");
  const server = createServer((...args) => site.handle(...args)).listen(0, "127.0.0.1");
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;

  // `fetch` would normalize the path, and set the host.
  const send = async (path: string, body?: object, more: object = {}) => {
    const headers = { "content-type": "application/json", ...more };
    const sent = request({ host: "127.0.0.1", port, path: `/key/${path}`, method: body ? "POST" : "GET", headers });
    const [response] = await once(sent.end(JSON.stringify(body)), "response");
    return { status: response.statusCode, headers: response.headers, body: await text(response) };
  };
  return { dir, send };
}

test.each([
  "../class.json",
  "instructor/../../class.json",
  "uploads/..%2Fclass.json",
  "students/..%2F..%2Froster.csv",
  "instructor/constructor.html",
  "debrief/__proto__.html",
])("%s is not served", async (path) => {
  const { send } = await serve();
  expect((await send(path)).status).toBe(404);
});

test("no response is stored or names its URL, and only a page with controls may connect", async () => {
  const { send } = await serve();
  for (const path of ["index.html", "instructor/ann.html", "students/ann.html", "similarity.html", "nothing"]) {
    const { headers, body } = await send(path);
    expect(headers).toMatchObject({ "cache-control": "no-store", "referrer-policy": "no-referrer" });
    expect(body.includes("connect-src"), path).toBe(path.startsWith("in"));
  }
});

test.each([
  { name: "from a file", headers: { origin: "null" }, status: 403 },
  { name: "from another port", headers: { origin: "http://127.0.0.1:1" }, status: 403 },
  { name: "under another host's name", headers: { host: "example.org" }, status: 403 },
  { name: "from a form", headers: { "content-type": "text/plain" }, status: 415 },
  { name: "above the limit for a comment", more: { text: "x".repeat(10_001) }, status: 400 },
  { name: "above the limit for a body", more: { text: "x".repeat(1_100_000) }, status: 413 },
  { name: "of an unknown kind", more: { kind: "other" }, status: 400 },
])("a decision $name is refused", async ({ headers, more, status }) => {
  const { dir, send } = await serve();
  expect((await send("api/decisions", { ...lineComment, ...more }, headers)).status).toBe(status);
  expect(namesAt(dir)).not.toContain("line-comments.jsonl");
  expect((await send("students/ann.html")).body).not.toContain('class="gathered"');
});

test("a draft about somebody who isn't in the class is dropped", async () => {
  const { dir, send } = await serve();
  for (const student of ["ann", "forgotten", "../../ann"])
    expect((await send("api/drafts", { id: randomUUID(), student, form: {} })).status).toBe(200);
  expect(namesAt(classFolder(dir).drafts)).toEqual(["ann.json"]);
  expect(namesAt(dir)).not.toContain("ann.json");
});

test("after a resubmission, a comment is shown with the lines that it quoted, and beside none", async () => {
  const { dir, send } = await serve();
  await send("api/decisions", lineComment);
  expect((await send("students/ann.html")).body).toMatch(/line3<?[^\n]*<li class="note"/);

  const collected = readFileSync(classFolder(dir).collected, "utf8");
  writeFiles(dir, {
    "collected.json": collected.replace(
      '"hash":"ann"',
      '"attempts":[{"source":"","hash":"ann","files":[],"leftOut":[],"problems":[]}],"hash":"again"',
    ),
    "gradebook.json": readFileSync(classFolder(dir).gradebook, "utf8").replace(keyFor("ann"), keyFor("again")),
  });
  const page = bodyOf((await send("students/ann.html")).body);
  expect(page).toContain('<ol class="code"');
  expect(page).toContain('another version</dt><dd><pre>line2();\nline3();</pre><div class="comment">Why twice?');
  expect(page).not.toContain('class="note');
});

test("the form says that a comment on a group's code reaches every member, and the group's page has only that", async () => {
  const dir = classWithBugs();
  const { collected, gradebook } = classFolder(dir);
  writeFiles(dir, {
    "collected.json": readFileSync(collected, "utf8").replace(
      /"source":"","hash":"(ann|cyd)"/g,
      '"source":"team.zip","hash":"ann"',
    ),
    "gradebook.json": readFileSync(gradebook, "utf8").replace(keyFor("cyd"), keyFor("ann")),
  });
  const { send } = await serve(dir);
  expect((await send("instructor/ann.html")).body).toContain("so every member gets this: Ann; Cyd.");

  await send("api/decisions", lineComment);
  await send("api/decisions", { kind: "comment", student: "ann", task, text: "See me." });
  expect((await send("students/ann.html")).body).toMatch(/See me\..*Why twice\?/s);
  for (const member of ["ann", "cyd"]) {
    const { body } = await send(`feedback/${task}/${member}.html`);
    expect(body).toMatch(/<h1>Your group.*Why twice\?/s);
    expect(body).not.toContain("See me");
  }
});

test("a file's name stays text in the pages with controls", async () => {
  const dir = classWithBugs();
  writeFiles(join(classFolder(dir).submission("ann", task)), { "'&lt;.ts": markup });
  const { body } = await (await serve(dir)).send("instructor/ann.html");
  expect(body).toContain('data-path="&#39;&amp;lt;.ts"');
  expect(body).not.toContain("<i id=injected>");
});

test("a comment's only markup is code", () => {
  expect(renderComment("Use `Set<id>`, *not* [this](x):\n```ts\nvotes++;\n```\n<b>").text).toBe(
    '<div class="comment">Use <code>Set&lt;id&gt;</code>, *not* [this](x):<pre>votes++;</pre>&lt;b&gt;</div>',
  );
});
