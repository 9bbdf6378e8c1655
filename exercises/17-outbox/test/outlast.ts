/**
 * Catches code that gives up or forgets too soon. `outlast` keeps each fault going for longer than any retry limit or
 * deadline in your code. `exempt` lists the faults to skip, each with the reason.
 */
import type { RequirementTools } from "@workbook/grading";
import { expect } from "vitest";
import { outbox } from "#given/cluster.ts";
import { outboxProperties } from "./properties.ts";

const reliable = "The database never fails, and neither does the connection to it.";
const toAndFromDatabase = { "*->database": reliable, "database->*": reliable };
const exempt = { drops: toAndFromDatabase, duplicates: toAndFromDatabase, crashes: { database: reliable } };

/** Checks all guarantees under long faults of the relay, the consumer and the links between them. */
export async function checkLongFaults({ outlast }: RequirementTools): Promise<void> {
  const shop = { scenario: "late-pair" } as const;
  expect(await outlast(outbox(shop), { ...outboxProperties(shop), exempt })).toHold();
}
