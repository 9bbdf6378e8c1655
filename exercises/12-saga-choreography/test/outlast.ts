/**
 * Checks that your services don't rely on time. `outlast` crashes and pauses them for longer than any duration in your
 * code. `exempt` lists the faults to skip, each with its reason.
 */
import type { RequirementTools } from "@workbook/grading";
import { expect } from "vitest";
import { shop } from "#given/cluster.ts";
import { fates } from "#given/shop.ts";
import { truthfulNews } from "./news.ts";
import { safety } from "./properties.ts";
import { allEnd } from "./saga-effects.ts";

const exempt = {
  drops: "The bus delivers every event at least once.",
  crashes: { bus: "The bus never crashes.", customer: "The customer never crashes." },
};

export async function checkLongFaults({ outlast }: RequirementTools): Promise<void> {
  for (const fate of fates) {
    for (const cancels of [false, true]) {
      const properties = { always: [...safety([fate], cancels), truthfulNews], eventually: [allEnd([fate], cancels)] };
      expect(await outlast(shop({ fates: [fate], cancels }), { ...properties, exempt })).toHold();
    }
  }
}
