/** The state of the home page's four-step demo: the run on the board, and the line that the reader has edited. */

import type { Look } from "@workbook/adversary";
import { choicesInRows, plainStarts, rowsOfChoices } from "@workbook/diagram";
import type { Choice } from "@workbook/harness";
import { computed, shallowRef } from "vue";
import { describeProblem, hasCode } from "../supervision/problem.ts";
import { type Connection, Supervisor, toHandle } from "../supervision/supervisor.ts";
import { prefersReducedMotion, sleep } from "../util.ts";
import { buggyLine, type Vote } from "./handler.ts";
import type { CheckedSchedule, DemoRequest, DemoResponse, SearchReport } from "./worker.ts";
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
/** If a run takes this long, and does so again in a fresh worker, the reader's line counts as an infinite loop. */
const lookOptions = { limitSeconds: 3 };

export const steps = ["Watch it work", "Break it", "Fix it", "Check every schedule"] as const;

export class FirstMinute {
  readonly step = shallowRef(0);
  readonly line = shallowRef(buggyLine);
  readonly look = shallowRef<Look>();
  readonly problem = shallowRef("");
  /** True during autoplay. */
  readonly isPlaying = shallowRef(false);
  readonly progress = shallowRef<SearchReport>();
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
  private worker: Supervisor<DemoRequest, DemoResponse> | undefined;
  private isSearching = false;
  /** Incremented to cancel autoplay or a search. */
  private generation = 0;
  /** Incremented to discard the response to an earlier `look`. */
  private lookGeneration = 0;

  enter(step: number): void {
    this.step.value = step;
    this.selectedSchedule.value = undefined;
    this.generation++;
    if (step === 0) void this.autoplay(happyPath, ["yes", "yes"], 620);
    if (step === 1) void this.show([], ["yes", "no"]);
    if (step === 3) void this.search();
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
    this.line.value = line;
    this.selectedSchedule.value = undefined;

    if (this.step.value === 3) void this.search();
    else {
      const hasMoves = this.choices.length > startChoices(2).length;
      void this.autoplay(hasMoves ? this.choices : shortestAttack, this.votes, 330);
    }
  }

  play(schedule: CheckedSchedule): void {
    const { choices, votes } = schedule;
    this.step.value = 2;
    this.selectedSchedule.value = schedule;
    void this.autoplay(choices, votes, 330);
  }

  close(): void {
    this.generation++;
    this.lookGeneration++;
    this.terminateWorker();
  }

  private terminateWorker(): void {
    this.worker?.close();
    this.isSearching = false;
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
    this.choices = choices;
    this.votes = votes;
    this.cursor = cursor;

    const generation = ++this.lookGeneration;
    const query = { kind: "look", line: this.line.value, votes, choices, above: cursor } as const;
    if (this.isSearching) this.terminateWorker();
    const response = await this.run(async (connection) =>
      generation === this.lookGeneration ? connection.request(query, lookOptions) : undefined,
    );
    if (!response || generation !== this.lookGeneration) return false;

    this.problem.value = response.kind === "failed" ? response.message : "";
    if (response.kind === "look") this.look.value = response.look;
    return response.kind === "look";
  }

  private async search(): Promise<void> {
    const generation = ++this.generation;
    this.progress.value = undefined;
    this.drawings.value = [];
    this.isPlaying.value = false;

    // Terminating the worker cancels any search or `look` in progress.
    this.lookGeneration++;
    this.terminateWorker();
    this.problem.value = "";
    this.isSearching = true;

    const line = this.line.value;
    const onProgress = ({ report }: { readonly report: SearchReport }) => {
      if (generation !== this.generation) return;
      this.progress.value = report;
      this.drawings.value = [...this.drawings.value, ...report.sample];
    };
    const response = await this.run(async (connection) => {
      if (generation !== this.generation) return undefined;
      this.drawings.value = [];
      // Try a single run first: its timeout is short, so it detects an infinite loop much sooner than the search would.
      const query = { kind: "look", line, votes: ["yes", "yes"], choices: happyPath, above: undefined } as const;
      await connection.request(query, lookOptions);
      return connection.request({ kind: "search", line }, { onProgress });
    });

    this.isSearching = false;
    if (response?.kind === "tried") onProgress({ report: response });
    if (response?.kind === "failed" && generation === this.generation) this.problem.value = response.message;
  }

  private async run(
    job: (connection: Connection<DemoRequest, DemoResponse>) => Promise<DemoResponse | undefined>,
  ): Promise<DemoResponse | undefined> {
    this.worker ??= new Supervisor({
      role: "demo",
      start: () => toHandle(new MinuteWorker()),
      // Jobs wait until the worker has loaded, so that a slow connection isn't mistaken for an infinite loop.
      setUp: (connection) => connection.request({ kind: "start" }),
    });

    return this.worker.run(job).catch((error: unknown) => {
      const message = hasCode(error, "worker-silent")
        ? "This line never finishes. Is there an infinite loop?"
        : describeProblem(error, "try again");
      return { kind: "failed", message };
    });
  }
}
