/** Checks the answers in `schedules.ts` by running them on the course's model. A wrong one gets a counterexample. */
import { type Command, type ExamineOptions, playScript } from "@workbook/grading";
import type { Violation } from "@workbook/harness";
import { bank, model } from "#given/cluster.ts";
import { type Level, levels, operationOf } from "#given/history.ts";
import { type Anomaly, anomalies, evidenceOf } from "#given/model.ts";
import {
  type AuditStep,
  auditOf,
  opening,
  playOnModel,
  type Schedule,
  type Step,
  scheduleOf,
  totalOnModel,
} from "#given/schedule.ts";

/** A request arrives, and then its answer. */
export function roundTrip(client: string, database: string): Command[] {
  return [
    { do: "deliver", from: client, to: database },
    { do: "deliver", from: database, to: client },
  ];
}

/** The cluster and the script that show an audit as a run. */
export function runOfAudit(commands: readonly AuditStep[]) {
  const script = commands.flatMap((step) =>
    roundTrip(step.startsWith("read") ? "auditor" : "transfer", step.slice(-1)),
  );
  return { cluster: bank({ commands }), script };
}

/** The cluster and the script that show a schedule as a run. */
function runOf({ level, steps }: Schedule) {
  const names = [...new Set(steps.map(({ tx }) => tx))].sort();
  const plans = names.map((name) => steps.flatMap(({ tx, words }) => (tx === name ? [words] : [])).join(", "));
  const script = steps.flatMap(({ tx }) => roundTrip(tx, "db"));
  return { cluster: model({ level, names, transactions: plans.join(" | ") }), script };
}

async function buildViolation(
  { cluster, script }: ReturnType<typeof runOf>,
  name: string,
  sentence: string,
): Promise<Violation> {
  return (await playScript(cluster, "multiset", script)).flaw(name, sentence);
}

/** An empty run. Every violation comes with a run, even if the answer is too malformed to execute. */
const noRun = () => ({ ...runOf({ level: "read committed", steps: stepsOf("T1", "commit") }), script: [] });

/** Asks for the audit, and checks it. */
export const yourAudit: ExamineOptions = {
  about: "the audit",
  questions: async () => [{ type: "audit" }],
  judge: async ([answer]) => {
    const steps = auditOf(answer);
    if (typeof steps === "string") return buildViolation(runOfAudit([]), "a schedule", steps);
    if (totalOnModel(steps) !== 2 * opening) return undefined;

    const sentence = `the auditor finds ${2 * opening}, which is correct: it sees the transfer in both databases or in neither`;
    return buildViolation(runOfAudit(steps), "the auditor finds a wrong total", sentence);
  },
};

const definitions: Readonly<Record<Anomaly, string>> = {
  "lost update": "one must read a key, then overwrite a value that the other has committed in the meantime",
  "read skew":
    "one must write two keys, and the other must see the old value of one key and the new value of the other",
  phantom: "one must scan twice and find a key only the second time, because the other inserted it",
  "write skew": "each must miss a write by the other, and they must write different keys",
};

/** Asks for the schedule of an anomaly, and checks it. */
export function yourSchedule(anomaly: Anomaly): ExamineOptions {
  return {
    about: `the schedule of a ${anomaly}`,
    questions: async () => [{ type: "schedule", anomaly }],
    judge: async ([answer]) => {
      const schedule = scheduleOf(answer);
      if (typeof schedule === "string") return buildViolation(noRun(), "a schedule", schedule);

      const { level } = schedule;
      const evidence = evidenceOf(anomaly, playOnModel(schedule));
      if (!evidence) {
        const sentence = `at ${level}, your schedule shows no ${anomaly}: ${explainMiss(anomaly, schedule)}`;
        return buildViolation(runOf(schedule), `the schedule shows a ${anomaly}`, sentence);
      }

      const strongestLevel = levels.findLast((candidate) => findExample(anomaly, candidate));
      if (level === strongestLevel) return undefined;

      const sentence = `at ${level}, your schedule shows a ${anomaly}: ${evidence}. But a stronger level also permits a ${anomaly}`;
      return buildViolation(runOf(schedule), "the strongest level", sentence);
    },
  };
}

function explainMiss(anomaly: Anomaly, schedule: Schedule): string {
  const refused = playOnModel(schedule).ended.find(({ end }) => end === "refused");
  if (refused) return `the database rejects ${refused.tx}`;
  if (evidenceOf(anomaly, playOnModel({ ...schedule, level: "read committed" })))
    return "each transaction reads from its snapshot";
  return `two transactions must commit, and ${definitions[anomaly]}`;
}

/** Asks for the table, and checks each cell by trying every interleaving of that anomaly's entry in `pairs`. */
export const yourTable: ExamineOptions = {
  about: "the table",
  questions: async () => [{ type: "table" }],
  judge: async ([answer]) => {
    for (const level of levels) {
      const row: unknown = Object(answer)[level];
      if (!Array.isArray(row) || !row.every((name) => anomalies.includes(name)))
        return buildViolation(
          noRun(),
          "a table",
          `"${level}" needs a list containing any of these names: ${anomalies.join(", ")}`,
        );

      const anomaly = anomalies.find((name) => row.includes(name) !== (findExample(name, level) !== undefined));
      if (anomaly) return wrongCell(anomaly, level);
    }
    return undefined;
  },
};

function wrongCell(anomaly: Anomaly, level: Level): Promise<Violation> {
  const example = findExample(anomaly, level);
  if (example) {
    const sentence = `your table says that ${level} prevents a ${anomaly}, but here ${evidenceOf(anomaly, playOnModel(example))}`;
    return buildViolation(runOf(example), "the table", sentence);
  }

  const attempt = { ...findExample(anomaly, "read committed")!, level };
  const sentence = `your table says that ${level} permits a ${anomaly}, but ${explainMiss(anomaly, attempt)}`;
  return buildViolation(runOf(attempt), "the table", sentence);
}

/** Two transactions that can show each anomaly. */
const pairs: Readonly<Record<Anomaly, readonly [string, string]>> = {
  "lost update": ["r ann, w ann 110, commit", "r ann, w ann 120, commit"],
  "read skew": ["r ann, r bob, commit", "w ann 70, w bob 130, commit"],
  phantom: ["s doctor/, s doctor/, commit", "w doctor/zoe 1, commit"],
  "write skew": ["s doctor/, w doctor/eve 0, commit", "s doctor/, w doctor/max 0, commit"],
};

/** A schedule that shows the anomaly at this level, if the two transactions have one. */
function findExample(anomaly: Anomaly, level: Level): Schedule | undefined {
  const [first, second] = pairs[anomaly];
  const schedules = interleavings(stepsOf("T1", first), stepsOf("T2", second)).map((steps) => ({ level, steps }));
  return schedules.find((schedule) => evidenceOf(anomaly, playOnModel(schedule)));
}

function stepsOf(tx: string, text: string): Step[] {
  return text.split(", ").map((words) => ({ tx, words, operation: operationOf(words)! }));
}

function interleavings(left: readonly Step[], right: readonly Step[]): Step[][] {
  if (left.length === 0 || right.length === 0) return [[...left, ...right]];
  return [
    ...interleavings(left.slice(1), right).map((rest) => [left[0]!, ...rest]),
    ...interleavings(left, right.slice(1)).map((rest) => [right[0]!, ...rest]),
  ];
}
