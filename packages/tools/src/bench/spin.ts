/** `npm run bench -- --peer spin`: alternates between the explorer and Spin on the TwoPhase spec. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { withTempDir } from "../cli/temp-dir.ts";
import { print, showProgress } from "../cli/terminal.ts";
import { measure } from "./engine-rows.ts";
import { type TimedResult, timeCommand } from "./timed-command.ts";

const managers = 8;
const rounds = 5;

/** The row of the benchmark with which Spin is compared. */
const row = `two-phase N=${managers}`;

/** A search's wall-clock and CPU time, in seconds. */
interface Times {
  readonly elapsed: number;
  readonly cpuSeconds: number;
}

/** One search by each checker. */
interface Round {
  readonly explorer: Times;
  readonly peer: Times;
}

/**
 * Prints the explorer's speed relative to Spin.
 *
 * @throws Error when Spin is missing, or the two do not find the same number of states and steps
 */
export async function compareWithSpin(): Promise<void> {
  await withTempDir("workbook-spin-", async (folder) => {
    await compileVerifier(folder);
    const results: Round[] = [];
    for (let round = 1; round <= rounds; round++) {
      showProgress(`round ${round} of ${rounds}: ${row}`);
      results.push(await runRound(folder));
    }
    print("The model checker's speed relative to Spin: median of the paired runs (min to max)");
    print(formatColumns("", "wall-clock time", "CPU time"));
    const ratios = (["elapsed", "cpuSeconds"] as const).map((time) =>
      formatSpread(results.map(({ explorer, peer }) => peer[time] / explorer[time])),
    );
    print(formatColumns(`${row} : Spin, breadth first`, ...ratios));
  });
}

async function runRound(folder: string): Promise<Round> {
  const explorer = await measure(row);
  const peer = await runVerifier(folder);
  if (explorer.distinct !== peer.distinct || explorer.generated !== peer.generated)
    throw new Error(
      `the explorer finds ${explorer.distinct} states and ${explorer.generated} steps, Spin ${peer.distinct} and ${peer.generated}`,
    );
  return {
    explorer: { elapsed: explorer.elapsedMs / 1_000, cpuSeconds: explorer.distinct / explorer.perSecond },
    peer: { elapsed: peer.seconds, cpuSeconds: peer.processorSeconds },
  };
}

function formatSpread(ratios: readonly number[]): string {
  const sorted = ratios.toSorted((left, right) => left - right);
  const [median, lowest, highest] = [sorted[sorted.length >> 1]!, sorted[0]!, sorted.at(-1)!].map((ratio) =>
    ratio.toFixed(2),
  );
  return `${median} (${lowest} to ${highest})`;
}

function formatColumns(name: string, ...cells: readonly string[]): string {
  return [name.padEnd(52), ...cells.map((cell) => cell.padStart(24))].join("");
}

interface SpinSearch {
  readonly distinct: number;
  readonly generated: number;
  /** Seconds of the search, as Spin reports them. */
  readonly seconds: number;
  readonly processorSeconds: number;
}

/**
 * The fastest options for a complete search, breadth first: no partial-order reduction, which would leave out states.
 */
const options = ["-O3", "-march=native", "-DSAFETY", "-DNOREDUCE", "-DBFS"];

/**
 * Compiles Spin's verifier for TwoPhase.
 *
 * @throws Error when Spin or the compiler is missing; the message says how to install them
 */
async function compileVerifier(folder: string): Promise<void> {
  writeFileSync(join(folder, "model.pml"), twoPhaseInPromela(managers));
  await runIn(folder, "spin", "-a", "model.pml");
  await runIn(folder, "gcc", ...options, "-o", "search", "pan.c");
}

async function runVerifier(folder: string): Promise<SpinSearch> {
  const { output, processorSeconds } = await runIn(folder, "./search");
  const read = (pattern: RegExp) => {
    const [, number] = pattern.exec(output) ?? [];
    if (number === undefined) throw new Error(`Spin's output has no ${pattern}:\n${output}`);
    return Number(number);
  };
  return {
    distinct: read(/([\d.e+]+) states, stored/),
    generated: read(/([\d.e+]+) transitions/),
    seconds: read(/elapsed time ([\d.]+) seconds/),
    processorSeconds,
  };
}

async function runIn(folder: string, ...args: readonly string[]): Promise<TimedResult> {
  const result = await timeCommand(args, { cwd: folder });
  if (result.exit === 127) throw new Error(`${args[0]} not found; on Debian or Ubuntu, run: apt-get install spin gcc`);
  if (result.exit !== 0) throw new Error(`${args.join(" ")} exited with code ${result.exit}\n${result.output}`);
  return result;
}

/** The model keeps a bit for each manager in one integer. */
const maxManagers = 30;

/**
 * TwoPhase in Promela, with the same states and steps as the explorer's specification: each option of the loop is one
 * action. [GL06]
 */
function twoPhaseInPromela(managers: number): string {
  if (managers > maxManagers)
    throw new Error(`the model supports at most ${maxManagers} managers, but got ${managers}`);
  const set = managers <= 8 ? "byte" : managers <= 15 ? "short" : "int";
  return `/* Two-phase commit: ${managers} managers, one coordinator, and a network that never forgets a message. */
#define ALL ${2 ** managers - 1}

mtype = { working, prepared, committed, aborted }

mtype manager[${managers}] = working;
${set} sentPrepared; /* one bit for each manager that has told the coordinator */
${set} heardPrepared; /* one bit for each manager that the coordinator has heard */
bool decided, sentCommit, sentAbort;

active proctype system() {
  do
  :: d_step { !decided && heardPrepared == ALL -> decided = true; sentCommit = true }
  :: d_step { !decided -> decided = true; sentAbort = true }
${Array.from({ length: managers }, (_, manager) => actionsOf(manager)).join("\n")}
  od
}
`;
}

function actionsOf(manager: number): string {
  const state = `manager[${manager}]`;
  const bit = 2 ** manager;
  return `  :: d_step { ${state} == working -> ${state} = prepared; sentPrepared = sentPrepared | ${bit} }
  :: d_step { ${state} == working -> ${state} = aborted }
  :: d_step { !decided && (sentPrepared & ${bit}) -> heardPrepared = heardPrepared | ${bit} }
  :: d_step { sentCommit -> ${state} = committed }
  :: d_step { sentAbort -> ${state} = aborted }`;
}
