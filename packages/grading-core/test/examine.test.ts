/** The grade of a plain function: which answers fail, and which call the report shows. */
import { type Context, defineCluster, type Executor, type NodeId, type StepResult, todo } from "@workbook/harness";
import { findFailedCall } from "@workbook/harness/internal";
import { expect, it } from "vitest";
import { Examinee } from "../src/calls/examinee.ts";
import type { FunctionTest } from "../src/calls/function-test.ts";
import { createGrader, expectResult } from "./support.ts";

type Question = { readonly type: "count"; readonly items: readonly number[] };

let callCount = 0;
const implementations = {
  correct: (items) => items.length,
  skipsZeros: (items) => items.filter(Boolean).length,
  needsTwoItems: (items) => items[1]!.toFixed().length,
  throws: () => JSON.parse("{"),
  keepsState: () => callCount++,
  unfinished: (items) => (items.length > 1 ? todo("count them") : -1),
} satisfies Record<string, (items: readonly number[]) => unknown>;
type Name = keyof typeof implementations;

const counter = defineCluster("counter", ({ name }: { name: Name }) => ({
  nodes: {
    counter: (ctx: Context) => ({
      onCount: (_: NodeId, { items }: Question) => ctx.emit(implementations[name](items)),
    }),
  },
  inFlightCap: 1,
}));

function gradeCount(name: Name, ...lists: number[][]) {
  const test: FunctionTest<Question> = {
    about: "lists",
    questions: async () => lists.map((items) => ({ type: "count", items })),
    tested: {
      name: "count",
      listArguments: ({ items }) => [items],
      listExpected: ({ items }) => [items.length],
      findMismatch: ({ items }, answer) =>
        answer === items.length ? undefined : { property: "length", sentence: "miscounts" },
      reductions: [
        {
          countParts: ({ items }) => items.length,
          apply: ({ type, items }, isChosen) => ({ type, items: items.filter((_, index) => !isChosen(index)) }),
        },
      ],
    },
  };
  return createGrader(counter)(async ({ examine }) => expectResult(await examine(counter({ name }), test)).toHold());
}

it("a function passes if every answer is right", async () => {
  expect(await gradeCount("correct", [], [4, 0, 7])).toMatchObject({ status: "passed", points: 1 });
});

it("one wrong answer fails, and is shown with the smallest input", async () => {
  const { status, run } = await gradeCount("skipsZeros", [1], [4, 0, 7], [2]);

  expect(status).toBe("failed");
  expect(findFailedCall(run!)).toMatchObject({ source: ["count([0])"], expected: ["1"], actual: ["0"] });
});

it("shrinking doesn't trade a wrong answer for an exception", async () => {
  const { run } = await gradeCount("needsTwoItems", [4, 4, 4, 4]);
  expect(findFailedCall(run!)).toMatchObject({ source: ["count([4, 4])"], actual: ["1"] });
});

it("a call that throws fails, and has no result to show", async () => {
  const { status, run } = await gradeCount("throws", [4]);

  expect(status).toBe("failed");
  expect(findFailedCall(run!)?.actual.join()).toMatchInlineSnapshot(`"nothing, because the call didn't return"`);
});

it("an exception also fails an examination that has only a judge", async () => {
  const options = { about: "", questions: async () => [{ type: "count" }], judge: async () => undefined };
  const record = await createGrader(counter)(async ({ examine }) =>
    expectResult(await examine(counter({ name: "throws" }), options)).toHold(),
  );
  expect(record).toMatchObject({ status: "failed", code: "handler-threw" });
});

it("a function that keeps state between calls fails, even if its first answer is right", async () => {
  expect(await gradeCount("keepsState", [])).toMatchObject({ status: "failed", code: "nondeterminism" });
});

it("a function that reaches a todo is not started, whatever its other answers", async () => {
  expect(await gradeCount("unfinished", [4], [4, 7])).toMatchObject({ status: "not-started", points: 0 });
});

it("a smaller input is tried on freshly loaded modules, so that its replay fails in the same way", async () => {
  const execute: Executor["execute"] = async (requests) =>
    requests.map(({ fresh }) => ({ effects: [{ kind: "emit", observation: { fresh } }] }) as unknown as StepResult);

  const { answer } = await new Examinee(counter({ name: "correct" }), { execute }).ask({ type: "count" });
  expect(answer).toEqual({ fresh: true });
});
