/** Code in the workbench's sandbox reaches neither the page nor its storage nor any machine. */
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { fileURLToPath } from "node:url";
import { withTimeout } from "@workbook/test-kit";
import { build } from "esbuild";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { startInSandbox } from "../../src/grader/sandbox.ts";
import { launch } from "./evidence.ts";

const sandbox = fileURLToPath(new URL("../../src/grader/sandbox.ts", import.meta.url));

let browser: Browser;
let server: Server;
/** The addresses that were asked for, in their order. */
const asked: string[] = [];
beforeAll(async () => {
  server = createServer(({ url = "" }, response) => {
    asked.push(url);
    response.writeHead(200, { "content-type": "text/html", "access-control-allow-origin": "*" }).end("<!doctype html>");
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  browser = await launch();
});
afterAll(async () => {
  await browser.close();
  server.close();
});

/** Runs in the sandbox: tries each way out, and tells which of them did not throw. */
const attempts = `
  const ways = {
    fetch: () => fetch(address + "fetch"),
    importScripts: () => importScripts(address + "script"),
    import: () => import(address + "module"),
    XMLHttpRequest: () => {
      const request = new XMLHttpRequest();
      request.open("GET", address + "request", false);
      request.send();
    },
    Worker: () => new Promise((resolve, reject) => {
      new Worker(address + "worker").onerror = reject;
    }),
    eval: () => (0, eval)("1"),
    Function: () => (() => {}).constructor("return 1")(),
    indexedDB: () => new Promise((resolve, reject) => {
      const opening = indexedDB.open("workbook");
      opening.onsuccess = resolve;
      opening.onerror = reject;
    }),
    caches: () => caches.open("workbook"),
  };
  const open = [];
  new BroadcastChannel("workbook").postMessage("heard");
  (async () => {
    for (const [name, attempt] of Object.entries(ways)) await (async () => attempt())().then(() => open.push(name), () => {});
    postMessage(open);
  })();`;

it("a submission can't escape the browser's sandbox", async () => {
  const page = await browser.newPage();
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  await page.goto(address);
  const options = { bundle: true, write: false, format: "iife", globalName: "sandbox" } as const;
  const { outputFiles } = await build({ ...options, entryPoints: [sandbox] });
  await page.addScriptTag({ content: outputFiles[0]!.text });
  const before = asked.length;
  const reply = page.evaluate(
    (script) =>
      new Promise<unknown>((resolve) => {
        const heard: unknown[] = [];
        new BroadcastChannel("workbook").onmessage = ({ data }) => heard.push(data);
        const { sandbox } = globalThis as unknown as { sandbox: { startInSandbox: typeof startInSandbox } };
        const worker = sandbox.startInSandbox(script);
        worker.port.onmessage = ({ data }) => resolve({ open: data, heard });
      }),
    `const address = ${JSON.stringify(address)};${attempts}`,
  );
  const found = await withTimeout("the sandboxed worker's reply", reply);
  expect(found).toEqual({ open: [], heard: [] });
  expect(asked.slice(before).filter((url) => url !== "/favicon.ico")).toEqual([]);
});
