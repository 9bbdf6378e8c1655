/**
 * `npm run postgres -- 16`: runs the schedules of a target (the learner's code, or one of the course's solutions) at
 * each isolation level. They run on the course's in-memory model of a database and, if available, on real servers.
 */
import { type Level, levels } from "@workbook/16-isolation-levels/given/history.ts";
import { type Anomaly, anomalies, evidenceOf } from "@workbook/16-isolation-levels/given/model.ts";
import {
  auditOf,
  opening,
  playOnModel,
  type Question,
  type Schedule,
  scheduleOf,
  totalOnModel,
} from "@workbook/16-isolation-levels/given/schedule.ts";
import { inChild, type Target } from "@workbook/grading";
import { firstOf, itemAt, lastOf } from "@workbook/harness/internal";
import { NotStarted } from "../coordinator-host.ts";
import type { RunningServers } from "../servers.ts";
import { auditOnServers, runOnServer, type ScheduleResult } from "./play-on-servers.ts";

const exerciseId = "16-isolation-levels";

interface CellResult {
  /** True if the anomaly appears, or the auditor finds a wrong sum. */
  readonly appears: boolean;
  readonly text: string;
}

/** One schedule at one level. */
interface Cell {
  readonly level: Level;
  readonly model: CellResult;
  /** Left out without servers. */
  readonly postgres?: CellResult;
}

/** One function of `schedules.ts`. */
interface Row {
  readonly name: "audit" | Anomaly;
  /** Empty if the schedule cannot be played. */
  readonly cells: readonly Cell[];
  /** What is still wrong with the schedule. */
  readonly problem?: string;
}

/** The report, as `--json` writes it. */
export interface IsolationReport {
  readonly schema: "workbook.postgres-isolation/1";
  readonly target: string;
  /** Left out without servers. */
  readonly servers?: string;
  readonly rows: readonly Row[];
}

interface IsolationOptions {
  readonly root: string;
  readonly target: Target;
  readonly servers?: RunningServers;
  readonly signal?: AbortSignal;
}

/**
 * Runs each schedule that the learner has written.
 *
 * @throws NotStarted when there is none
 */
export async function trySchedules({ root, target, servers, signal }: IsolationOptions) {
  const answers = await callTarget(root, target);
  const todos = answers.flatMap(({ todo }) => todo ?? []);
  if (todos.length === answers.length) throw new NotStarted(firstOf(todos));

  const rows: Row[] = [];
  for (const { name, answer, todo, failure } of answers) {
    if (signal?.aborted) break;
    const problem = todo === undefined ? failure : "not written yet";
    if (problem !== undefined) rows.push({ name, cells: [], problem });
    else if (name === "audit") rows.push(await runAudit(answer, servers));
    else rows.push(await runAnomaly(name, answer, servers));
  }

  const report: IsolationReport = {
    schema: "workbook.postgres-isolation/1",
    target: target.name ?? target.kind,
    ...(servers && { servers: servers.description }),
    rows,
  };
  return { report, text: formatReport(report), failed: rows.filter(({ problem }) => problem !== undefined).length };
}

/** Calls the target's functions in a child process, as grading does. */
async function callTarget(root: string, target: Target) {
  const names = ["audit", ...anomalies] as const;
  const executor = await inChild({ root, exerciseId, target, cluster: { name: "analysis", params: {} } });
  try {
    const requests = names.map((name) => {
      const message: Question = name === "audit" ? { type: name } : { type: "schedule", anomaly: name };
      const input = { kind: "deliver", from: "examiner", message } as const;
      return { node: "you", history: [{ kind: "start", incarnation: 0, log: [] } as const], input };
    });
    return (await executor.execute(requests)).map(({ effects, todo, failure }, index) => {
      const answer: unknown = effects.find((effect) => effect.kind === "emit")?.observation;
      return { name: itemAt(names, index), answer, todo, failure: failure?.sentence };
    });
  } finally {
    await executor.close();
  }
}

async function runAudit(answer: unknown, servers: RunningServers | undefined): Promise<Row> {
  const steps = auditOf(answer);
  if (typeof steps === "string") return { name: "audit", cells: [], problem: steps };
  const toAuditResult = (total: number) => ({ appears: total !== 2 * opening, text: `finds ${total}` });
  const cells: Cell[] = [];
  for (const level of levels) {
    const serverResult = servers && { postgres: toAuditResult(await auditOnServers(servers.addresses, level, steps)) };
    cells.push({ level, model: toAuditResult(totalOnModel(steps)), ...serverResult });
  }
  const isWrongSum = cells.every((cell) => displayedResult(cell).appears);
  if (isWrongSum) return { name: "audit", cells };
  return { name: "audit", cells, problem: "the auditor finds the correct total" };
}

async function runAnomaly(name: Anomaly, answer: unknown, servers: RunningServers | undefined): Promise<Row> {
  const schedule = scheduleOf(answer);
  if (typeof schedule === "string") return { name, cells: [], problem: schedule };
  const cells: Cell[] = [];
  for (const level of levels) {
    const scheduleAtLevel = { ...schedule, level };
    const serverResult = servers && {
      postgres: toCellResult(name, await runOnServer(firstOf(servers.addresses), scheduleAtLevel)),
    };
    cells.push({ level, model: toCellResult(name, runOnModel(scheduleAtLevel)), ...serverResult });
  }
  const appears = cells.some((cell) => cell.level === schedule.level && displayedResult(cell).appears);
  const problem = `it does not appear at ${schedule.level}, the level that you chose`;
  return appears ? { name, cells } : { name, cells, problem };
}

/** The model never blocks, and aborts a transaction only at its commit. */
function runOnModel(schedule: Schedule): ScheduleResult {
  const history = playOnModel(schedule);
  const abortedTransactions = history.ended.filter(({ end }) => end === "refused");
  const aborts = abortedTransactions.map(({ tx }) => lastOf(schedule.steps.filter((step) => step.tx === tx)));
  return { history, aborts, waits: [] };
}

function toCellResult(anomaly: Anomaly, { history, aborts, waits }: ScheduleResult): CellResult {
  const appears = evidenceOf(anomaly, history) !== undefined;
  const events = [
    ...new Set(waits.map(({ tx }) => `${tx} waits`)),
    ...aborts.map(({ tx, operation }) => `${tx}'s ${operation.type} is rejected`),
  ];
  return { appears, text: [appears ? "appears" : "no", events.join(", ")].filter(Boolean).join(": ") };
}

function displayedResult({ postgres, model }: Cell): CellResult {
  return postgres ?? model;
}

/** The text report. Its table is Markdown, so that the exercise's notes can show the same text. */
function formatReport({ servers, rows }: IsolationReport): string {
  const differs = ({ postgres, model }: Cell) => postgres !== undefined && postgres.text !== model.text;
  const rowsWithResults = rows.filter(({ cells }) => cells.length > 0);
  const body = rowsWithResults.map(({ name, cells }) => [
    name,
    ...cells.map((cell) => displayedResult(cell).text + (differs(cell) ? " †" : "")),
  ]);
  const notes = rowsWithResults.flatMap(({ name, cells }) =>
    cells.filter(differs).map(({ level, model }) => `- † ${name} at ${level}, in the model: "${model.text}"`),
  );

  const allCells = rowsWithResults.flatMap(({ cells }) => cells);
  const agreementCount = allCells.filter(({ postgres, model }) => postgres?.appears === model.appears).length;
  const summary = servers
    ? `In ${agreementCount} of ${allCells.length} runs, PostgreSQL and the model agree on whether the anomaly appears.`
    : "These results come from the course's model, not from PostgreSQL.";
  const problems = rows.flatMap(({ name, problem }) => (problem === undefined ? [] : [`✗ ${name}: ${problem}`]));

  const parts = [formatTable([servers ? "PostgreSQL" : "the model", ...levels], body), notes, [summary], problems];
  const paragraphs = parts.filter((lines) => lines.length > 0).map((lines) => lines.join("\n"));
  return `${paragraphs.join("\n\n")}\n`;
}

function formatTable(head: readonly string[], body: readonly (readonly string[])[]): string[] {
  const widths = head.map((title, column) => Math.max(title.length, ...body.map((row) => itemAt(row, column).length)));
  const rule = widths.map((width) => "-".repeat(width));
  const pad = (text: string, column: number) => text.padEnd(itemAt(widths, column));
  return [head, rule, ...body].map((row) => `| ${row.map(pad).join(" | ")} |`);
}
