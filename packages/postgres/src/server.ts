/**
 * Starts a fresh PostgreSQL server: its own database cluster in a folder, on a free loopback port, with full
 * durability.
 */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { chownSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import getPort from "get-port";
import { type Address, PostgresDatabase } from "./postgres-database.ts";
import type { SystemAccount } from "./system-account.ts";

export interface ServerOptions {
  /** The folder of `initdb` and `postgres`. */
  readonly programs: string;
  /** A new folder that only this server uses. */
  readonly folder: string;
  readonly account: SystemAccount | undefined;
  /** Overrides of the server's configuration parameters. */
  readonly settings?: Readonly<Record<string, string | number>>;
}

const host = "127.0.0.1";
const user = "workbook";
/** Generous timeouts, for a machine on which something hangs. */
const initTimeoutMs = 120_000;
const startTimeoutMs = 60_000;
const stopTimeoutMs = 5_000;
const pollMs = 50;
/** Another program may take a free port before the server does, so several are tried. */
const maxPortAttempts = 3;
/** How many characters of a server's stderr are kept. The first lines name the cause. */
const maxStderrLength = 4_000;

/** A running server, with one session. */
export class Server {
  readonly address: Address;
  readonly database: PostgresDatabase;
  private readonly process: ServerProcess;

  private constructor(address: Address, database: PostgresDatabase, process: ServerProcess) {
    this.address = address;
    this.database = database;
    this.process = process;
  }

  /**
   * Runs `initdb` and starts a server.
   * @throws Error with the server's stderr when it doesn't start
   */
  static async start(options: ServerOptions, signal: AbortSignal): Promise<Server> {
    const password = randomBytes(16).toString("hex");
    await runInitdb(options, password, signal);
    for (let attempt = 1; ; attempt++) {
      const port = await getPort({ host });
      const address = { host, port, user, password };
      const process = new ServerProcess(options, port);
      try {
        return new Server(address, await connectWhenReady(address, process, signal), process);
      } catch (error) {
        await process.stop();
        if (attempt === maxPortAttempts || !/address already in use|Address in use/i.test(String(error))) throw error;
      }
    }
  }

  /** Closes the session, stops the server, and waits for it to exit. */
  async stop(): Promise<void> {
    await this.database.close().catch(() => {});
    await this.process.stop();
  }
}

async function runInitdb(options: ServerOptions, password: string, signal: AbortSignal): Promise<void> {
  const { programs, folder, account } = options;
  const passwordFile = join(folder, "password");
  mkdirSync(folder, { mode: 0o700 });
  writeFileSync(passwordFile, password, { mode: 0o600 });
  if (account) for (const path of [folder, passwordFile]) chownSync(path, account.uid, account.gid);
  const args = [
    ["--pgdata", join(folder, "data")],
    ["--username", user],
    ["--auth", "scram-sha-256"],
    ["--pwfile", passwordFile],
    ["--encoding", "UTF8"],
    "--no-locale",
    // The empty cluster needs no fsync. Only the prepared transactions of later runs must be durable.
    "--no-sync",
  ].flat();
  const spawnOptions = { cwd: folder, env: cleanEnvironment(), ...account, timeout: initTimeoutMs, signal };
  await promisify(execFile)(join(programs, "initdb"), args, spawnOptions).catch(
    (error: Error & { stderr?: string }) => {
      throw new Error(`initdb failed: ${error.stderr?.trim() || error.message}`);
    },
  );
  rmSync(passwordFile);
}

async function connectWhenReady(
  address: Address,
  server: ServerProcess,
  signal: AbortSignal,
): Promise<PostgresDatabase> {
  const deadline = performance.now() + startTimeoutMs;
  while (!server.isReady) {
    signal.throwIfAborted();
    if (server.hasExited || performance.now() > deadline)
      throw new Error(`the server did not start: ${server.stderr.trim()}`);
    await sleep(pollMs);
  }
  return PostgresDatabase.connect(address);
}

/** Settings that make prepared transactions durable, and accept only local connections. */
function serverArguments(port: number, overrides: ServerOptions["settings"]): string[] {
  return Object.entries({
    max_prepared_transactions: 8,
    fsync: "on",
    synchronous_commit: "on",
    full_page_writes: "on",
    // For change data capture in exercise 17.
    wal_level: "logical",
    listen_addresses: host,
    port,
    unix_socket_directories: "",
    max_connections: 8,
    // Before version 12, the default of 10 replication connections would count against these 8.
    max_wal_senders: 0,
    // Some distributions write the server's messages into files.
    logging_collector: "off",
    log_line_prefix: "",
    shared_buffers: "16MB",
    ...overrides,
  }).flatMap(([name, value]) => ["-c", `${name}=${value}`]);
}

/** A clean environment, without variables such as PGPORT. Windows needs SystemRoot and TEMP to start any program. */
function cleanEnvironment(): NodeJS.ProcessEnv {
  const { PATH, SystemRoot, TEMP } = process.env;
  return { PATH, LC_ALL: "C", ...(SystemRoot ? { SystemRoot, TEMP } : {}) };
}

class ServerProcess {
  private readonly process: ChildProcess;
  private readonly exit: Promise<void>;
  stderr = "";
  hasExited = false;

  /** True if the server accepts sessions. */
  get isReady(): boolean {
    return !this.hasExited && this.stderr.includes("ready to accept connections");
  }

  constructor({ programs, folder, account, settings }: ServerOptions, port: number) {
    this.process = spawn(join(programs, "postgres"), ["-D", join(folder, "data"), ...serverArguments(port, settings)], {
      cwd: folder,
      env: cleanEnvironment(),
      ...account,
      stdio: ["ignore", "ignore", "pipe"],
      // Ctrl-C signals the whole process group, but the server must keep running until its sessions are closed.
      detached: process.platform !== "win32",
      windowsHide: true,
    });
    this.exit = new Promise((resolve) => {
      const end = () => {
        this.hasExited = true;
        resolve();
      };
      this.process.on("close", end);
      this.process.on("error", (error) => {
        this.stderr += error.message;
        end();
      });
    });
    this.process.stderr?.setEncoding("utf8").on("data", (text: string) => {
      this.stderr = (this.stderr + text).slice(0, maxStderrLength);
    });
  }

  /** Stops the server: SIGINT is PostgreSQL's fast shutdown, SIGQUIT its immediate one. */
  async stop(): Promise<void> {
    if (this.hasExited) return;
    this.process.kill("SIGINT");
    const quitTimer = setTimeout(() => this.process.kill("SIGQUIT"), stopTimeoutMs);
    const killTimer = setTimeout(() => this.process.kill("SIGKILL"), 2 * stopTimeoutMs);
    await this.exit;
    clearTimeout(quitTimer);
    clearTimeout(killTimer);
  }
}
