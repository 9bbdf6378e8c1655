/** A class in which Ann and Cyd break rule 1, Bob has full marks, Dan's code doesn't load, and Eve submits nothing. */
import type { Trace, TraceStep } from "@workbook/harness";
import { writeFiles } from "@workbook/test-kit";
import { classFolder, Results } from "../src/index.ts";
import { classToExport, past } from "./class-to-export.ts";
import { keyFor, record, task } from "./graded-class.ts";

/** It's in every text that a student controls. If it became HTML, the page would have an element `#injected`. */
export const markup = `"'></template></script><i id=injected>`;

/** A step that runs one line of `shop.ts`. */
function createStep(choice: TraceStep["choice"], line: number): TraceStep {
  const effects = [{ kind: "setTimer", name: markup, ms: 1 }] as const;
  const path = [{ file: "shop.ts", line, text: markup, ran: true, effects: [0] }];
  const code = { place: `shop.ts:${line}`, text: markup };
  return { choice, node: "shop", effects: [...effects], sent: [], lost: [], printed: [markup], code, path };
}

const run: Trace = {
  schema: "workbook.trace/1",
  cluster: { name: "toy", params: {} },
  network: "multiset",
  crashCuts: "effects",
  nodes: ["shop"],
  messages: [],
  steps: [
    createStep({ kind: "start", node: "shop" }, 2),
    createStep({ kind: "timer", node: "shop", name: markup, early: false }, 90),
  ],
  violation: { property: "no effect twice", sentence: markup, step: 1 },
};

const failed = { points: 0, status: "failed" } as const;
const buggy = [record({ id: "shipped" }), record({ ...failed, message: `shipped twice ${markup}`, run })];
const broken = { ...failed, message: "shop.ts:70:1: a brace is missing", states: 0, transitions: 0 };
const submissions = [
  { student: "ann", points: 47.5, records: buggy },
  { student: "bob", points: 100, records: [record({})] },
  { student: "cyd", points: 46.25, records: buggy },
  { student: "dan", points: 0, records: [record(broken), record({ ...broken, id: "shipped" })] },
];

/** Makes the class, and returns its folder. */
export function classWithBugs(): string {
  const students = ["Ann", "Bob", "Cyd", "Dan", "Eve"].map((name) => ({ id: name.toLowerCase(), name }));
  const grades = submissions.map(({ student, points }) => ({ student, task, points }));
  const dir = classToExport({
    students,
    tasks: { [task]: past },
    grades: [...grades, { student: "eve", task, status: "missing" }],
  });

  const folder = classFolder(dir);
  const head = { schema: "workbook.result/1", task, level: "A", attempts: 1, elapsedMs: 1, sentence: "" } as const;
  const lines = Array.from({ length: 100 }, (_, index) => `line${index + 1}();`);
  for (const { student, records } of submissions) {
    new Results(folder.results).put({ ...head, key: keyFor(student), verdict: "graded", records });
    writeFiles(folder.submission(student, task), { "customer.ts": `// ${markup}`, "shop.ts": lines.join("\n") });
  }
  return dir;
}
