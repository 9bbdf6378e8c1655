/** The lesson's five rules, as properties of the ledger. */
import { always, type Diagnosis, eventually } from "@workbook/harness";
import { laterCustomer, type Market } from "#given/cluster.ts";
import { createLedger, type Entry, goods, type Ledger, type Provider } from "./ledger.ts";

type Check = (ledger: Ledger, market: Market) => Diagnosis | undefined;

const providers: readonly Provider[] = ["airline", "hotel"];

/** The properties of one market. They share a monitor. */
export function createProperties(market: Market) {
  const monitor = createLedger(market);
  const invariant = (name: string, check: Check) => always(name, monitor, (ledger) => check(ledger, market));
  const goal = (name: string, check: Check) => {
    const findMissing = (ledger: Ledger) => check(ledger, market);
    return eventually(name, monitor, (ledger) => findMissing(ledger) === undefined, findMissing);
  };

  return {
    monitor,
    safety: [
      invariant("only requested trips", ({ stray }) => stray),
      invariant("nothing is sold twice", findDoubleSale),
      invariant("answers are true", findFalseAnswer),
      invariant("no half trip", findDoomedTrip),
    ],
    liveness: [goal("every trip is completed", findIncompleteTrip), goal("every customer is told", findUnanswered)],
    /** Needs the later customer. */
    nothingStaysReserved: goal("nothing stays reserved", findUnsoldStock),
    /** Holds only without faults and competition. */
    noNeedlessRefusal: invariant("no needless refusal", findNeedlessRefusal),
  };
}

function findDoubleSale({ entries }: Ledger, market: Market): Diagnosis | undefined {
  for (const provider of providers) {
    const sold = entries.filter((entry) => entry[provider] > 0);
    const repeated = sold.find((entry) => entry[provider] > 1);
    if (repeated) {
      const sentence = `the ${provider} records a second sale for ${repeated.trip}`;
      return { code: "sold-again", sentence, nodes: [provider] };
    }

    if (sold.length > stockOf(market, provider)) {
      const sentence = `the ${provider} has ${describeStock(market, provider)}, but sells to ${listTrips(sold)}`;
      return { code: "oversold", sentence, nodes: [provider] };
    }
  }
  return undefined;
}

function findFalseAnswer({ entries }: Ledger, market: Market): Diagnosis | undefined {
  for (const entry of entries.filter(({ refused }) => refused)) {
    const refusal = `${entry.customer} is told that ${entry.trip} is refused`;
    if (entry.booked) return { code: "both-answers", sentence: `${refusal}, and also that it's booked`, subjects: [] };

    const seller = findSeller(entry);
    if (seller)
      return { code: "refused-but-sold", sentence: `${refusal}, but its ${goods[seller]} is sold`, subjects: [] };
  }

  // An answer may come before the sales, as long as they can still follow.
  const promised = entries.find((entry) => entry.booked && !findSeller(entry));
  const shortage = promised && describeShortage(entries, market);
  if (!shortage) return undefined;
  return {
    code: "overbooked",
    sentence: `${promised.customer} is told that ${promised.trip} is booked, ${shortage}`,
    subjects: [],
  };
}

/** Sales are final, so a trip is lost as soon as there's too little left to complete it. */
function findDoomedTrip({ entries }: Ledger, market: Market): Diagnosis | undefined {
  const scarce = findScarceProvider(market);
  const other = scarce === "airline" ? "hotel" : "airline";
  const halfSold = entries.find((entry) => entry[other] > 0 && entry[scarce] === 0);
  const shortage = halfSold && describeShortage(entries, market);
  if (!shortage) return undefined;
  return { code: "doomed", sentence: `the ${goods[other]} for ${halfSold.trip} is sold, ${shortage}`, subjects: [] };
}

/** Rule 2, for the trips in a ledger. */
export function findIncompleteTrip({ entries }: Ledger): Diagnosis | undefined {
  for (const entry of entries.filter(isCommitted)) {
    const missing = providers.find((provider) => entry[provider] === 0);
    if (!missing) continue;

    const seller = findSeller(entry);
    const start = seller ? `has its ${goods[seller]}` : "is booked";
    const sentence = `${entry.trip} ${start}, but the ${missing} never forces the sale of its ${goods[missing]}`;
    return { code: seller ? "half-sold" : "booked-but-unsold", sentence, nodes: [missing] };
  }
  return undefined;
}

function findUnanswered({ entries, deadAgencies }: Ledger): Diagnosis | undefined {
  const entry = entries.find(({ isAnswered, agency }) => !isAnswered && !deadAgencies.includes(agency));
  if (!entry) return undefined;

  const sentence = `${entry.customer} never receives "booked" or "refused" for ${entry.trip}`;
  return {
    code: entry.customer === laterCustomer ? "later-unanswered" : "unanswered",
    sentence,
    nodes: [entry.agency],
  };
}

function findUnsoldStock({ entries }: Ledger, market: Market): Diagnosis | undefined {
  if (countAvailable(entries, market) <= 0) return undefined;

  const sentence = `a seat and a room are unsold, but ${laterCustomer}, who comes after the last fault, never gets them`;
  return { code: "stays-reserved", sentence, nodes: [laterCustomer] };
}

function findNeedlessRefusal({ entries }: Ledger, market: Market): Diagnosis | undefined {
  const entry = entries.find(({ refused }) => refused);
  if (!entry || countAvailable(entries, market) <= 0) return undefined;

  const sentence = `${entry.trip} is refused, although a seat and a room are free and nothing has failed`;
  return { code: "needless-refusal", sentence, subjects: [] };
}

function findSeller(entry: Entry): Provider | undefined {
  return providers.find((provider) => entry[provider] > 0);
}

/** Whether the trip must get both its seat and its room. */
function isCommitted({ booked, airline, hotel }: Entry): boolean {
  return booked || airline > 0 || hotel > 0;
}

function countAvailable(entries: readonly Entry[], { seats, rooms }: Market): number {
  return Math.min(seats, rooms) - entries.filter(isCommitted).length;
}

function describeShortage(entries: readonly Entry[], market: Market): string | undefined {
  if (countAvailable(entries, market) >= 0) return undefined;

  const scarce = findScarceProvider(market);
  const rivals = stockOf(market, scarce) > 0 ? ` for ${listTrips(entries.filter(isCommitted))}` : "";
  return `but the ${scarce} has ${describeStock(market, scarce)}${rivals}`;
}

function findScarceProvider({ seats, rooms }: Market): Provider {
  return seats < rooms ? "airline" : "hotel";
}

function stockOf({ seats, rooms }: Market, provider: Provider): number {
  return provider === "airline" ? seats : rooms;
}

function describeStock(market: Market, provider: Provider): string {
  const stock = stockOf(market, provider);
  const quantity = stock === 0 ? "no" : `only ${stock}`;
  return `${quantity} ${goods[provider]}${stock === 1 ? "" : "s"}`;
}

function listTrips(entries: readonly Entry[]): string {
  return entries.length > 2 ? `${entries.length} trips` : entries.map(({ trip }) => trip).join(" and ");
}
