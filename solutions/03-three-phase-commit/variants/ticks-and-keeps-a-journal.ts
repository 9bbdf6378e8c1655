/** A participant with a periodic timer and a journal that it reads. It has infinitely many states, so no search ends. */
import type { Variant } from "@workbook/grading";
import { Participant as Reference } from "#reference/participant.ts";

export const variant: Variant = { replaces: "participant.ts", shape: "a participant notes its state on every tick" };

export class Participant extends Reference {
  readonly journal: string[] = [];

  override onStart(): void {
    super.onStart();
    this.ctx.setTimer("tick", 50);
  }

  override onTimer(name?: string): void {
    if (name !== "tick") return super.onTimer();

    this.journal.push(this.state);
    this.ctx.setTimer("tick", 50 + this.journal.length);
  }
}
