/** One problem of each code, with made-up data. */
import { messages } from "../src/problems/messages.ts";
import type { Problem } from "../src/problems/problem.ts";

const data: Readonly<Record<string, unknown>> = {
  branch: "solution",
  cause: { code: "ambiguous", ids: ["ann", "bo"] },
  copy: "old/shop.ts",
  count: 3,
  entry: "../shop.ts",
  example: "essay.pdf",
  exercise: "00-warm-up",
  file: "shop.ts",
  files: ["a.ts", "b.ts"],
  folders: ["a/", "b/"],
  format: "a RAR archive",
  id: "ann",
  ids: ["ann", "bo"],
  known: "501",
  max: 64,
  module: "work",
  name: "Ann Lee",
  number: "509",
  other: "04-saga",
  otherId: "bo",
  otherName: "Bo Ek",
  path: "/from/ann.zip",
  paths: ["/from/ann_1", "/from/ann_2"],
  person: ["Ann Lee", "ann@example.org"],
  platform: "Canvas",
  student: "ann",
  taken: "a/",
  task: "00-warm-up",
  text: "EIO",
  time: "2026-12-02",
  words: ["van", "dijk"],
};

/** Finds the fields of a code by watching which ones its message reads. */
export const exampleProblems: readonly Problem[] = Object.entries(messages).map(([code, word]) => {
  const problem: Record<string, unknown> = { code };
  const read = (_: object, name: string) => {
    if (name in data) problem[name] = data[name];
    return name === "cause" ? [""] : data[name];
  };
  (word as (data: object) => unknown)(new Proxy({}, { get: read }));
  return problem as Problem;
});
