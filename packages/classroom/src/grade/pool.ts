/**
 * Grading by processes of this machine, some jobs at a time. A job without a verdict may have been slowed down, or crowded out, by its
 * neighbours: it is tried again when all others are done, alone.
 */
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { type Level, levelSentences, type Probe, probeLevels, type RequirementRecord } from "@workbook/grading";
import { runSource } from "@workbook/launcher";
import { Patience, starvedMs } from "@workbook/sandbox";
import type { Result } from "./results.ts";

/** A submission to grade for one task. */
export interface Job {
  /** Of submission, grader and task. */
  readonly key: string;
  readonly task: string;
  /** The absolute folder of the submission's files. */
  readonly dir: string;
}

/** Settings for grading. */
export interface Manner {
  /** The course's folder. */
  readonly root: string;
  /** The workbook's version, for tokens. */
  readonly version: string;
  readonly level: Level;
  /** Milliseconds for one answer of learner code, without the time in which it had no processor. */
  readonly patienceMs: number;
  /** Milliseconds for a whole job, without the time in which it had no processor. */
  readonly jobMs: number;
}

/** Outcome of one try. */
export interface Outcome {
  /** `unanswered` is no verdict: a limit of the wall clock was met, or a process has ended. Neither is `broken`, a fault of the grader. */
  readonly kind: "graded" | "unanswered" | "broken";
  /** The reason why there is no verdict. */
  readonly sentence?: string;
  readonly records?: readonly RequirementRecord[];
}

const main = fileURLToPath(new URL("./job-process.ts", import.meta.url));

/** Jobs after which a process is renewed, so that nothing adds up. */
const jobsEach = 20;
/** Characters kept of what a process complains about. */
const complaintLimit = 4_000;
const silence = "it said nothing, as when the machine is short of memory; grade fewer submissions at a time";

/** Grades one job at a time, in a process that is watched and renewed. */
export class Worker {
  private child: ChildProcess | undefined;
  private jobs = 0;
  private complaint = "";

  /** Grades a job. Never throws: what goes wrong is an outcome. */
  async grade(job: Job, manner: Manner): Promise<Outcome> {
    const isDue = this.jobs++ % jobsEach === 0;
    const child = this.child && isRunning(this.child) && !isDue ? this.child : await this.renew();
    const unanswered = (sentence: string): Outcome => ({ kind: "unanswered", sentence });
    const lastWords = () => this.complaint.trim() || silence;
    if (!isRunning(child)) return unanswered(`the machine did not start a grading process: ${lastWords()}`);
    return new Promise((resolve) => {
      const finish = (outcome: Outcome) => {
        patience.stop();
        child.off("message", finish).off("exit", died);
        resolve(outcome);
      };
      const patience = new Patience(() => starvedMs(child.pid));
      patience.wait(manner.jobMs, () => {
        this.end();
        finish(unanswered(`was not graded within ${Math.round(manner.jobMs / 60_000)} min`));
      });
      const died = () => finish(unanswered(`the grading process ended: ${lastWords()}`));
      child.once("exit", died).once("message", finish).send?.({ job, manner });
    });
  }

  /** Ends the process and all that it has started. */
  end(): void {
    const pid = this.child?.pid;
    this.child = undefined;
    if (pid === undefined) return;
    try {
      if (process.platform === "win32") spawnSync("taskkill", ["/pid", String(pid), "/t", "/f"]);
      else process.kill(-pid, "SIGKILL");
    } catch {
      // It has ended.
    }
  }

  /** Starts a new process, and waits until it listens or has ended. This worker may be ended in the meantime. */
  private renew(): Promise<ChildProcess> {
    this.end();
    // A group of its own: Ctrl-C is the grader's to hear, and the whole group can be ended.
    const child: ChildProcess = spawn(process.execPath, [runSource, main], {
      stdio: ["ignore", "ignore", "pipe", "ipc"],
      detached: true,
      windowsHide: true,
    });
    this.child = child;
    this.complaint = "";
    const complain = (text: string) => (this.complaint = (this.complaint + text).slice(-complaintLimit));
    child.stderr?.setEncoding("utf8").on("data", complain);
    child.on("error", ({ message }) => complain(message));
    return new Promise((resolve) => {
      for (const event of ["message", "exit", "error"]) child.once(event, () => resolve(child));
    });
  }
}

function isRunning({ pid, exitCode, signalCode }: ChildProcess): boolean {
  return pid !== undefined && exitCode === null && signalCode === null;
}

/** A worker as the pool uses it. */
export type Grader = Pick<Worker, "grade" | "end">;

/** Grades jobs, as many at a time as it has workers. */
export class Pool {
  private readonly manner: Manner;
  private readonly workers: readonly Grader[];
  private readonly free: Grader[];
  /** Jobs that wait for a worker: for their first try, and for their second. */
  private readonly waiting: Record<"first" | "again", ((worker?: Grader) => void)[]> = { first: [], again: [] };
  private alone = false;
  private ended = false;

  /** @param workers the workers, or the number of processes to start */
  constructor(manner: Manner, workers: number | readonly Grader[]) {
    this.manner = manner;
    this.workers = typeof workers === "number" ? Array.from({ length: workers }, () => new Worker()) : workers;
    this.free = [...this.workers];
  }

  /** Grades a job when its turn comes. Nothing when the pool was ended before there was a result. */
  async grade(job: Job): Promise<Result | undefined> {
    for (let attempts = 1, elapsedMs = 0; !this.ended; attempts++) {
      const worker = await new Promise<Grader | undefined>((start) => {
        this.waiting[attempts === 1 ? "first" : "again"].push(start);
        this.go();
      });
      if (!worker || this.ended) break;
      const began = performance.now();
      const outcome = await worker.grade(job, this.manner);
      elapsedMs += performance.now() - began;
      this.free.push(worker);
      this.alone = false;
      this.go();
      if (!this.ended && (outcome.kind === "graded" || attempts === 2))
        return resultOf(job, outcome, { level: this.manner.level, attempts, elapsedMs });
    }
    return undefined;
  }

  /** Ends all processes. What was being graded, and what waits, has no result. */
  end(): void {
    this.ended = true;
    for (const worker of this.workers) worker.end();
    for (const start of Object.values(this.waiting).flatMap((line) => line.splice(0))) start();
  }

  private go(): void {
    const { first, again } = this.waiting;
    while (!this.alone && this.free.length > 0 && first.length > 0) first.shift()!(this.free.pop());
    if (this.free.length < this.workers.length || again.length === 0) return;
    this.alone = true;
    again.shift()!(this.free.pop());
  }
}

/** Makes the result of a job's last try. */
export function resultOf(job: Job, outcome: Outcome, tried: Pick<Result, "level" | "attempts" | "elapsedMs">): Result {
  const { kind, sentence = "", records = [] } = outcome;
  const verdict = kind === "graded" ? kind : "fault";
  return {
    schema: "workbook.result/1",
    key: job.key,
    task: job.task,
    ...tried,
    verdict,
    sentence,
    records: [...records],
  };
}

/** The level to use, and why not a stronger one. */
export interface ChosenLevel {
  readonly level: Level;
  readonly sentence: string;
  /** Reasons against stronger levels, a line each. */
  readonly missing: readonly string[];
}

const consent = "it has no walls; for code that you trust as your own, grade-class has --i-trust-this-code";

/**
 * Tries the levels of isolation, and takes the strongest, or the one that is asked for. None is taken by accident.
 *
 * @param asked a level, if a certain one is wanted
 * @param trusted true if the code is trusted, so that it may run as the grader's own user
 * @param probes the levels of this machine; they are tried when left out
 * @throws Error when there is none that may be used, with the reason against each one
 */
export async function chooseLevel(
  asked: Level | undefined,
  trusted: boolean,
  probes?: readonly Probe[],
): Promise<ChosenLevel> {
  const all = probes ?? (await probeLevels());
  const wanted = all.filter(({ level }) => asked === undefined || level === asked);
  const found = wanted.find(({ level, available }) => available && (level !== "D" || trusted));
  const reasons = (levels: readonly Probe[]) =>
    levels
      .filter(({ level, available }) => !available || level === "D")
      .map(({ level, available, missing }) => `level ${level}: ${available ? consent : missing}`);
  if (!found) {
    const heading = asked ? `level ${asked} is not to be had:` : "no level holds other people's code here:";
    throw new Error([heading, ...reasons(wanted)].join("\n  "));
  }
  const missing = reasons(all.slice(0, all.indexOf(found)));
  return { level: found.level, sentence: levelSentences[found.level], missing };
}
