/** The state of the home page's four-step demo: the run on the board, and the line that the reader has edited. */

import type { Look } from "@workbook/adversary";
import { choicesInRows, plainStarts, rowsOfChoices } from "@workbook/diagram";
import type { Choice } from "@workbook/harness";
import { computed, shallowRef } from "vue";
import { prefersReducedMotion, sleep } from "../util.ts";
import { buggyLine, type Vote } from "./handler.ts";
import type { CheckedSchedule, DemoQuery, DemoResponse } from "./worker.ts";
import MinuteWorker from "./worker.ts?worker";

const deliver = (message: number): Choice => ({ kind: "deliver", message });
const startChoices = (count: number) =>
  ["coordinator", "p1", "p2", "p3"].slice(0, count + 1).map((node): Choice => ({ kind: "start", node }));
/** The happy path: both participants vote, and both learn the outcome. */
const happyPath = [...startChoices(2), ...[1, 0, 3, 2, 5, 4].map(deliver)];
/** A shortest schedule in which the coordinator commits without p2's vote. */
const shortestAttack = [
  ...startChoices(2),
  deliver(0),
  { kind: "duplicate", message: 2 } as const,
  deliver(2),
  deliver(3),
];
/** The number of moves in `shortestAttack`. */
export const par = 4;
/** After this long, the reader's line counts as an infinite loop. */
const timeoutMs = 4_000;

export const steps = ["Watch it work", "Break it", "Fix it", "Check every schedule"] as const;

export class FirstMinute {
  readonly step = shallowRef(0);
  readonly line = shallowRef(buggyLine);
  readonly look = shallowRef<Look>();
  readonly problem = shallowRef("");
  /** True during autoplay. */
  readonly isPlaying = shallowRef(false);
  readonly progress = shallowRef<Extract<DemoResponse, { kind: "tried" }>>();
  readonly drawings = shallowRef<readonly CheckedSchedule[]>([]);
  /** The schedule that the reader has chosen to see. */
  readonly selectedSchedule = shallowRef<CheckedSchedule>();
  readonly isBroken = computed(() => this.look.value?.view.won ?? false);
  /** Animates a press on the choice that autoplay is about to make. */
  press: (choice: Choice) => void = () => {};
  /** True if the moves are those of "Show me", until the reader has taken them all back. */
  isShown = false;
  private votes: readonly Vote[] = ["yes", "yes"];
  private choices: readonly Choice[] = happyPath;
  private cursor: number | undefined;
  private worker: Worker | undefined;
  /** Resolves when the worker is loaded. */
  private ready: Promise<unknown> = Promise.resolve();
  private lastRequestId = 0;
  /** Incremented to cancel autoplay or a search. */
  private generation = 0;
  /** Incremented to discard the response to an earlier `look`. */
  private lookGeneration = 0;

  enter(step: number): void {
    [this.step.value, this.selectedSchedule.value] = [step, undefined];
    this.generation++;
    if (step === 0) void this.autoplay(happyPath, ["yes", "yes"], 620);
    if (step === 1) void this.show([], ["yes", "no"]);
    if (step === 3) this.search();
  }

  /** Makes a choice at the time cursor, and discards the choices after it. */
  choose(choice: Choice): void {
    if (this.rows <= 1) this.isShown = false;
    const earlierChoices = this.look.value?.choices.slice(0, this.cursor) ?? [];
    void this.show([...earlierChoices, choice]);
  }

  get rows(): number {
    return rowsOfChoices(this.look.value?.choices ?? [], this.cursor);
  }

  /** Moves the time cursor. */
  goTo(rows: number): void {
    const { choices = [] } = this.look.value ?? {};
    const cursor = choicesInRows(choices, rows);
    void this.show(choices, this.votes, cursor < choices.length ? cursor : undefined);
  }

  undo(): void {
    if (this.rows > 1) void this.show(this.look.value!.choices.slice(0, this.cursor).slice(0, -1));
  }

  startAgain(): void {
    if (this.step.value === 0) this.enter(0);
    else void this.show([]);
  }

  showSolution(): void {
    this.isShown = true;
    void this.autoplay(shortestAttack, this.votes, 700);
  }

  /** Replaces the editable line, and replays the same moves. */
  change(line: string): void {
    if (line === this.line.value) return;
    [this.line.value, this.selectedSchedule.value] = [line, undefined];
    if (this.step.value === 3) this.search();
    else
      void this.autoplay(this.choices.length > startChoices(2).length ? this.choices : shortestAttack, this.votes, 330);
  }

  play(schedule: CheckedSchedule): void {
    const { choices, votes } = schedule;
    [this.step.value, this.selectedSchedule.value] = [2, schedule];
    void this.autoplay(choices, votes, 330);
  }

  close(): void {
    this.generation++;
    this.lookGeneration++;
    this.terminateWorker();
  }

  private terminateWorker(): void {
    this.worker?.terminate();
    this.worker = undefined;
  }

  private async autoplay(choices: readonly Choice[], votes: readonly Vote[], delayMs: number): Promise<void> {
    const generation = ++this.generation;
    if (prefersReducedMotion()) {
      await this.loadRun(choices, votes);
      return;
    }
    this.isPlaying.value = true;
    for (let cursor = plainStarts(choices); cursor < choices.length; cursor++) {
      if (!(await this.loadRun(choices, votes, cursor)) || generation !== this.generation) break;
      await sleep(delayMs);
      if (generation !== this.generation) return;
      this.press(choices[cursor]!);
      await sleep(240);
      if (generation !== this.generation) return;
    }
    if (generation !== this.generation) return;
    this.isPlaying.value = false;
    await this.loadRun(choices, votes);
  }

  private show(choices: readonly Choice[], votes = this.votes, cursor?: number): Promise<boolean> {
    this.generation++;
    this.isPlaying.value = false;
    return this.loadRun(choices, votes, cursor);
  }

  /** Fetches the view of a run. Resolves to false if the reader's line fails, or if the response is stale. */
  private async loadRun(choices: readonly Choice[], votes: readonly Vote[], cursor?: number): Promise<boolean> {
    [this.choices, this.votes, this.cursor] = [choices, votes, cursor];
    const generation = ++this.lookGeneration;
    const query = { kind: "look", line: this.line.value, votes, choices, above: cursor } as const;
    const response = await new Promise<DemoResponse>((resolve) => {
      let timer: ReturnType<typeof setTimeout> | undefined;
      let isAnswered = false;
      this.send(query, (reply) => {
        isAnswered = true;
        clearTimeout(timer);
        resolve(reply);
      });
      // Start the timeout only once the worker has loaded, so that a slow connection isn't mistaken for an infinite loop.
      void this.ready.then(() => {
        if (isAnswered) return;
        timer = setTimeout(() => {
          if (generation === this.lookGeneration) this.terminateWorker();
          resolve({ id: 0, kind: "failed", message: "This line never finishes. Is there an infinite loop?" });
        }, timeoutMs);
      });
    });
    // Responses can arrive out of order.
    if (generation !== this.lookGeneration) return false;
    this.problem.value = response.kind === "failed" ? response.message : "";
    if (response.kind === "look") this.look.value = response.look;
    return response.kind === "look";
  }

  private search(): void {
    const generation = ++this.generation;
    [this.progress.value, this.drawings.value, this.isPlaying.value] = [undefined, [], false];
    // Terminating the worker cancels any search or `look` in progress.
    this.lookGeneration++;
    this.terminateWorker();
    this.send({ kind: "search", line: this.line.value }, (response) => {
      if (generation !== this.generation) return;
      if (response.kind === "failed") this.problem.value = response.message;
      if (response.kind !== "tried") return;
      this.progress.value = response;
      this.drawings.value = [...this.drawings.value, ...response.sample];
    });
  }

  private send(query: DemoQuery, onResponse: (response: DemoResponse) => void): void {
    const id = ++this.lastRequestId;
    if (!this.worker) {
      const worker = new MinuteWorker();
      this.worker = worker;
      this.ready = new Promise((resolve) => worker.addEventListener("message", resolve, { once: true }));
    }
    this.worker.addEventListener("message", ({ data }: MessageEvent<DemoResponse>) => {
      if (data.id === id) onResponse(data);
    });
    this.worker.postMessage({ ...query, id });
  }
}
