/** The cluster for this exercise: provided customers, and your agencies, airline and hotel. */
import { defineCluster, type NodeFactory, type NodeId } from "@workbook/harness";
import { Agency } from "#submission/agency.ts";
import { Airline } from "#submission/airline.ts";
import { Hotel } from "#submission/hotel.ts";
import { Customer, type Plan } from "./customer.ts";

/** What is for sale, and who wants it. */
export type Market = {
  readonly seats: number;
  readonly rooms: number;
  /** How many customers start at once: 1 by default, and at most 4. */
  readonly customers?: number;
  /** With 2, every other customer goes to `agency2`. */
  readonly agencies?: 1 | 2;
  /** How many trips each of them asks for. Default: 1. */
  readonly trips?: number;
  /** How long they wait between two trips. Default: 0. */
  readonly gapMs?: number;
  /** Adds the later customer, who comes to `agency2` at this time and buys whatever is left. */
  readonly laterMs?: number;
  /** Adds two customers at `agency2`, whom the grader pauses until their turn: ben with this many trips, and cal. */
  readonly history?: number;
};

/** The name of the customer who arrives at `laterMs`, to buy whatever is left. */
export const laterCustomer = "zoe";

/** Each customer's plan, by name. */
export function planCustomers(market: Market): Map<NodeId, Plan> {
  const { seats, rooms, customers = 1, agencies = 1, trips = 1, gapMs = 0, laterMs, history } = market;
  const plans = new Map<NodeId, Plan>();

  for (const [index, name] of ["ann", "ben", "cal", "dee"].slice(0, customers).entries()) {
    const agency = index % agencies === 0 ? "agency" : "agency2";
    const waitMs = { booked: gapMs, refused: gapMs };
    plans.set(name, { agency, startMs: 0, maxTrips: trips, maxRefusals: trips, waitMs });
  }

  if (history !== undefined) {
    const delayed = { agency: "agency2", startMs: 1, waitMs: { booked: 0, refused: 0 } };
    plans.set("ben", { ...delayed, maxTrips: history, maxRefusals: history });
    plans.set("cal", { ...delayed, maxTrips: 2, maxRefusals: 1 });
  }

  if (laterMs !== undefined) {
    // The later customer tries three times. A design may release a stale reservation only when a new request runs into
    // it, and refuse that request. This can happen once at each of the two providers.
    const maxRefusals = 3;
    const maxTrips = maxRefusals * (Math.min(seats, rooms) + 1);
    // She pauses after a booking too, so that she doesn't compete with her own last trip.
    const waitMs = { booked: 200, refused: 30_000 };
    plans.set(laterCustomer, { agency: "agency2", startMs: laterMs, maxTrips, maxRefusals, waitMs });
  }
  return plans;
}

/** The providers `airline` and `hotel`, with an agency and its customers on either side. */
export const travel = defineCluster("travel", (market: Market) => {
  const nodes: [NodeId, NodeFactory][] = [
    ...listAgencyNodes(market, "agency"),
    ["airline", (ctx) => new Airline(ctx, market.seats)],
    ["hotel", (ctx) => new Hotel(ctx, market.rooms)],
    ...listAgencyNodes(market, "agency2").reverse(),
  ];
  return { nodes: Object.fromEntries(nodes), inFlightCap: 200 };
});

/** An agency's customers, followed by the agency itself if it has any. */
function listAgencyNodes(market: Market, agency: NodeId): [NodeId, NodeFactory][] {
  const customers = [...planCustomers(market)]
    .filter(([, plan]) => plan.agency === agency)
    .map(([name, plan]): [NodeId, NodeFactory] => [name, (ctx) => new Customer(ctx, plan)]);
  return customers.length === 0 ? [] : [...customers, [agency, (ctx) => new Agency(ctx)]];
}
