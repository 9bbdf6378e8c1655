/** Pages on one student: what a student needs to understand the grade, and what an instructor needs to judge it. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { failingRuns, type RequirementRecord } from "@workbook/grading";
import type { Trace, TraceStep } from "@workbook/harness";
import { writeFiles } from "@workbook/test-kit";
import { decodeToken } from "@workbook/token";
import { expect, test } from "vitest";
import { type CollectedSubmission, classFolder, Results, writeReport } from "../src/index.ts";
import { alignBlocks } from "../src/report/sources.ts";
import { classToExport, type Given, past } from "./class-to-export.ts";
import { bodyOf, keyFor, record, task, withoutHighlighting } from "./graded-class.ts";

const root = join(import.meta.dirname, "../../..");
const reference = (file: string) => readFileSync(join(root, "solutions", task, "src", file), "utf8");

interface Work {
  readonly showsHidden?: boolean;
  readonly given?: Partial<Given>;
  readonly submission?: Partial<CollectedSubmission>;
  readonly records?: readonly RequirementRecord[];
  readonly files?: Readonly<Record<string, string>>;
}

/** Writes the report on Ann's work, and reads the pages about her, without their styles. */
function pagesFor({ given, submission, records = [record({})], files = {}, showsHidden = true }: Work) {
  const grades = [{ student: "ann", task, key: keyFor("ann"), ...given }];
  const dir = classToExport({ students: [{ id: "ann", name: "Ann" }], tasks: { [task]: past }, grades });
  const { collected, results, settings, submission: folderOf } = classFolder(dir);
  const collection = JSON.parse(readFileSync(collected, "utf8")) as { submissions: object[] };
  writeFileSync(
    collected,
    JSON.stringify({ ...collection, submissions: [{ ...collection.submissions[0], ...submission }] }),
  );
  writeFileSync(
    settings,
    readFileSync(settings, "utf8").replace(
      "{",
      `{ "timeZone": "Europe/Paris", "showHiddenRequirements": ${showsHidden},`,
    ),
  );
  const head = { schema: "workbook.result/1", task, level: "A", attempts: 1, elapsedMs: 1, sentence: "" } as const;
  new Results(results).put({ ...head, key: keyFor("ann"), verdict: "graded", records: [...records] });
  writeFiles(folderOf("ann", task), files);
  writeReport(root, dir);
  const read = (path: string) => bodyOf(withoutHighlighting(readFileSync(join(dir, "report", path), "utf8")));
  return { student: read("students/ann.html"), instructor: read("instructor/ann.html"), index: read("index.html") };
}

test("an instructor sees the work beside the reference, and a student sees no reference", () => {
  const own = reference("shop.ts").replace("this.shipped.add(id);", "this.shipped.add(id + 1);");
  const files = { "shop.ts": own.replaceAll("\n", "\r\n"), "customer.ts": reference("customer.ts") };
  const { instructor, student } = pagesFor({ files });
  // Line ends of Windows are no difference.
  expect(instructor.match(/<td class="part">/g)).toHaveLength(2);
  expect(instructor).toMatch(
    />18<\/td><td class="part"><pre> *this\.shipped\.add\(id \+ 1\);<\/pre><\/td><td class="line">18<\/td><td class="part">/,
  );
  expect(instructor).toContain("customer.ts: the same as the reference.");
  expect(pagesFor({ files: { "shop.ts": own } }).instructor).toContain("submitted: no such file");
  expect(student).not.toMatch(/class="beside"|Reference|Notes|npm run class|this\.shipped\.add\(id\);/);
});

test("the lines that a student shares with the reference are folded, except near a difference", () => {
  const own = reference("shop.ts").replace("this.shipped.add(id);", "this.shipped.add(id + 1);");
  const { instructor } = pagesFor({ files: { "shop.ts": own, "customer.ts": reference("customer.ts") } });

  const [above = ""] = /<table class="beside">.*?class="part"/s.exec(instructor) ?? [];
  expect(above).toContain("13 identical lines");
  expect(Array.from(above.matchAll(/<tr><td class="line">(\d+)/g), ([, line]) => Number(line))).toEqual([
    14, 15, 16, 17, 18,
  ]);
});

test("aligning two texts pairs their common lines and their changed blocks", () => {
  expect(alignBlocks("a\nB\nc\n", "a\nb\nc\nd\n")).toEqual([
    { work: "a\n", reference: "a\n", isSame: true },
    { work: "B\n", reference: "b\n", isSame: false },
    { work: "c\n", reference: "c\n", isSame: true },
    { work: "", reference: "d\n", isSame: false },
  ]);
  const long = Array.from({ length: 5000 }, (_, line) => `${line}\n`).join("");
  expect(alignBlocks(long, "a\n")).toEqual([{ work: long, reference: "a\n", isSame: false }]);
});

test("a page shows the submission time and the deadline in the class's time zone", () => {
  const handedIn = "2020-01-10T15:30:00Z";
  expect(pagesFor({ submission: { handedIn } }).student).toContain(
    "<p>Submitted 10 Jan 2020, 16:30. Due 10 Jan 2020, 13:00.</p>",
  );
  expect(pagesFor({ submission: { handedIn, markedLate: true } }).student).toContain("16:30 or later. Due");
  expect(pagesFor({}).student).toContain("<p>Due 10 Jan 2020, 13:00.</p>");
});

function runThatViolates(property: string): NonNullable<RequirementRecord["run"]> {
  return {
    schema: "workbook.trace/1",
    cluster: { name: "toy", params: {} },
    network: "multiset",
    crashCuts: "effects",
    nodes: ["shop"],
    messages: [],
    steps: [{ choice: { kind: "start", node: "shop" }, node: "shop", effects: [], sent: [], lost: [], printed: [] }],
    violation: { property, sentence: "it broke", step: 0 },
  };
}

/** The customer does nothing in event 1, and sends an unwanted order in event 2, which the shop ships in event 3. */
function runThatShipsTooMuch(): Trace {
  const run = runThatViolates("shipped only what is wanted");
  const createStep = (node: string, effects: TraceStep["effects"]): TraceStep => ({
    choice: { kind: "timer", node, name: "tick", early: false },
    node,
    effects,
    sent: [],
    lost: [],
    printed: [],
    path: [{ file: `${node}.ts`, line: 1, text: "", ran: true }],
  });

  const steps = [
    ...run.steps,
    createStep("customer", []),
    createStep("customer", [{ kind: "send", to: "shop", message: { type: "order", id: 3 } }]),
    createStep("shop", [{ kind: "emit", observation: { shipped: 3 } }]),
  ];
  return { ...run, nodes: ["shop", "customer"], steps, violation: { ...run.violation!, step: 3 } };
}

test("a student reads the broken guarantee, and the step's hints, if the run doesn't show the cause", () => {
  const run = runThatViolates("shipped only what is wanted");
  const { student } = pagesFor({ records: [record({ points: 0, status: "failed", hint: "the-missing-line", run })] });
  expect(student).toContain("<b>What must hold:</b> The shop ships only the orders");
  expect(student).toMatch(
    /<b>Hint:<\/b> We can.*t tell which mistake this is\. Step 1 has the hint <code>the-missing-line/,
  );
  expect(student).not.toContain("For more:");
});

test("a student's page starts with the failure that their own grade shows, and states its rule", () => {
  const failed = { points: 0, status: "failed" } as const;
  const vague = record({ ...failed, id: "shipped", run: runThatViolates("shipped only what is wanted") });
  const cited = record({ ...failed, id: "once", run: runThatViolates("no effect twice") });
  const { student } = pagesFor({ records: [vague, cited] });
  expect(student).toMatch(
    /<b>What must hold:<\/b> The receiver ships each order only once\. \(rule 1\).*Fails once: .*Fails shipped: /s,
  );
});

test("a student's page names missing files and the hint, without the checker's jargon", () => {
  const failed = { points: 0, status: "failed", hint: "voters", coverage: "violated: multiset, 1 drop" } as const;
  const run = runThatViolates("no effect twice");
  const { student } = pagesFor({ submission: { lacks: ["customer.ts"] }, records: [record({ ...failed, run })] });
  expect(student).toContain("Missing starter files: customer.ts");
  expect(student).toContain("<code>npm run hint -- 00 the-missing-line --level 2</code>");
  expect(student).not.toContain("multiset");
});

test("a student who has resubmitted rejected work isn't asked to submit again", () => {
  const { student, index } = pagesFor({ given: { status: "refused", key: "", isCollectedSince: true } });
  expect(student).toContain("Submitted again since; not graded yet.");
  expect(student).not.toMatch(/could not be graded|npm run pack/);
  expect(index).toContain("<td>resubmitted since grading: grade the class again</td>");
  expect(index).not.toContain("nothing could be collected");
});

test("the overview says what each task is worth", () => {
  expect(pagesFor({}).index).toContain(`<th scope="col">${task}, of 20</th>`);
});

test("failures that break one rule share a tab, and only instructors get the questions for its known bugs", () => {
  const failed = { points: 0, status: "failed", run: runThatViolates("no effect twice") } as const;
  const { student, instructor } = pagesFor({ records: [record(failed), record({ ...failed, id: "hasty" })] });
  for (const page of [student, instructor]) expect(page.match(/class="panel cause"/g)).toHaveLength(1);
  expect(instructor).toMatch(/Rule 1: what to ask.*How many orders can your number hold/s);
  expect(student).not.toMatch(/what to ask|How many orders/);
});

test("two sentences of one rule have tabs with different labels, and share the rule's questions", () => {
  const failed = { points: 0, status: "failed" } as const;
  const { instructor } = pagesFor({
    records: [
      record({ ...failed, id: "heard", run: runThatViolates("repeats only after waiting") }),
      record({ ...failed, id: "shipped", run: runThatShipsTooMuch() }),
    ],
  });
  expect(instructor.match(/Rule \d[^<]*(?= <span class="low">)/g)).toEqual(["Rule 3 (heard)", "Rule 3 (shipped)"]);
  expect(instructor.match(/Rule 3: what to ask/g)).toHaveLength(1);
});

test("a stored run points to the events that the lesson cites today", () => {
  const run = runThatShipsTooMuch();
  const stored = { ...run, violation: { ...run.violation!, citedSteps: [1] } };
  const { student } = pagesFor({ records: [record({ points: 0, status: "failed", run: stored })] });
  expect(student).toContain("(rule 3; see event 2)");
  expect(student).toContain('"openingRow":2');
});

test("the known bug that a student's code contains comes first, whatever its comments and spaces are", () => {
  const own = reference("shop.ts").replace(
    "this.shipped.add(id);",
    "this.shipped.add( id ); // Mine.\n\nif (this.shipped.size > 20) this.shipped.delete(Math.min(...this.shipped));",
  );
  const failed = record({ points: 0, status: "failed", run: runThatViolates("no effect twice") });
  const { instructor } = pagesFor({ records: [failed], files: { "shop.ts": own } });
  expect(/Known bug: ([^<]*)/.exec(instructor)?.[1]).toBe("forgets an order after it has shipped twenty others");
});

test("for code of another design, the known bug that fails in the same run comes first", () => {
  const { violation, choices } = decodeToken(failingRuns(root, task).get("remembers-the-last-orders")!.run!);
  const steps = choices.map((choice) => ({ choice, effects: [], sent: [], lost: [], printed: [] }));
  const run = { ...runThatViolates("no effect twice"), steps, violation: { ...violation!, step: 0 } };
  const { instructor } = pagesFor({ records: [record({ points: 0, status: "failed", run })] });
  expect(/Known bug: ([^<]*)/.exec(instructor)?.[1]).toBe("forgets an order after it has shipped ten others");
});

test("a page with full marks tells proved requirements from those that were only tested", () => {
  const search = {
    searches: [{ setting: "", seen: 12, elapsedMs: 1 }],
    scopes: [{ kind: "exploration", description: "", network: "multiset", limits: [] }],
  } as const;
  const records = [record(search), record({ ...search, id: "heard", complete: false, unproved: "a counter grows." })];
  const { instructor } = pagesFor({ records });
  expect(instructor).toMatch(/Proved:<\/b> 1 requirement,.*Only tested:<\/b> 1 requirement\..*Not checked:/s);
  expect(instructor).toMatch(/<h4>Only tested.*<b>heard<.*a counter grows.*<h4>Proved.*<b>once<.*12 states/s);
});

test("a student's page has neither the run nor the rule of a concealed requirement", () => {
  const hidden = record({ points: 0, status: "failed", visibility: "hidden", run: runThatViolates("no effect twice") });
  const { student, instructor } = pagesFor({ records: [hidden], showsHidden: false });
  for (const part of ["<template>", "<img", "Rule 1"]) {
    expect(instructor).toContain(part);
    expect(student).not.toContain(part);
  }
});

test("a passed requirement's table of costs is shown, as text", () => {
  const debrief = { caption: "Messages", columns: ["design", "count"], rows: [["<yours>", "12"]] };
  const { instructor } = pagesFor({ records: [record({ debrief })] });
  expect(instructor).toMatch(/<caption>Messages<.*<th scope="row">&lt;yours&gt;<\/th><td>12</s);
});
