/** The clusters for this exercise: a travel agency that runs your saga, and one service for each step. */
import { type Context, defineCluster, type NodeFactory, type NodeId } from "@workbook/harness";
import { BookingService } from "./booking-service.ts";
import { OddAgency, type OddPattern } from "./odd-agency.ts";
import { Onlooker } from "./onlooker.ts";
import { forEver, type Pattern } from "./patterns.ts";
import { type Manner, TravelAgency } from "./travel-agency.ts";

function nodesOf(pattern: Pattern, manner: Manner): Record<NodeId, NodeFactory> {
  const { services, full, stumbles } = pattern;
  const bookingServices = services.map((id, index) => {
    const failures = { full: id === full, stumbles: stumbles[index] ?? 0 };
    return [id, (ctx: Context) => new BookingService(ctx, failures)] as const;
  });
  const synchronousFailures = manner === "throws-at-once" ? pattern : undefined;

  return {
    agency: (ctx: Context) => new TravelAgency(ctx, services, manner, synchronousFailures),
    ...Object.fromEntries(bookingServices),
  };
}

/** A trip. `manner` says how its steps and compensations report a failure. */
export const trip = defineCluster("trip", ({ manner, ...pattern }: Pattern & { manner: Manner }) => ({
  nodes: nodesOf(pattern, manner),
  inFlightCap: 8,
  answersAtOnce: pattern.stumbles.includes(forEver),
}));

/** A trip whose steps have different names, results and failures in each run. */
export const oddTrip = defineCluster("odd-trip", (pattern: OddPattern) => ({
  nodes: { ...nodesOf(pattern, "says"), agency: (ctx: Context) => new OddAgency(ctx, pattern) },
  inFlightCap: 8,
}));

/** A trip, and an onlooker that asks the first service for free places. */
export const observedTrip = defineCluster("observed-trip", (pattern: Pattern) => ({
  nodes: {
    ...nodesOf(pattern, "says"),
    onlooker: (ctx: Context) => new Onlooker(ctx, pattern.services[0]!),
  },
  inFlightCap: 8,
}));
