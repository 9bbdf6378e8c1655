/** Detects which sandbox levels work on this machine, by starting a process at each. */
import { type Launch, launchAt, levels, type SandboxLevel } from "./confinement.ts";
import { canFilter } from "./seccomp.ts";
import { addAppArmorHint, findCause, spawnSandboxed } from "./start-process.ts";

/** The availability of a level, with the reason if it is missing. */
export interface Probe {
  readonly level: SandboxLevel;
  readonly available: boolean;
  /** What is missing, in one line. It is empty if the level is available. */
  readonly missing: string;
  /** What is missing, as a stable code. Absent if the level is available. */
  readonly code?: "needs-linux" | "no-filter" | "needs-root" | "not-installed" | "start-failed" | "no-response";
}

type Obstacle = Required<Pick<Probe, "code" | "missing">>;

/**
 * Generous, because a timeout on an overloaded machine would make the grader pick a weaker sandbox. Waiting costs
 * nothing otherwise, since a level that is really unavailable fails immediately.
 */
const probeTimeoutMs = 180_000;

/** Echoes a word over the same two pipes that a submission's process uses. */
const echoScript = `
const { readSync, writeSync } = require("node:fs");
const word = Buffer.alloc(8);
writeSync(4, word.subarray(0, readSync(3, word)));
`;

/** Tries all levels. */
export async function probeLevels(): Promise<Probe[]> {
  // Querying the container's flags blocks this process, which would delay the other probes.
  const otherProbes = await Promise.all(levels.filter((level) => level !== "B").map(probeLevel));
  const probes = [...otherProbes, await probeLevel("B")];
  return levels.flatMap((level) => probes.filter((probe) => probe.level === level));
}

async function probeLevel(level: SandboxLevel): Promise<Probe> {
  const obstacle = await findObstacle(level);
  if (!obstacle) return { level, available: true, missing: "" };
  return { level, available: false, missing: addAppArmorHint(obstacle.missing), code: obstacle.code };
}

async function findObstacle(level: SandboxLevel): Promise<Obstacle | undefined> {
  if (level !== "D" && process.platform !== "linux")
    return { code: "needs-linux", missing: "it's only available on Linux" };
  if (level === "A" && !canFilter())
    return { code: "no-filter", missing: `there is no system call filter for ${process.arch}` };
  if (level === "C" && process.getuid?.() !== 0)
    return { code: "needs-root", missing: "only root can start processes as another user" };
  return tryLaunch(launchAt(level));
}

/** Runs the echo script. Returns why it failed, if it did. */
function tryLaunch(launch: Launch): Promise<Obstacle | undefined> {
  return new Promise((resolve) => {
    const { process, code, stderr, commands, replies } = spawnSandboxed(launch);
    let echoed = "";
    let errors = "";
    const killTimer = setTimeout(() => process.kill("SIGKILL"), probeTimeoutMs);
    stderr.setEncoding("utf8").on("data", (chunk: string) => {
      errors += chunk;
    });
    replies.setEncoding("utf8").on("data", (chunk: string) => {
      echoed += chunk;
    });
    code.end(echoScript);
    commands.end("ready");
    const { command } = launch;
    process.on("error", ({ message, code }: NodeJS.ErrnoException) =>
      resolve(
        code === "ENOENT"
          ? { code: "not-installed", missing: `${command} is not installed` }
          : { code: "start-failed", missing: `${command} does not start: ${message}` },
      ),
    );
    process.on("close", () => {
      clearTimeout(killTimer);
      resolve(
        echoed === "ready"
          ? undefined
          : { code: "no-response", missing: findCause(errors) || `${command} doesn't respond` },
      );
    });
  });
}
