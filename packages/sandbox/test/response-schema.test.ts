import type { Input, StepRequest } from "@workbook/harness";
import { describe, expect, test, vi } from "vitest";
import { createLineReader, InputTable, withInputs } from "../src/messages.ts";
import { parseResponse } from "../src/response-schema.ts";

const result = {
  effects: [{ kind: "send", to: "p1", message: { vote: "yes", type: "vote" } }],
  fields: "Coordinator {}",
  mergeable: true,
  unchanged: false,
  suspended: [],
  readsClock: false,
  draws: 0,
  printed: [],
};
const answer = (changes: object) => JSON.stringify({ kind: "result", result: { ...result, ...changes } });

describe("a child process's response", () => {
  test("is parsed unchanged, including the order of its fields", () => {
    expect(JSON.stringify(parseResponse(answer({})))).toContain(`{"vote":"yes","type":"vote"}`);
  });

  test.each([
    ["no JSON", "{"],
    ["another kind", `{ "kind": "score", "points": 100 }`],
    ["an unknown effect", answer({ effects: [{ kind: "win" }] })],
    ["a message without a type", answer({ effects: [{ kind: "send", to: "p1", message: 1 }] })],
    ["a third decision", answer({ effects: [{ kind: "decide", decision: "maybe" }] })],
    ["a timer in the past", answer({ effects: [{ kind: "setTimer", name: "t", ms: -1 }] })],
    ["a field too many", answer({ score: 100 })],
    ["an unknown rule", `{ "kind": "refused", "failure": { "rule": "luck", "sentence": "" } }`],
  ])("is rejected if it is %s", (_, line) => {
    expect(() => parseResponse(line)).toThrow(expect.objectContaining({ code: "invalid-response" }));
  });

  test("has its error message collapsed to one line", () => {
    expect(parseResponse(`{ "kind": "broken", "sentence": "a\\nb" }`)).toEqual({ kind: "broken", sentence: "a b" });
  });
});

describe("a line", () => {
  test("is reassembled from any chunks", () => {
    const lines: string[] = [];
    const read = createLineReader((line) => lines.push(line));
    for (const piece of ["a", "b\nc\n\nd", "", "e\n", "f"]) read(piece);
    expect(lines).toEqual(["ab", "c", "", "de"]);
  });

  test("is discarded if it's too long", () => {
    const tooLong = vi.fn();
    const read = createLineReader(() => {}, 5, tooLong);
    read("123");
    expect(tooLong).not.toHaveBeenCalled();
    read("456");
    expect(tooLong).toHaveBeenCalled();
  });
});

test("a batch encodes each input once, and decodes to the same requests", () => {
  const start: Input = { kind: "start", incarnation: 0, log: [] };
  const timer: Input = { kind: "timer", name: "patience" };
  const first: StepRequest = { node: "p1", history: [], input: start };
  const second: StepRequest = { node: "p1", history: [start], input: timer, fresh: true };
  const numbers = new InputTable();
  const sent: Input[] = [];
  for (const request of [first, second, second]) {
    const numbered = numbers.internRequest(request);
    sent.push(...numbers.takeUnsent());
    expect(withInputs(numbered, sent)).toEqual(request);
  }
  expect(sent).toEqual([start, timer]);
});
