/** Losses and outages that outlast every limit in your code. */
import type { RequirementTools } from "@workbook/grading";
import { expect } from "vitest";
import { store } from "#given/cluster.ts";
import { allFinish, safety } from "./properties.ts";

const exempt = { crashes: { oracle: "The oracle never crashes.", T2: "It has to finish, and no client restarts." } };

/** If T1 dies, T2 has to resolve its locks. */
export async function checkLongFaults({ outlast }: RequirementTools): Promise<void> {
  const cluster = store({ T1: "w x 1, w y 1", T2: "pause, r y, r x" });
  const properties = { always: safety, eventually: [allFinish(["T1", "T2"])] };
  expect(await outlast(cluster, { ...properties, staysDown: ["T1"], exempt })).toHold();
}
