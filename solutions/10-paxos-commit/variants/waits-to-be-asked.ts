/**
 * A missing `prepare` is no reason to abort: the leader may be late, and another leader can still end the transaction.
 * [GL06]
 */
import type { Variant } from "@workbook/grading";
import { ResourceManager as Reference } from "#reference/resource-manager.ts";

export const variant: Variant = {
  replaces: "resource-manager.ts",
  shape: "a resource manager that has not been asked for its vote asks every leader, and does not abort",
};

export class ResourceManager extends Reference {
  override onTimer(timer: string): void {
    if (timer !== "prepare") return super.onTimer(timer);
    this.askLeaders();
    this.ctx.setTimer("prepare", 1000);
  }
}
