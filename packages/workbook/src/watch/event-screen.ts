/** A failing run with one event selected, and the lines that this event ran. */
import { CodeFrames } from "@workbook/diagram/internal";
import type { Trace } from "@workbook/harness";
import { dim } from "../colours.ts";
import { paint } from "../run-diagram.ts";
import { type Size, wrapLines } from "../terminal/screen.ts";
import type { FailureScreen } from "./failure-screen.ts";

export class EventScreen {
  private frames: CodeFrames | undefined;
  private row = 0;
  /** The net distance of the arrow keys that were pressed while the run was still being replayed. */
  private pendingMoves = 0;
  private remark = "Replaying the run…";

  /** Takes the replayed run, and selects its opening event. */
  load(run: Trace): void {
    if (!run.steps.some(({ path }) => path)) {
      const reason = run.omittedEvents ? "is too long to replay" : "doesn't enter your code as it is now";
      this.remark = `There are no lines to show, because this run ${reason}.`;
      return;
    }

    this.frames = new CodeFrames(run);
    this.row = this.frames.openingRow;
    this.move(this.pendingMoves);
  }

  move(distance: number): void {
    if (this.frames) this.row = Math.max(0, Math.min(this.frames.events.length - 1, this.row + distance));
    else this.pendingMoves += distance;
  }

  draw(failure: FailureScreen, room: Size): string {
    if (!this.frames) return failure.drawAbove(wrapLines(dim(this.remark), room.columns), room);
    return failure.drawAbove(this.frames.draw(this.row, room.columns, paint), room, this.row);
  }
}
