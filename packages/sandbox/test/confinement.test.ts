/**
 * The protection of each level against code that has got past all checks inside the process. The scripts here run
 * outside those checks.
 *
 * @module-tag thorough
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { WatchedProcess, withTimeout } from "@workbook/test-kit";
import { describe, expect, test } from "vitest";
import { type Launch, launchAt, levels, type SandboxLevel } from "../src/confinement.ts";
import { probeLevels } from "../src/probe.ts";
import { seccompFilter } from "../src/seccomp.ts";
import { spawnSandboxed } from "../src/start-process.ts";

const probes = await probeLevels();
const has = (level: SandboxLevel) => probes.some((probe) => probe.level === level && probe.available);

/** Runs a script at a level as if Node refused nothing, and returns its answer. */
async function runAtLevel(level: SandboxLevel, script: string): Promise<string> {
  const launch = launchAt(level);
  const free: Launch = { ...launch, args: launch.args.filter((flag) => !/^--(experimental-)?permission$/.test(flag)) };
  const { process, code, replies } = spawnSandboxed(free);
  let answer = "";
  replies.setEncoding("utf8").on("data", (piece: string) => {
    answer += piece;
  });
  code.end(`
    const say = (text) => new (require("node:net").Socket)({ fd: 4, readable: false, writable: true }).end(String(text));
    const tried = (what) => { try { return what() } catch (error) { return error.code ?? error.message } };
    ${script}`);
  await withTimeout("the sandboxed script to exit", once(process, "close"), { readOutput: () => answer });
  return answer;
}

/** A file that every user of this machine may read. */
function canary(): string {
  const file = join(tmpdir(), `canary-${process.pid}.txt`);
  writeFileSync(file, "seen", { mode: 0o644 });
  return file;
}

/** Lets a script at a level connect to a server of this test, and counts the connections. */
async function callFrom(level: SandboxLevel): Promise<{ answer: string; calls: number }> {
  let calls = 0;
  const server = createServer(() => calls++).listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as { port: number };
  const answer = await runAtLevel(
    level,
    `require("node:net").connect(${port}, "127.0.0.1").on("error", (e) => say(e.code)).on("connect", () => say("connected"))`,
  );
  server.close();
  return { answer, calls };
}

/**
 * Starts idle processes of the user that also runs submissions. Writes a line when all are there; they end with its
 * input.
 */
function sleepers(count: number): ChildProcess {
  const { uid, gid } = launchAt("A");
  const script = `for n in $(seq ${count}); do sleep 60 & all="$all $!"; done; echo there; read line; kill $all; wait`;
  const user = { ...(uid === undefined ? {} : { uid }), ...(gid === undefined ? {} : { gid }) };
  return spawn("sh", ["-c", script], { ...user, stdio: ["pipe", "pipe", "ignore"] });
}

/** Asks for five gigabytes that are not on V8's heap. */
const filling = `say(tried(() => {
  const kept = [];
  for (let n = 0; n < 40; n++) kept.push(Buffer.alloc(2 ** 27, 1));
  return kept.length;
}))`;

describe("the sandbox levels", () => {
  test("are tried from strongest to weakest, and report what is missing", () => {
    expect(probes.map(({ level }) => level)).toEqual(levels);
    for (const { available, missing } of probes) expect(available).toBe(missing === "");
    expect(has("D")).toBe(true);
  });

  test("are verified with a canary, which is visible without a sandbox", async () => {
    expect(
      await runAtLevel("D", `say(tried(() => require("node:fs").readFileSync(${JSON.stringify(canary())}, "utf8")))`),
    ).toBe("seen");
  });

  test("need a system call filter for the machine's architecture", () => {
    expect(() => seccompFilter("mips")).toThrowErrorMatchingInlineSnapshot(
      `[Error: there is no system call filter for mips, so level A isn't available]`,
    );
    expect(seccompFilter("arm64")).not.toEqual(seccompFilter("x64"));
  });
});

describe.runIf(has("A"))("at level A, which needs bubblewrap", () => {
  test("the host's files are invisible, and no file can be created", async () => {
    const file = JSON.stringify(canary());
    expect(await runAtLevel("A", `say(tried(() => require("node:fs").readFileSync(${file}, "utf8")))`)).toBe("ENOENT");
    const top = await runAtLevel(
      "A",
      `say(require("node:fs").readdirSync("/").filter((name) => !/^(lib|usr)/.test(name)))`,
    );
    expect(top).toBe("node");
    expect(await runAtLevel("A", `say(tried(() => require("node:fs").writeFileSync("/x", "x")))`)).toBe("EROFS");
    expect(await runAtLevel("A", `say(tried(() => require("node:fs").readdirSync("/proc")))`)).toBe("ENOENT");
  });

  test("no process can be started, and other processes are invisible", async () => {
    expect(await runAtLevel("A", `say(require("node:child_process").spawnSync("/node", ["-v"]).error?.code)`)).toBe(
      "EPERM",
    );
    expect(await runAtLevel("A", `say(tried(() => process.kill(${process.pid}, 0)))`)).toBe("ESRCH");
    expect(await runAtLevel("A", "say(process.getuid() + ' ' + Object.keys(process.env))")).toBe("65534 PWD");
  });

  test("network connections fail, even to this machine", async () => {
    expect(await callFrom("A")).toEqual({ answer: "EPERM", calls: 0 });
  });

  test("off-heap memory is limited", async () => {
    expect(await runAtLevel("A", filling)).toMatch(/allocation|^$/i);
  });

  test("threads are limited, without counting those of the user's other programs", async () => {
    const others = new WatchedProcess(sleepers(300));
    await others.waitForOutput(/there/);
    try {
      const limit = await runAtLevel("A", "say(process.report.getReport().userLimits.max_user_processes.hard)");
      expect(Number(limit)).toBeLessThanOrEqual(256);
      expect(Number(limit)).toBeGreaterThan(0);
    } finally {
      others.child.stdin?.end();
      await others.waitForExit();
    }
  });
});

describe.runIf(has("B"))("at level B, which needs podman", () => {
  test("the host's files are invisible, and no file can be created", async () => {
    const file = JSON.stringify(canary());
    expect(await runAtLevel("B", `say(tried(() => require("node:fs").readFileSync(${file}, "utf8")))`)).toBe("ENOENT");
    for (const place of ["/x", "/var/x", "/dev/shm/x"])
      expect(await runAtLevel("B", `say(tried(() => require("node:fs").writeFileSync("${place}", "x")))`)).toMatch(
        /^E/,
      );
  });

  test("the code runs as the user nobody, and other processes are invisible", async () => {
    expect(await runAtLevel("B", "say(process.getuid() + ' ' + process.pid)")).toBe("65534 1");
    const seen = `require("node:fs").readdirSync("/proc").filter((name) => /^[0-9]+$/.test(name))`;
    expect(await runAtLevel("B", `say(${seen})`)).toBe("1");
  });

  test("network connections fail, even to this machine", async () => {
    expect(await callFrom("B")).toEqual({ answer: "ECONNREFUSED", calls: 0 });
  });

  test("off-heap memory is limited", async () => {
    expect(await runAtLevel("B", filling)).toMatch(/allocation|^$/i);
  });
});

describe.runIf(has("C"))("at level C, which needs root", () => {
  test("the code runs as another user, who owns no files", async () => {
    const [uid, write] = (
      await runAtLevel(
        "C",
        `say(process.getuid() + " " + tried(() => require("node:fs").writeFileSync("/etc/x", "x")))`,
      )
    ).split(" ");
    expect(Number(uid)).toBeGreaterThanOrEqual(61_000);
    expect(write).toBe("EACCES");
  });
});
