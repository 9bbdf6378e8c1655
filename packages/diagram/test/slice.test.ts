/** Which steps of a long failing run are printed and marked. */
import type { Choice, Plain, Trace, TracedMessage, TraceStep } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import { runOnBoard, toHtml, toSvg, toText } from "../src/index.ts";
import { CompactRun } from "../src/text/compact-run.ts";
import { lessonRuns } from "./support/lesson-runs.ts";
import { hostile } from "./support/runs.ts";

/** Writes the run of a worker and a queue, step by step. */
class QueueRun {
  private readonly steps: TraceStep[] = [];
  private readonly messages: TracedMessage[] = [];

  step(choice: Choice, node?: string, effects: TraceStep["effects"] = []): this {
    const sent = effects.flatMap((effect) => {
      if (effect.kind !== "send") return [];
      const { to, message: body } = effect;
      const number = this.messages.length;
      this.messages.push({ number, from: node!, to, kind: "message", body, sentAt: this.steps.length });
      return [number];
    });
    const lost = choice.kind === "drop" ? [choice.message] : [];
    this.steps.push({ choice, ...(node ? { node } : {}), effects, sent, lost, printed: [] });
    return this;
  }

  ask(message: { type: string; upTo?: number }): this {
    const timer = { kind: "timer", node: "worker", name: "tick", early: false } as const;
    return this.step(timer, "worker", [{ kind: "send", to: "queue", message }]);
  }

  arrive(observation?: Plain): this {
    const effects = observation ? [{ kind: "emit", observation } as Trace["steps"][number]["effects"][number]] : [];
    return this.step({ kind: "deliver", message: this.messages.length - 1 }, "queue", effects);
  }

  poll(times: number, isDropped = false): this {
    for (let count = 0; count < times; count++) {
      this.ask({ type: "poll" });
      if (isDropped) this.step({ kind: "drop", message: this.messages.length - 1 });
      else this.arrive();
    }
    return this;
  }

  /** The queue deletes a job that the worker hasn't run, and the worker crashes. */
  loseJob(): this {
    this.ask({ type: "trim", upTo: 9 }).arrive({ type: "deleted", job: "job-7" });
    return this.step({ kind: "crash", node: "worker", survivors: 0 }, "worker").step(
      { kind: "restart", node: "worker" },
      "worker",
    );
  }

  trace(): Trace {
    const { steps, messages } = this;
    const sentence = "job-7 never runs: after this run, the same steps can repeat forever";
    return {
      schema: "workbook.trace/1",
      cluster: { name: "jobs", params: {} },
      network: "multiset",
      crashCuts: "effects",
      nodes: ["worker", "queue"],
      messages,
      steps,
      violation: { property: "every job runs", sentence, data: { job: "job-7" }, step: steps.length - 1 },
    };
  }
}

const buried = new QueueRun().poll(10).loseJob().poll(20).trace();

describe("a run that doesn't fit", () => {
  it("shows the cause and the fault, and folds the polling", () => {
    expect(toText(buried, { atMost: 12 })).toMatchInlineSnapshot(`
      "    worker           queue
        1 ├                │  The worker times out and sends “poll”.
        2 ├───── poll ────►│  queue receives “poll” from the worker.
       21 ├                │  The worker times out and sends “trim upTo=9”.
       22 ├─ trim upTo=9 ─►│  queue reports “deleted”.
      •23 ╳                │  The worker crashes.
       24 ├                │  The worker restarts.
      ✗64 ├───── poll ────►│  queue receives “poll” from the worker again.
          Not shown: 57 of 64 events."
    `);
  });

  it("shows every fault that has room, and counts the others", () => {
    const few = toText(new QueueRun().poll(3, true).loseJob().poll(20).trace(), { atMost: 12 });
    expect(few.match(/The network loses “poll”/g)).toHaveLength(3);
    const many = toText(new QueueRun().poll(40, true).loseJob().poll(20).trace(), { atMost: 12 });
    const counted = Number(/with (\d+) drops/.exec(many)?.[1]);
    expect(counted + (many.match(/The network loses/g)?.length ?? 0)).toBe(40);
    expect(many).toContain("reports “deleted”");
    expect(many).toMatch(/worker.* crashes/);
  });

  it("announces the turn of a loop", () => {
    const run = new QueueRun().loseJob().poll(1).trace();
    const looping = { ...run, violation: { ...run.violation!, loopFrom: 4 } };
    for (const text of [toText(looping, { atMost: 8 }), toText(looping, { atMost: 45 })])
      expect(text).toMatch(/restarts\.\n +5 .*\n +✗6 .*\n +Events 5 to 6 repeat forever/);
  });

  it("keeps the turn of a loop, although it repeats the polling before it", () => {
    const looping = { ...buried, violation: { ...buried.violation!, loopFrom: 62 } };
    expect(toText(looping, { atMost: 12 })).toMatch(/ 63 .*\n✗64 .* poll .*\n +Events 63 to 64 repeat forever/);
  });

  it("never drops a part of a message", () => {
    const votes = { rm1: "prepared", rm2: "aborted", rm3: "prepared" };
    const effects = ["a1", "a2", "a3"].map(
      (name) => ({ kind: "emit", observation: { type: name, ...votes } }) as const,
    );
    const run = new QueueRun().step({ kind: "restart", node: "queue" }, "queue", effects).poll(30).trace();
    const text = toText(run, { atMost: 12, width: 60 }).replace(/[\s│]+/g, " ");
    for (const name of ["a1", "a2", "a3"]) expect(text).toContain(`${name} rm1=prepared rm2=aborted rm3=prepared`);
  });

  it("stays within its line limit, and shows the violating step", async () => {
    for (const run of [buried, await hostile(), ...lessonRuns.filter(({ violation }) => violation)]) {
      for (const atMost of [8, 14, 45]) {
        const lines = toText(run, { atMost, width: 78 }).split("\n");
        expect(lines.length).toBeLessThanOrEqual(atMost);
        expect(lines.join("\n")).toContain("✗");
      }
    }
  });
});

it("the terminal, the picture and the board mark only the faults and the rule's events", () => {
  const cited = { ...buried, violation: { ...buried.violation!, citedSteps: [20] } };
  const marked = (text: string) => [...text.matchAll(/•(\d+)/g)].map(([, number]) => Number(number));
  const onBoard = runOnBoard(cited).rows.flatMap(({ isKey, isBroken, number }) => (isKey && !isBroken ? [number] : []));

  expect(onBoard).toEqual([21, 23]);
  for (const text of [toText(cited), toText(cited, { atMost: 45 })]) expect(marked(text)).toEqual(onBoard);
  const circled = [...toSvg(cited).matchAll(/class="marked"[^>]*><text[^>]*>(\d+)/g)].map(([, number]) => number);
  expect(circled).toEqual(["21", "23", "64"]);
  expect(toHtml(cited)).toContain("events: 21, 23, 64<");
});

it("a fold keeps the last change to the key that the violation's data names, however many others follow", () => {
  const run = new QueueRun().loseJob();
  for (let job = 10; job < 50; job++)
    run.ask({ type: "trim", upTo: job }).arrive({ type: "deleted", job: `job-${job}` });

  expect(toText(run.trace(), { atMost: 8 })).toContain(" trim upTo=9 ");
});

it("the end of a very long run keeps the numbers of its events", () => {
  const text = toText({ ...buried, omittedEvents: 5_000 }, { atMost: 12 });

  expect(text).toContain("Not shown: 5057 of 5064 events.");
  expect(text.match(/✗\d+/g)).toEqual(["✗5064"]);
});

it("what is shown doesn't depend on the verdict's words", () => {
  const reworded = { ...buried, violation: { ...buried.violation!, sentence: "worker, queue, 9 and poll" } };
  expect(toText(reworded, { atMost: 6 })).toBe(toText(buried, { atMost: 6 }));
});

it("a field that the violation names is printed, even if its event is left out", () => {
  const named = { ...buried, violation: { ...buried.violation!, fields: ["trim.upTo"] } };
  for (const text of [toText(named), toSvg(named), new CompactRun(named).draw(80, 3).lines.join()])
    expect(text).toContain("The last trim has upTo: 9.");
});

it("a handler that fails has its whole message printed", () => {
  const run = new QueueRun().ask({ type: "trim", upTo: 9 }).arrive().trace();
  const steps = run.steps.map((step, index) => (index === 1 ? { ...step, failure: "it threw" } : step));
  expect(toText({ ...run, steps })).toContain("queue was handling {type: trim, upTo: 9}.");
});
