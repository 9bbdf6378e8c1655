/** A measurement never changes a requirement's points, or what its record claims. */
import { type Context, defineCluster, NoAnswer, todo } from "@workbook/harness";
import { expect, it } from "vitest";
import type { Measurement, MeasureOptions } from "../src/searches/measure-target.ts";
import { createGrader, expectResult } from "./support.ts";

/** What the node does when its timer fires. */
const behaviors = {
  works: () => {},
  throws: () => JSON.parse("{"),
  "reaches a todo": () => todo("what now?"),
  "never rests": (ctx: Context) => ctx.setTimer("again", 1),
};

class Keeper {
  readonly names: string[] = [];
  readonly ctx: Context;
  readonly behavior: keyof typeof behaviors;

  constructor(ctx: Context, behavior: keyof typeof behaviors) {
    this.ctx = ctx;
    this.behavior = behavior;
  }

  onStart() {
    this.ctx.setTimer("first", 5 * this.ctx.random());
    this.ctx.setTimer("second", 10);
  }

  onTimer(name: string) {
    if (!this.names.includes(name)) this.names.push(name);
    behaviors[this.behavior](this.ctx);
  }
}

const keeper = defineCluster("keeper", ({ behavior }: { behavior: keyof typeof behaviors }) => ({
  nodes: { keeper: (ctx: Context) => new Keeper(ctx, behavior) },
  inFlightCap: 1,
}));
const grade = createGrader(keeper);

async function gradeAndMeasure(behavior: keyof typeof behaviors, options: Partial<MeasureOptions> = {}) {
  let measurement: Measurement | undefined;
  const record = await grade(
    async ({ explore, measure }) => {
      expectResult(await explore(keeper({ behavior: "works" }), {})).toHold();
      measurement = await measure?.(keeper({ behavior }), { durationMs: 60_000, inspects: "keeper", ...options });
    },
    { capacities: [16] },
  );
  return { record, measurement };
}

it("a measurement has a node's last fields and the code's constants, and isn't among the searches", async () => {
  const { record, measurement } = await gradeAndMeasure("works");
  expect(measurement).toEqual({
    fields: expect.stringMatching(/"first".*"second"/),
    draws: 1,
    capacities: [16],
    durations: [],
  });
  expect(record.searches).toHaveLength(1);
});

it.each(["throws", "reaches a todo", "never rests"] as const)(
  "the measurement of a node that %s fails, and costs no points",
  async (behavior) => {
    const { record, measurement } = await gradeAndMeasure(behavior);
    expect(measurement).toBeUndefined();
    expect(record).toMatchObject({ status: "passed", points: 1, complete: true, notes: [] });
  },
);

it("an exception that ends a measurement costs no points", async () => {
  const observe = () => {
    throw new NoAnswer("the sandbox didn't respond");
  };
  const { record, measurement } = await gradeAndMeasure("works", { observe });
  expect(measurement).toBeUndefined();
  expect(record).toMatchObject({ status: "passed", points: 1 });
});
