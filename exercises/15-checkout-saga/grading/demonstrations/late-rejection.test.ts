/**
 * The customer asks again just before shipping rejects the order. "What if?" plays this on `says-completed-too-early`.
 */
import { demonstration } from "@workbook/grading";
import { expect } from "vitest";
import { checkout } from "#given/cluster.ts";
import { oneTruth } from "../../test/orders.ts";

const script = [
  { do: "deliver", from: "customers", to: "orchestrator" },
  { do: "deliver", from: "orchestrator", to: "inventory" },
  { do: "deliver", from: "inventory", to: "orchestrator" },
  { do: "deliver", from: "orchestrator", to: "payment" },
  { do: "deliver", from: "payment", to: "orchestrator" },
  { do: "timeout", node: "customers" },
  { do: "deliver", from: "customers", to: "orchestrator" },
  { do: "settle" },
] as const;

demonstration("a rejected shipment takes back no status", "late-rejection", async ({ play }) => {
  const cluster = checkout({ orders: "ann book nowhere", books: 1 });
  expect(await play(cluster, script, { always: [oneTruth] })).toHold();
});
