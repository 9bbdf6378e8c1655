/** The sandbox levels, and the command line that starts Node.js at each of them. */
import { spawnSync } from "node:child_process";
import { existsSync, realpathSync } from "node:fs";
import { release, tmpdir } from "node:os";
import { basename, delimiter, dirname, join, normalize } from "node:path";
import { seccompFilter } from "./seccomp.ts";

/**
 * The sandbox levels, strongest first.
 *
 * - `A`: bubblewrap, with all namespaces unshared, its own user, no network, only Node's files, a seccomp filter and
 *   rlimits.
 * - `B`: a read-only container without a network.
 * - `C`: another user, and rlimits. Code that escapes Node.js can reach the network.
 * - `D`: the grader's own user. Only for code that you trust.
 *
 * Node's permission model applies at every level: no files, processes, workers, native code or code from strings.
 */
export type SandboxLevel = "A" | "B" | "C" | "D";

/** All levels, strongest first. */
export const levels: readonly SandboxLevel[] = ["A", "B", "C", "D"];

/** A description of each level, for reports. */
export const levelDescriptions: Readonly<Record<SandboxLevel, string>> = {
  A: "bubblewrap: all namespaces unshared, a separate user, no network, no files but Node's, system calls filtered, memory limited",
  B: "a container: no network, read-only, memory and processes limited",
  C: "another user with limits and Node's permission model; code that gets past Node reaches the network",
  D: "the grader's own user and Node's permission model; for trusted code only",
};

export interface Launch {
  readonly command: string;
  readonly args: readonly string[];
  readonly env: Record<string, string | undefined>;
  /** The working directory. The default is the grader's. */
  readonly cwd?: string;
  readonly uid?: number | undefined;
  readonly gid?: number | undefined;
  /** The seccomp filter, which bubblewrap reads from descriptor 5. */
  readonly seccompFilter?: Uint8Array | undefined;
}

/** Returns the command that starts Node.js at a sandbox level. */
export function launchAt(level: SandboxLevel): Launch {
  switch (level) {
    case "A":
      return bubblewrapLaunch();
    case "B":
      return containerLaunch();
    case "C":
      return otherUserLaunch();
    case "D":
      return { command: process.execPath, args: childFlags(), env: childEnvironment() };
  }
}

/** The heap limit: more than a protocol needs, but small enough for any machine. */
export const heapMegabytes = 1024;

/**
 * Less than Node's default, because a protocol that catches its own stack overflow fills the stack in every step of
 * every history. It is enough to serialize a node's fields at their maximum depth.
 */
const stackKilobytes = 600;

/**
 * Flags that deny files, new processes and code from strings. The script comes from standard input, because the process
 * can't read files.
 *
 * @param supportedFlags the flags that the child's Node.js supports; by default, those of this process
 */
export function childFlags(supportedFlags: ReadonlySet<string> = process.allowedNodeEnvironmentFlags): string[] {
  const permission = ["--permission", "--experimental-permission"].find((flag) => supportedFlags.has(flag));
  return [
    ...(permission ? [permission] : []),
    "--disallow-code-generation-from-strings",
    `--max-old-space-size=${heapMegabytes}`,
    `--stack-size=${stackKilobytes}`,
    "--no-warnings",
    "--input-type=commonjs",
    "-",
  ];
}

/** An environment without the grader's variables, except the one that Windows needs to start a process. */
export function childEnvironment(): Record<string, string | undefined> {
  return process.platform === "win32" ? { SystemRoot: process.env["SystemRoot"] } : {};
}

const nobody = "65534";

/** Level A: bubblewrap, with new namespaces in which only Node.js is visible. */
function bubblewrapLaunch(extraArgs: readonly string[] = [], flags = childFlags()): Launch {
  prlimitFiles ??= findProgram("prlimit");
  const [prlimit = "/usr/bin/prlimit", ...libraries] = prlimitFiles;
  const visibleFiles = new Set([...sharedObjects(), prlimit, ...libraries]);
  const sandboxArgs = [
    "--unshare-all",
    "--die-with-parent",
    "--new-session",
    "--clearenv",
    ["--uid", nobody],
    ["--gid", nobody],
    ["--hostname", "submission"],
    ["--cap-drop", "ALL"],
    ["--seccomp", "5"],
    [...visibleFiles].flatMap((file) => ["--ro-bind", file, normalize(file)]),
    libraryPathArgs(sharedObjects()),
    ["--ro-bind", realpathSync(process.execPath), "/node"],
    extraArgs,
    ["--remount-ro", "/"],
    ["--chdir", "/"],
  ].flat();
  return {
    ...withRlimits("bwrap", [...sandboxArgs, "--", ...withThreadLimit(prlimit, ["/node", ...flags])]),
    env: { PATH: process.env["PATH"] },
    ...dedicatedUser(),
    seccompFilter: seccompFilter(),
  };
}

/**
 * Level A for a program on disk, with Node's IPC channel on descriptor 3. Outside its namespaces it keeps the grader's
 * user, because another user may be unable to read the files.
 *
 * @param mounts the bubblewrap options that make these files visible
 */
export function launchProgram(file: string, mounts: readonly string[]): Launch {
  // With a fixed seed, a student's test can't gamble on `Math.random()` failing it for the buggy implementations only.
  const flags = [...childFlags().slice(0, -2), "--allow-fs-read=*", "--random-seed=1", file];
  const { uid: _uid, gid: _gid, ...launch } = bubblewrapLaunch([...mounts, "--setenv", "NODE_CHANNEL_FD", "3"], flags);
  // One such process grades many requirements, so its caller limits the time.
  return { ...launch, args: launch.args.filter((arg) => !arg.startsWith("--cpu=")) };
}

let nodeLibraries: readonly string[] | undefined;

/**
 * The shared libraries of Node.js, including the dynamic loader. Native add-ons are left out: Node.js doesn't need
 * them, and they are in folders that a submission must not see.
 */
function sharedObjects(): readonly string[] {
  if (!nodeLibraries) {
    // Otherwise the report would look up the host at the other end of each connection.
    Object.assign(process.report, { excludeNetwork: true });
    const { sharedObjects } = process.report.getReport() as { sharedObjects?: string[] };
    nodeLibraries = (sharedObjects ?? []).filter((file) => file.startsWith("/") && !file.endsWith(".node"));
  }
  return nodeLibraries;
}

/**
 * Sets `LD_LIBRARY_PATH` so that Node.js finds its shared libraries in the sandbox. The dynamic loader's cache isn't
 * there, and Node.js is mounted at `/node`, which breaks builds such as conda-forge's that look for libraries relative
 * to the executable. The folders of the loader and of libc are left out, because the loader searches them anyway.
 */
export function libraryPathArgs(libraries: readonly string[]): string[] {
  const folderOf = (file: string) => dirname(normalize(file));
  const systemFolders = libraries.filter((file) => /^(libc\.|ld-)/.test(basename(file))).map(folderOf);
  const folders = new Set(libraries.map(folderOf).filter((folder) => !systemFolders.includes(folder)));
  return folders.size === 0 ? [] : ["--setenv", "LD_LIBRARY_PATH", [...folders].join(":")];
}

let prlimitFiles: readonly string[] | undefined;

/**
 * Finds a program in `PATH`, and returns its path followed by those of its libraries. Returns nothing if it isn't
 * installed.
 */
function findProgram(name: string): readonly string[] {
  const candidates = (process.env["PATH"] ?? "").split(delimiter).map((folder) => join(folder, name));
  const program = candidates.find((path) => existsSync(path));
  if (program === undefined) return [];
  const { stdout } = spawnSync("ldd", [program], { encoding: "utf8" });
  // The lines look like `libc.so.6 => /lib/libc.so.6 (0x7f…)` or `/lib64/ld-linux.so.2 (0x7f…)`.
  return [program, ...[...(stdout ?? "").matchAll(/(\/\S+) \(0x/g)].map(([, path = ""]) => path)];
}

const flagsByImage = new Map<string, ReadonlySet<string>>();

/**
 * Asks the container's Node.js for its flags, because its version may differ from the grader's. If the container
 * doesn't start, this falls back to the grader's flags, and the level's probe reports why.
 */
function queryFlags(image: string): ReadonlySet<string> {
  const script = "[...process.allowedNodeEnvironmentFlags].join(' ')";
  const args = ["run", "--rm", "--pull=never", "--log-driver=none", "--network=none", image, "node", "-p", script];
  const options = { cwd: tmpdir(), encoding: "utf8", timeout: 10_000 } as const;
  const supportedFlags =
    flagsByImage.get(image) ?? new Set((spawnSync("podman", args, options).stdout ?? "").trim().split(" "));
  flagsByImage.set(image, supportedFlags);
  return supportedFlags.size > 1 ? supportedFlags : process.allowedNodeEnvironmentFlags;
}

/** Level B: a Podman container. Unlike Docker, Podman can pass on extra file descriptors. */
function containerLaunch(): Launch {
  // The image must have Node.js in its path and be installed already, because grading downloads nothing.
  const image = process.env["WORKBOOK_CONTAINER_IMAGE"] ?? "node:22-slim";
  const sandboxArgs = [
    "run",
    "--rm",
    "--interactive",
    "--pull=never",
    "--log-driver=none",
    "--preserve-fds=2",
    "--network=none",
    "--read-only",
    "--read-only-tmpfs=false",
    "--cap-drop=all",
    "--security-opt=no-new-privileges",
    "--user=65534:65534",
    "--memory=2g",
    "--memory-swap=2g",
    "--ulimit=core=0:0",
    "--ulimit=nofile=64:64",
    "--ulimit=fsize=0:0",
    // This counts threads too. RLIMIT_NPROC would count those of all containers together.
    "--pids-limit=64",
  ];
  return {
    command: "podman",
    args: [...sandboxArgs, image, "node", ...childFlags(queryFlags(image))],
    // Podman leaves a file in its working directory when memory runs out.
    cwd: tmpdir(),
    env: { PATH: process.env["PATH"], HOME: process.env["HOME"], XDG_RUNTIME_DIR: process.env["XDG_RUNTIME_DIR"] },
  };
}

/** Level C: a user that owns nothing, with rlimits. */
function otherUserLaunch(): Launch {
  return {
    ...withRlimits(process.execPath, childFlags(), [`--nproc=${maxThreadsPerUser}`]),
    env: childEnvironment(),
    ...dedicatedUser(),
  };
}

/** All writable memory: the heap limit, plus what Node.js needs outside the heap. */
const dataMegabytes = heapMegabytes + 768;
/** The CPU time of one process. A requirement's searches take a fraction of it. */
const cpuSeconds = 600;

/** The thread limit when the kernel counts each submission's threads separately. Node.js itself starts about ten. */
const maxThreads = 64;
/** The limit for the user that runs all submissions of one grader. */
const maxThreadsPerUser = 256;

/** Wraps a command in util-linux's `prlimit`. `extraLimits` adds limits that only one level needs. */
function withRlimits(command: string, args: readonly string[], extraLimits: readonly string[] = []) {
  const limits = [
    `--data=${dataMegabytes * 2 ** 20}`,
    `--cpu=${cpuSeconds}`,
    // No file can grow, and there are no core dumps.
    "--fsize=0",
    "--core=0",
    "--nofile=64",
    ...extraLimits,
  ];
  return { command: "prlimit", args: [...limits, "--", command, ...args] };
}

/**
 * Limits threads from inside the user namespace. A limit that is set outside counts all the user's threads on this
 * machine, so the instructor's own programs would leave no room for a submission.
 *
 * @param prlimit the program's path inside the namespace
 */
function withThreadLimit(prlimit: string, command: readonly string[]): readonly string[] {
  if (countsByNamespace()) return [prlimit, `--nproc=${maxThreads}`, "--", ...command];
  return process.getuid?.() === 0 ? [prlimit, `--nproc=${maxThreadsPerUser}`, "--", ...command] : command;
}

/** True if the kernel counts threads for each user namespace separately, as Linux does since 5.14. */
function countsByNamespace(): boolean {
  const [major = 0, minor = 0] = release().split(".").map(Number);
  return major > 5 || (major === 5 && minor >= 14);
}

/**
 * An unused user id for this grader's children, if it runs as root. Two graders get different ids unless their process
 * ids are equal modulo 4000.
 */
function dedicatedUser(): { uid?: number; gid?: number } {
  if (process.getuid?.() !== 0) return {};
  const id = 61_000 + (process.pid % 4000);
  return { uid: id, gid: id };
}
