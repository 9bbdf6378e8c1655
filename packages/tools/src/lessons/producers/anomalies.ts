/**
 * The `anomalies` table: a minimal history for each anomaly, the checker's message, and the dependency cycle. [Adya99]
 */

import { relativeUrl } from "@workbook/course/internal/pages/markdown";
import { type CycleArc, cycleToSvg, cycleToText } from "@workbook/diagram";
import { type Anomaly, type AnomalyName, checkIsolation, type History, type Transaction } from "@workbook/properties";
import type { TableMaker } from "../producer.ts";

interface Example {
  readonly name: AnomalyName;
  readonly commonName: string;
  /** Operations of T1, T2, …: `r x 1` finds 1, `r x -` finds nothing, `w x 1` writes it. */
  readonly transactions: readonly string[];
  /** The transaction that aborted, if one did. */
  readonly aborted?: string;
  readonly versions?: History["versions"];
}

const examples: readonly Example[] = [
  {
    name: "G0",
    commonName: "dirty write",
    transactions: ["w x 1, w y 1", "w x 2, w y 2"],
    versions: { x: ["1", "2"], y: ["2", "1"] },
  },
  { name: "G1a", commonName: "aborted read", transactions: ["w x 1", "r x 1"], aborted: "T1" },
  { name: "G1b", commonName: "intermediate read", transactions: ["w x 1, w x 2", "r x 1"] },
  { name: "G1c", commonName: "circular information flow", transactions: ["w x 1, r y 2", "w y 2, r x 1"] },
  { name: "lost-update", commonName: "lost update", transactions: ["r x -, w x 1", "r x -, w x 2"] },
  { name: "G-single", commonName: "read skew", transactions: ["r x -, r y 1", "w x 1, w y 1"] },
  { name: "G2", commonName: "write skew", transactions: ["r x -, w y 1", "r y -, w x 2"] },
];

export const anomalies: TableMaker = {
  needsSolutions: false,
  make(_root, page) {
    const files: Record<string, string> = {};
    const rows = examples.map((example) => {
      const anomaly = detectAnomaly(example);
      return `| ${formatCells(example, anomaly, drawCycle(example, anomaly, page, files)).join(" | ")} |`;
    });
    const head = ["| anomaly | minimal history | the checker's explanation | cycle |", "|---|---|---|---|"];
    return { text: [...head, ...rows].join("\n"), files };
  },
};

/** @throws Error when the checker finds another anomaly first */
function detectAnomaly({ name, transactions, aborted, versions }: Example): Anomaly {
  const history = transactions.map((args, index) => parseTransaction(`T${index + 1}`, args, aborted));
  const { anomalies: detectedAnomalies } = checkIsolation({ transactions: history, ...(versions ? { versions } : {}) });
  const [first] = detectedAnomalies;
  if (first?.name === name) return first;
  throw new Error(
    `the minimal history for ${name} shows ${detectedAnomalies.map((it) => it.name).join(", ") || "nothing"}`,
  );
}

function parseTransaction(id: string, args: string, aborted: string | undefined): Transaction {
  const operations = args.split(", ").map((word) => {
    const [kind, key = "", value = ""] = word.split(" ");
    if (kind === "w") return { kind: "write", key, value } as const;
    return { kind: "read", key, value: value === "-" ? null : value } as const;
  });
  return { id, outcome: id === aborted ? "aborted" : "committed", operations };
}

function formatCells(
  { name, commonName, transactions, aborted }: Example,
  { sentence }: Anomaly,
  cycleImage: string,
): string[] {
  const history = transactions.map((args, index) => {
    const id = `T${index + 1}`;
    return `${id}: \`${args}\`${id === aborted ? ", aborted" : ""}`;
  });
  const title = name === "lost-update" ? commonName : `${commonName} (${name})`;
  return [title, history.join("<br>"), sentence, cycleImage];
}

function drawCycle({ name }: Example, { cycle }: Anomaly, page: string, files: Record<string, string>): string {
  if (!cycle) return "";
  const arcs = cycle.map(({ from, to, dependency, key }): CycleArc => ({ from, to, label: `${dependency} ${key}` }));
  const path = `exercises/05-transactional-kv/pictures/cycle-${name.toLowerCase()}.svg`;
  files[path] = `${cycleToSvg(arcs)}\n`;
  return `![${cycleToText(arcs)}](${relativeUrl(page, path)})`;
}
