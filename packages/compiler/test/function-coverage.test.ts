/** @module-tag thorough */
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

/** The indices of the functions whose fingerprints an edit changes, or `undefined` if it changes the shared one. */
async function changedBy(found: string | RegExp, instead: string): Promise<number[] | undefined> {
  const before = await partsWith();
  const after = await partsWith(found, instead);
  if (before.rest !== after.rest) return undefined;
  return [...after.texts.keys()].filter((part) => before.texts[part] !== after.texts[part]);
}

/** The pinger comes first: a constructor and two handlers. Then come the ponger's four functions. */
const onPing = 4;
const onEnd = 6;

describe("an edit", () => {
  test.each([
    ["to comments and blank lines", /^/, "// What a ponger does.\n\n\n"],
    ["to whitespace", "{ this.heard.push(() => from); }", "{\n\n    this.heard.push( () => from )\n  }"],
    ["to types", "from: string): void", "from: `p`): undefined"],
    ["that adds an unused export", /$/, "export const unused = 1;"],
  ])("%s changes no fingerprint", async (_, found, instead) => {
    expect(await changedBy(found, instead)).toEqual([]);
  });

  test.each([
    ["() => from", "() => from + from", [onPing]],
    [`{ type: "end" }`, `{ type: "again" }`, [onEnd]],
  ])("inside a function changes only that function's fingerprint: %s", async (found, instead, parts) => {
    expect(await changedBy(found, instead)).toEqual(parts);
  });

  test.each([
    ["onEnd", "onStop"],
    ["onPing(from: string)", `onPing(from = "pinger")`],
    ["heard: (() => string)[] = []", "heard: (() => string)[] = [() => 'x']"],
    ["export class", "let count = 0; export class"],
  ])("outside any function changes the fingerprint that all functions share: %s", async (found, instead) => {
    // The variable must be in use, or the bundler leaves it out.
    expect(await changedBy(found, instead.replace("count = 0;", "count = 0; Object.freeze([count]);"))).toBeUndefined();
  });

  test("that turns off the tracking of awaits changes the shared fingerprint", async () => {
    const hidden = `{ this.ctx.send(from, { type: typeof Promise }); }`;
    expect(await changedBy(`{ this.ctx.send(from, { type: "end" }); }`, hidden)).toBeUndefined();
  });
});

test("partsThatRan lists the functions that ran in any search of an opened cluster", async () => {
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
