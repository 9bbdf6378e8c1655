/**
 * Starts the system's Chromium, Firefox or WebKitGTK behind one small interface. Playwright drives only its own builds
 * of the last two, so they get WebDriver commands: WebKit over HTTP, and Firefox over its built-in Marionette socket,
 * because Debian has no geckodriver.
 *
 * WebKitGTK 2.50.6 occasionally crashes in its JIT compiler during a grade, with no known trigger or workaround. Its
 * WebDriver then reports "page crash or hang", and `dmesg` shows a segfault in `JITWorker`.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, writeFileSync } from "node:fs";
import { connect, type Socket } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { launch } from "@workbook/site/testing/launch-chromium";
import getPort from "get-port";

export interface Tab {
  goto(url: string): Promise<unknown>;
  /** Runs a self-contained function in the page. */
  evaluate<Argument, Result>(run: (argument: Argument) => Result, argument: Argument): Promise<Result>;
  screenshot(): Promise<Buffer>;
  close(): Promise<unknown>;
}

const host = "127.0.0.1";
const viewport = { width: 1280, height: 720 };
/** Only a watchdog: a slow machine must not fail the check. */
const timeoutMs = 600_000;

/** The argument is an empty folder for Firefox's profile. The others make their own. */
export const engines: Readonly<Record<string, (folder: string) => Promise<Tab>>> = {
  chromium: startChromium,
  firefox: startFirefox,
  webkit: startWebKit,
};

/** Polls until there is a value. */
export async function waitFor<T>(what: string, read: () => Promise<T | false | null | undefined>): Promise<T> {
  for (const end = Date.now() + timeoutMs; Date.now() < end; await sleep(200)) {
    const value = await read();
    if (value) return value;
  }
  throw new Error(`waited ${timeoutMs / 1000} s for ${what}`);
}

async function startChromium(): Promise<Tab> {
  const browser = await launch({ optimizesWasm: true });
  const page = await browser.newPage({ viewport });
  page.setDefaultTimeout(timeoutMs);

  return {
    goto: (url) => page.goto(url),
    evaluate: (run, argument) => page.evaluate(`(${run})(${JSON.stringify(argument)})`),
    screenshot: () => page.screenshot(),
    close: () => browser.close(),
  };
}

async function startFirefox(profile: string): Promise<Tab> {
  const port = await getPort({ host });
  // Without DNS, nothing leaves the machine.
  const preferences = `user_pref("marionette.port", ${port});\nuser_pref("network.dns.disabled", true);\n`;
  writeFileSync(join(profile, "user.js"), preferences);
  const close = startGroup(findProgram("firefox-esr"), ["--headless", "--marionette", "--profile", profile]);

  const socket = await connectWhenReady("Firefox", port);
  const packets = readPackets(socket);
  const send = async (command: string, parameters: object) => {
    const json = JSON.stringify([0, 0, `WebDriver:${command}`, parameters]);
    socket.write(`${Buffer.byteLength(json)}:${json}`);
    const [, , error, result] = (await packets.next()).value;
    if (error) throw new Error(`${error.error}: ${error.message}`);
    return result?.value;
  };
  const tab: Tab = {
    goto: (url) => send("Navigate", { url }),
    evaluate: (run, argument) => send("ExecuteScript", toScript(run, argument)),
    screenshot: async () => Buffer.from(await send("TakeScreenshot", { full: false }), "base64"),
    close,
  };

  // The first packet is a greeting.
  await packets.next();
  await send("NewSession", { timeouts: { script: timeoutMs } });
  await send("SetWindowRect", await measureWindow(tab));
  return tab;
}

/**
 * A packet of Marionette is its length in bytes, a colon, and JSON. One command is sent at a time, so one packet is
 * pending.
 */
async function* readPackets(socket: Socket) {
  let pending = Buffer.alloc(0);
  for await (const chunk of socket) {
    pending = Buffer.concat([pending, chunk]);
    const colon = pending.indexOf(":");
    const body = pending.subarray(colon + 1);
    if (colon < 0 || body.length < Number(pending.subarray(0, colon).toString())) continue;

    pending = Buffer.alloc(0);
    yield JSON.parse(body.toString());
  }
  throw new Error("Firefox closed the connection");
}

async function startWebKit(): Promise<Tab> {
  const port = await getPort({ host });
  const driver = [findProgram("WebKitWebDriver"), `--host=${host}`, `--port=${port}`];
  // WebKitGTK has no headless mode.
  const close = startGroup(findProgram("xvfb-run"), ["-a", "-s", "-screen 0 1440x1000x24", ...driver]);
  (await connectWhenReady("WebKitWebDriver", port)).destroy();

  const send = async (path: string, body?: object) => {
    const request = body && { method: "POST", body: JSON.stringify(body) };
    const response = await fetch(`http://${host}:${port}/session${path}`, request);
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${value.error}: ${value.message}`);
    return value;
  };
  const { sessionId } = await send("", { capabilities: { alwaysMatch: { timeouts: { script: timeoutMs } } } });
  const tab: Tab = {
    goto: (url) => send(`/${sessionId}/url`, { url }),
    evaluate: (run, argument) => send(`/${sessionId}/execute/sync`, toScript(run, argument)),
    screenshot: async () => Buffer.from(await send(`/${sessionId}/screenshot`), "base64"),
    close,
  };

  await send(`/${sessionId}/window/rect`, await measureWindow(tab));
  return tab;
}

function toScript(run: (argument: never) => unknown, argument: unknown) {
  return { script: `return (${run})(...arguments)`, args: [argument] };
}

/** The size of a window whose page has the size of the viewport. */
function measureWindow(tab: Tab): Promise<typeof viewport> {
  return tab.evaluate(({ width, height }) => ({ width, height: height + outerHeight - innerHeight }), viewport);
}

function connectWhenReady(name: string, port: number): Promise<Socket> {
  return waitFor(`${name} to start`, async () => {
    const socket = connect(port, host);
    try {
      await once(socket, "connect");
      return socket;
    } catch {
      return undefined;
    }
  });
}

/**
 * Starts a program in a process group of its own, and returns a function that ends the group. It also ends with this
 * process.
 */
function startGroup(program: string, args: readonly string[]): () => Promise<unknown> {
  const child = spawn(program, args, { stdio: "ignore", detached: true });
  const exited = once(child, "exit");
  const kill = () => {
    const isRunning = child.exitCode === null && child.signalCode === null;
    if (isRunning) process.kill(-child.pid!);
  };
  process.on("exit", kill);

  return () => {
    kill();
    return exited;
  };
}

function findProgram(name: string): string {
  const path = `/usr/bin/${name}`;
  if (existsSync(path)) return path;
  throw new Error(`${path} not found; on Debian, run: apt-get install firefox-esr webkit2gtk-driver xvfb xauth`);
}
