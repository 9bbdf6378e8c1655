/**
 * A conflict shows that the receiver is working on the request, so this sender counts only requests that get no
 * response at all.
 */
import type { Variant } from "@workbook/grading";
import { Sender as Reference } from "#reference/sender.ts";

export const variant: Variant = {
  replaces: "sender.ts",
  shape: "resets its attempt count on every conflict, and sleeps before it retries",
};

export class Sender extends Reference {
  override async onConflict(): Promise<void> {
    this.ctx.cancelTimer("retry");
    this.unanswered = 0;
    await this.ctx.sleep(20);
    this.ask();
  }
}
