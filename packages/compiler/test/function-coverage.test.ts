import { describe, expect, test } from "vitest";
import { bundleSubmission } from "../src/index.ts";
import { partsThatRan } from "../src/instrument/function-coverage.ts";
import { ask, openBundle } from "./fixtures/steps.ts";
import { pinger, toy, toySubmission } from "./fixtures/toy-course.ts";

const ponger = `import type { Context } from "@workbook/harness";
export class Ponger {
  heard: (() => string)[] = [];
  readonly ctx: Context;
  constructor(ctx: Context) { this.ctx = ctx; }
  onPing(from: string): void { this.heard.push(() => from); }
  async onRound(from: string) { this.heard = []; await this.ctx.call(from, { type: "round" }); this.heard.pop(); }
  onEnd(from: string): void { this.ctx.send(from, { type: "end" }); }
}
`;

function optionsFor(text: string) {
  const root = toySubmission({ "ponger.ts": text });
  return { root, exerciseId: toy, target: { kind: "submission" }, notesRuns: true } as const;
}

/** The fingerprints of a submission in which the ponger's text is changed. */
async function partsWith(found: string | RegExp = "", instead = "") {
  const changed = ponger.replace(found, instead);
  const { parts } = await bundleSubmission(optionsFor(changed));
  return parts!;
}

/** The places of the parts that differ from those of the unchanged text; `undefined` if something outside them does. */
async function changedBy(found: string | RegExp, instead: string): Promise<number[] | undefined> {
  const before = await partsWith();
  const after = await partsWith(found, instead);
  if (before.rest !== after.rest) return undefined;
  return [...after.texts.keys()].filter((part) => before.texts[part] !== after.texts[part]);
}

/** The pinger comes first: a constructor and two handlers. Then come the ponger's four functions. */
const onPing = 4;
const onRound = 5;
const onEnd = 6;

describe("a change", () => {
  test.each([
    ["of comments and lines", /^/, "// What a ponger does.\n\n\n"],
    ["of blanks", "{ this.heard.push(() => from); }", "{\n\n    this.heard.push( () => from )\n  }"],
    ["of types", "from: string): void", "from: `p`): undefined"],
    ["that adds what nothing uses", /$/, "export const unused = 1;"],
  ])("%s changes no part", async (_, found, instead) => {
    expect(await changedBy(found, instead)).toEqual([]);
  });

  test.each([
    ["() => from", "() => from + from", [onPing]],
    [`{ type: "end" }`, `{ type: "again" }`, [onEnd]],
  ])("in a function changes this part alone: %s", async (found, instead, parts) => {
    expect(await changedBy(found, instead)).toEqual(parts);
  });

  test.each([
    ["onEnd", "onStop"],
    ["onPing(from: string)", `onPing(from = "pinger")`],
    ["heard: (() => string)[] = []", "heard: (() => string)[] = [() => 'x']"],
    ["export class", "let count = 0; export class"],
  ])("outside all functions counts for all of them: %s", async (found, instead) => {
    // The variable must be in use, or the bundler leaves it out.
    expect(await changedBy(found, instead.replace("count = 0;", "count = 0; Object.freeze([count]);"))).toBeUndefined();
  });

  test("that hides where others wait changes them, too", async () => {
    const hidden = `{ Promise.resolve().then(() => this.ctx.send(from, { type: "end" })); }`;
    expect(await changedBy(`{ this.ctx.send(from, { type: "end" }); }`, hidden)).toEqual([onRound, onEnd]);
  });
});

test("the parts that ran are those that the questions have reached, in all searches of a cluster", async () => {
  const options = optionsFor(ponger);
  const bundle = await bundleSubmission(options);
  const open = () => openBundle(bundle);
  expect(pinger).toContain("onPong");
  partsThatRan();
  await ask(open());
  expect(partsThatRan()).toEqual([3, onPing]);
  expect(partsThatRan()).toBeUndefined();
  open();
  expect(partsThatRan()).toEqual([3, onPing]);
});
