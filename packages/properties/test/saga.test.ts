import { type Always, eventually, type Monitor, type Observed, sometimes } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import {
  announcedEffects,
  followClaims,
  followSagas,
  type SagaStep,
  sagaCompletes,
  sagaEndsAreSaid,
  sagaGoesBack,
  sagaGuarantee,
  sagaIsSaid,
  sagasEnd,
  truthfulEnd,
} from "../src/index.ts";

const steps: SagaStep[] = [
  { action: "reserve", compensation: "release" },
  { action: "charge", compensation: "refund" },
  { action: "ship" },
];

const force = (what: string, saga = "s"): Observed => ({ kind: "stable", node: "service", record: `${saga} ${what}` });
const say = (status: string): Observed => ({ kind: "emit", node: "c", observation: status });

function readEffect(event: Observed) {
  if (event.kind !== "stable") return undefined;
  const [saga, what] = String(event.record).split(" ") as [string, string];
  const step = steps.findIndex(({ action, compensation }) => action === what || compensation === what);
  return { saga, step, kind: steps[step]?.action === what ? ("action" as const) : ("compensation" as const) };
}

function readClaim(event: Observed) {
  return event.kind === "emit" ? { saga: "s", status: event.observation as "running" } : undefined;
}

function stateAfter<S>(monitor: Monitor<S>, events: readonly Observed[]): S {
  return events.reduce((state, event) => monitor.observe(state, event), monitor.initial([]));
}

function violationOf({ monitor, check }: Always, ...events: Observed[]): string | false | undefined {
  return check(stateAfter(monitor, events));
}

describe("the saga guarantee", () => {
  const sagas = followSagas(steps, readEffect);
  const guarantee = sagaGuarantee(sagas);
  const judge = (...effects: string[]) => violationOf(guarantee, ...effects.map((what) => force(what)));

  it("allows T1 … Tn, and T1 … Tj Cj … C1 for every j < n", () => {
    expect(judge("reserve", "charge", "ship")).toBeUndefined();
    expect(judge("reserve", "release")).toBeUndefined();
    expect(judge("reserve", "charge", "refund", "release")).toBeUndefined();
  });

  it("forbids steps that are out of order, repeated, or taken after compensation has begun", () => {
    expect(judge("charge")).toMatch(/^charge took effect, but reserve had not/);
    expect(judge("reserve", "reserve")).toBe("reserve took effect twice");
    expect(judge("reserve", "charge", "refund", "charge")).toBe("charge took effect again, after refund");
    expect(judge("reserve", "charge", "refund", "ship")).toBe(
      "ship took effect after refund: a saga that has begun to compensate starts no further step",
    );
    expect(judge("reserve", "release", "reserve")).toBe("reserve took effect again, after release");
  });

  it("forbids compensations that are out of order, repeated, or for a step that never happened", () => {
    expect(judge("reserve", "charge", "release")).toMatch(/^release took effect, but refund had not/);
    expect(judge("reserve", "charge", "refund", "refund")).toBe("refund took effect twice");
    expect(judge("reserve", "refund")).toBe("refund took effect, but charge had not: there was nothing to undo");
  });

  it("forbids compensation once the pivot, or else the last step, has taken effect", () => {
    expect(judge("reserve", "charge", "ship", "refund")).toMatch(/^refund took effect after ship/);
    const early = followSagas([steps[0]!, { ...steps[1]!, pivot: true }, steps[2]!], readEffect);
    const sentence = violationOf(sagaGuarantee(early), force("reserve"), force("charge"), force("refund"));
    expect(sentence).toMatch(/^refund took effect after charge, the pivot/);
  });

  it("counts only the new records in a compacted log", () => {
    const replace = (...whats: string[]): Observed => {
      return { kind: "compact", node: "service", records: whats.map((what) => `s ${what}`) };
    };
    const { monitor } = guarantee;
    const after = (...events: Observed[]) => stateAfter(monitor, events);
    expect(after(replace("reserve"), replace("reserve"), force("charge"))).toEqual({ s: { done: 2, standing: 2 } });
    expect(after(force("reserve"), replace("release"), replace(), replace("release"))).toEqual({
      s: { done: 1, standing: 0 },
    });
    expect(violationOf(guarantee, replace("reserve"), replace("refund"))).toMatch(
      /^refund took effect, but charge had not/,
    );
  });

  it("keeps a violation although a legal action follows it in the same compaction", () => {
    const compaction: Observed = { kind: "compact", node: "service", records: ["s refund", "s reserve"] };
    expect(violationOf(guarantee, compaction)).toMatch(/^refund took effect, but charge had not/);
  });

  it("checks each saga separately", () => {
    const events = [force("reserve", "a"), force("reserve", "b"), force("charge", "b"), force("release", "a")];
    expect(violationOf(guarantee, ...events)).toBeUndefined();
    expect(violationOf(guarantee, ...events, force("charge", "b"))).toBe("charge took effect twice");
  });

  it("considers a saga finished if all of its steps are in effect, or none", () => {
    const reached = (goal: { reached(state: unknown): boolean }, ...effects: string[]) =>
      goal.reached(
        stateAfter(
          sagas,
          effects.map((what) => force(what)),
        ),
      );
    const end = sagasEnd(eventually, sagas, steps);
    expect(reached(end, "reserve", "charge")).toBe(false);
    expect(reached(end, "reserve", "charge", "refund")).toBe(false);
    expect(reached(end, "reserve", "charge", "refund", "release")).toBe(true);
    expect(reached(end, "reserve", "charge", "ship")).toBe(true);
    expect(reached(sagaCompletes(sometimes, sagas, steps), "reserve", "charge", "ship")).toBe(true);
    expect(reached(sagaGoesBack(sometimes, sagas, 2), "reserve", "charge", "refund", "release")).toBe(true);
    expect(reached(sagaGoesBack(sometimes, sagas, 2), "reserve", "release")).toBe(false);
  });

  it("names a saga that never ends, and the step on which it's stuck", () => {
    const missing = (...effects: string[]) =>
      sagasEnd(eventually, sagas, steps).missing?.(
        stateAfter(
          sagas,
          effects.map((what) => force(what)),
        ),
      );
    expect(missing("reserve")).toMatch(/^the saga ".+" never proceeds to charge, and never compensates reserve$/);
    expect(missing("reserve", "charge", "refund")).toMatch(/^the saga ".+" never compensates reserve$/);
  });
});

describe("a saga's reported status", () => {
  const claims = followClaims(steps, readEffect, readClaim);
  const truth = truthfulEnd(claims);
  const announced = announcedEffects(claims);
  const back = [force("reserve"), force("release")];
  const forward = [force("reserve"), force("charge"), force("ship")];

  it("may be final only if all steps are in effect, or none", () => {
    expect(violationOf(truth, ...forward, say("completed"))).toBeUndefined();
    expect(violationOf(truth, ...back, say("compensated"))).toBeUndefined();
    expect(violationOf(truth, force("reserve"), say("completed"))).toMatch(/charge had not taken effect$/);
    expect(violationOf(truth, force("reserve"), say("compensated"))).toMatch(/reserve had not been undone$/);
  });

  it("may not become false or be retracted", () => {
    expect(violationOf(truth, say("compensated"), force("reserve"))).toMatch(
      /^the saga reported that it was compensated, but then/,
    );
    expect(violationOf(truth, ...forward, say("completed"), say("running"))).toMatch(
      /completed, and later that it was running$/,
    );
    expect(violationOf(truth, ...forward, say("completed"), say("completed"))).toBeUndefined();
  });

  it("can be required as a goal", () => {
    const word = sagaEndsAreSaid(eventually, claims);
    expect(word.reached(stateAfter(claims, [say("running")]))).toBe(true);
    expect(word.reached(stateAfter(claims, [say("running"), force("reserve")]))).toBe(false);
    expect(word.reached(stateAfter(claims, [...back, say("compensated")]))).toBe(true);
    const { reached } = sagaIsSaid(sometimes, claims, "compensated");
    expect(reached(stateAfter(claims, [say("running")]))).toBe(false);
    expect(reached(stateAfter(claims, [say("running"), say("compensated")]))).toBe(true);
  });

  it("must precede the effects if failures are definite", () => {
    expect(
      violationOf(announced, say("running"), force("reserve"), say("compensating"), force("release")),
    ).toBeUndefined();
    expect(violationOf(announced, force("reserve"))).toBe(
      "reserve took effect while the saga had not yet reported a status",
    );
    expect(violationOf(announced, say("running"), ...back)).toMatch(
      /^release took effect while the saga reported that it was running/,
    );
  });
});
