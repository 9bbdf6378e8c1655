/** Runs commands with a given version of Node.js and of npm. */

import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { WatchedProcess, waitUntil } from "@workbook/test-kit/waits";
import { trackChild } from "../../cli/interrupt.ts";

/** The npm package that contains the Node.js binary. It is published on the day of each Node.js release. */
const nodePackage = `node-linux-${process.arch}`;

/** A command may have to install all packages first, while others run beside it. */
const commandTimeoutMs = 60 * 60_000;

/** A version of Node.js with a version of npm, in a folder of their own. */
export class Toolchain {
  readonly name: string;
  private readonly path: string;

  private constructor(modules: string, packages: readonly string[]) {
    this.path = `${join(modules, ".bin")}${delimiter}${process.env["PATH"]}`;
    const versionOf = (name: string) => JSON.parse(readFileSync(join(modules, name, "package.json"), "utf8")).version;
    const labels = packages.map((name) => `${name === nodePackage ? "Node.js" : name} ${versionOf(name)}`);
    this.name = labels.join(", ").replace(" v", " ");
  }

  /**
   * Installs the newest matching versions.
   *
   * @param npm the major version; defaults to this machine's npm
   * @throws Error with npm's output when there is no such version, or no network
   */
  static async install(folder: string, node: string, npm?: number): Promise<Toolchain> {
    const versions = { [nodePackage]: node, ...(npm === undefined ? {} : { npm }) };
    const packages = Object.entries(versions).map(([name, version]) => `${name}@${version}`);
    // Engine checks are off, because the new npm may not support this machine's Node.js, and is never run on it.
    const args = ["install", "--engine-strict=false", "--loglevel=error", "--no-save", "--prefix", folder];
    args.push(...packages);
    const npmInstall = new RunningCommand(process.cwd(), process.env, "npm", args);
    if ((await npmInstall.waitForExit()) !== 0) throw new Error(`npm ${args.join(" ")}\n${npmInstall.output}`);
    return new Toolchain(join(folder, "node_modules"), Object.keys(versions));
  }

  /** Starts a command with NODE_ENV=production, under which npm omits devDependencies. */
  run(cwd: string, program: string, ...args: string[]): RunningCommand {
    return new RunningCommand(cwd, { ...process.env, PATH: this.path, NODE_ENV: "production" }, program, args);
  }
}

export class RunningCommand extends WatchedProcess {
  constructor(cwd: string, env: NodeJS.ProcessEnv, program: string, args: readonly string[]) {
    super(spawn(program, args, { cwd, env, stdio: ["ignore", "pipe", "pipe"] }));
    trackChild(this.child);
  }

  override waitForExit(): Promise<number | null> {
    return super.waitForExit({ timeout: commandTimeoutMs });
  }

  /** Waits until the output has this number of matches, or until the command ends. */
  async waitForMatches(pattern: RegExp, count: number): Promise<readonly string[]> {
    const findMatches = () => this.output.match(pattern) ?? [];
    const options = { timeout: commandTimeoutMs, readOutput: () => this.output };
    await waitUntil(`${count} matches of ${pattern}`, () => this.hasEnded || findMatches().length >= count, options);
    return findMatches();
  }

  async stop(): Promise<void> {
    this.child.kill("SIGTERM");
    await this.waitForExit();
  }
}
