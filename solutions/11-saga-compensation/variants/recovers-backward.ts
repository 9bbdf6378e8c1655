/**
 * Backward recovery: after a crash before the pivot, the coordinator compensates, including the step that was in
 * progress. [GMS87]
 */
import type { Variant } from "@workbook/grading";
import { SagaCoordinator as Reference } from "#reference/coordinator.ts";
import { replay, type Saga } from "#reference/saga-log.ts";

export const variant: Variant = {
  replaces: "coordinator.ts",
  shape: "compensates after a crash, unless the pivot may have committed",
};

export class SagaCoordinator extends Reference {
  override async onStart(): Promise<void> {
    const saga = replay(this.ctx.log.records);
    const underWay = saga && this.plan[saga.standing];
    if (saga?.direction === "forward" && underWay?.kind === "compensatable") this.ctx.log.force({ type: "abort" });
    await super.onStart();
  }

  /** Includes the step after those that are done, because it may have been done, too. */
  override async backward({ name }: Saga): Promise<void> {
    const { standing } = replay(this.ctx.log.records)!;
    for (const step of this.plan.slice(0, standing + 1).reverse()) {
      if (step.kind === "compensatable") await this.insist(step.service, step.compensation(this.keyOf(name, step)));
    }
  }
}
