import type { Input, StepRequest, StepResult } from "@workbook/harness";
import { expect, test } from "vitest";
import { clearStepCache, withStepCache } from "../src/step-cache.ts";

const start: Input = { kind: "start", incarnation: 0, log: [] };
const timer = (name: string): Input => ({ kind: "timer", name });

/** An executor that answers each question with its own text, and keeps a list of them. */
function asking() {
  const asked: string[] = [];
  const execute = async (requests: readonly StepRequest[]) =>
    requests.map(({ node, history, input, fresh }) => {
      const question = [node, fresh ?? false, ...history, input].map((part) => JSON.stringify(part)).join(" ");
      asked.push(question);
      return { fields: question } as StepResult;
    });
  return { asked, execute };
}

test("what was answered for a cluster is not asked again, whoever searches it", async () => {
  const one = asking();
  const other = asking();
  const requests: StepRequest[] = [
    { node: "a", history: [], input: start },
    { node: "a", history: [], input: start, fresh: true },
    { node: "b", history: [], input: start },
    { node: "a", history: [start], input: timer("x") },
    { node: "a", history: [start, timer("x")], input: timer("y") },
  ];
  const answers = await withStepCache(one, "cluster 1").execute(requests);
  expect(answers.map(({ fields }) => fields)).toEqual(one.asked);
  expect(new Set(one.asked).size).toBe(5);
  const later = { node: "a", history: [start, timer("y")], input: timer("x") };
  const copies = structuredClone([requests[3]!, later, requests[0]!]);
  const again = await withStepCache(other, "cluster 1").execute(copies);
  expect(again.map(({ fields }) => fields)).toEqual([one.asked[3], other.asked[0], one.asked[0]]);
  expect(other.asked.length).toBe(1);
});

test("another cluster is asked everything", async () => {
  const one = asking();
  const other = asking();
  const requests: StepRequest[] = [{ node: "a", history: [], input: start }];
  await withStepCache(one, "cluster 2").execute(requests);
  await withStepCache(other, "cluster 3").execute(requests);
  expect(other.asked).toEqual(one.asked);
});

test("after all is forgotten, everything is asked again", async () => {
  const one = asking();
  const other = asking();
  const requests: StepRequest[] = [{ node: "a", history: [], input: start }];
  await withStepCache(one, "cluster 4").execute(requests);
  clearStepCache();
  await withStepCache(other, "cluster 4").execute(requests);
  expect(other.asked).toEqual(one.asked);
});
