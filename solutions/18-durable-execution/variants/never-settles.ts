/**
 * An execution that never throws into a workflow: a stuck step simply never settles. It performs one step at a time.
 */
import type { Variant } from "@workbook/grading";
import type { Answer, Flow, Host, Input, Outcome, StepName, Workflow } from "#given/contract.ts";

export const variant: Variant = {
  replaces: "execution.ts",
  shape: "leaves a stuck workflow waiting, queues concurrent steps, and gives patch markers no position",
};

type Entry =
  | { readonly type: "step"; readonly name: StepName; readonly input: Input }
  | { readonly type: "answer"; readonly answer: Answer }
  | { readonly type: "mark"; readonly change: string; readonly before: number }
  | { readonly type: "finished"; readonly result: Answer };

export class Execution implements Flow {
  readonly host: Host<Entry>;
  readonly paths = new Map<string, boolean>();
  queue: Promise<unknown> = Promise.resolve();
  steps = 0;
  stop: (outcome: Outcome) => void = () => {};

  constructor(host: Host<Entry>) {
    this.host = host;
  }

  run(workflow: Workflow): Promise<Outcome> {
    return new Promise((resolve, reject) => {
      this.stop = resolve;
      const [finished] = this.all("finished");
      if (finished) resolve(finished);
      else workflow(this).then((result) => resolve(this.end(result)), reject);
    });
  }

  end(result: Answer): Outcome {
    if (this.goesOn()) return { type: "stuck", reason: "the history goes on" };
    this.host.history.force({ type: "finished", result });
    return { type: "finished", result };
  }

  step(name: StepName, input: Input): Promise<Answer> {
    const answer = this.queue.then(() => this.next(name, input));
    this.queue = answer;
    return answer;
  }

  async next(name: StepName, input: Input): Promise<Answer> {
    const recorded = this.all("step")[this.steps];
    if (this.marksAhead().length > 0 || (recorded && (recorded.name !== name || recorded.input !== input))) {
      this.stop({ type: "stuck", reason: `the history has no ${name} here` });
      return new Promise(() => {});
    }
    if (!recorded) this.host.history.force({ type: "step", name, input });
    const known = this.all("answer")[this.steps++];
    if (known) return known.answer;
    const answer = await this.host.perform(name, input, `${this.steps}_${this.host.order}`);
    this.host.history.write({ type: "answer", answer });
    this.host.history.force();
    return answer;
  }

  patched(change: string): boolean {
    if (!this.paths.has(change)) {
      if (!this.goesOn()) this.host.history.force({ type: "mark", change, before: this.steps });
      this.paths.set(change, this.marksAhead()[0]?.change === change);
    }
    return this.paths.get(change)!;
  }

  goesOn(): boolean {
    return this.steps < this.all("step").length || this.marksAhead().length > 0;
  }

  marksAhead() {
    return this.all("mark").filter(({ change, before }) => before === this.steps && !this.paths.get(change));
  }

  all<T extends Entry["type"]>(type: T): Extract<Entry, { type: T }>[] {
    return this.host.history.records.filter((entry): entry is Extract<Entry, { type: T }> => entry.type === type);
  }
}
