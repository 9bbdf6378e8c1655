/**
 * The visible requirements. Provided customers book trips through your agency, and your two providers, the airline and
 * the hotel, sell the seats and rooms. Each step adds one kind of fault.
 *
 * A market is the stock plus the customers. `single` has one seat, one room and one customer, and the list `alone` adds
 * markets that lack the seat or the room. `rivals`, `fewSeats` and `fewRooms` have two customers and stock for one
 * trip, and `pairs` lists all markets with two customers.
 *
 * `search(tools, markets, faults)` checks rules 1 to 3 in every schedule of each market. `sample(tools, faults, seeds)`
 * checks random runs, after which one more customer must get whatever is left. Its faults are probabilities.
 */
import { requirement } from "@workbook/grading";
import { compareCosts } from "./costs.ts";
import {
  alone,
  checkAvailability,
  fewRooms,
  fewSeats,
  pairs,
  restarting,
  rivals,
  sample,
  sampleRivals,
  search,
  single,
} from "./search.ts";

const duplicating = { duplicate: 0.5, delayedDuplicate: 0.3 };
const lossy = { ...duplicating, drop: 0.4 };
const slow = { slow: 0.5, pause: { agency: 0.3, airline: 0.5, hotel: 0.5 } };

requirement(
  "a lone customer gets a trip exactly if one is available",
  { id: "one-customer", points: 10, concept: "atomic commit", mutant: "sells-without-asking", hint: "final" },
  async (tools) => {
    await search(tools, alone);

    const stocks = [
      { seats: 1, rooms: 1 },
      { seats: 2, rooms: 3 },
      { seats: 3, rooms: 2 },
    ];
    for (const { seats, rooms } of stocks) await checkAvailability(tools, seats, rooms);
  },
);

requirement(
  "rivals never split a trip",
  { id: "rivals", points: 10, concept: "atomic commit", mutant: "counts-only-sales", hint: "final" },
  async (tools) => {
    await search(tools, pairs);
    await sample(tools, {}, 8);
  },
);

requirement(
  "a duplicate changes nothing",
  { id: "duplicates", points: 12, concept: "idempotency", mutant: "sells-on-every-message", hint: "again" },
  async (tools) => {
    await search(tools, alone, { duplicates: 1 });
    await sampleRivals(tools);
    await sample(tools, duplicating);
  },
);

requirement(
  "no number of losses strands a trip",
  { id: "losses", points: 12, concept: "timeouts", mutant: "asks-only-once", hint: "silence" },
  async (tools) => {
    await search(tools, alone, { drops: 1 });
    await search(tools, [single], { drops: Infinity });
    await sample(tools, lossy);
  },
);

requirement(
  "a late message does no harm",
  { id: "delays", points: 12, concept: "timeouts", mutant: "lets-reservations-expire", hint: "late" },
  async (tools) => {
    // Two timers may fire early, while the messages that they wait for are still in flight.
    await search(tools, [single], { timeouts: 2 });
    await sample(tools, slow);
  },
);

requirement(
  "the providers keep their word across restarts",
  { id: "restarts", points: 12, concept: "crash recovery", mutant: "does-not-force-the-hold", hint: "restart" },
  async (tools) => {
    await search(tools, [single], restarting({ airline: 1, hotel: 1 }));
    await search(tools, [fewSeats], restarting({ airline: 1 }));
    await search(tools, [fewRooms], restarting({ hotel: 1 }));
    await sample(tools, { ...lossy, crash: { airline: 0.4, hotel: 0.4 } });

    // A refusal is a promise too. A provider gives up a trip, restarts, and then gets a late request for it.
    for (const provider of ["airline", "hotel"])
      await search(tools, [single], { ...restarting({ [provider]: 1 }), timeouts: 1 });

    // Ann is refused for lack of stock, and Ben's trip falls through. A duplicate of her request finds the stock free.
    for (const provider of ["airline", "hotel"]) {
      const late = { timeouts: { [provider]: 1 }, duplicates: { "ann->agency": 1 } };
      await search(tools, [rivals], { ...restarting({ [provider]: 1 }), ...late });
    }
  },
);

requirement(
  "a dead agency leaves nothing half sold or reserved",
  { id: "dead-agency", points: 16, concept: "commit point", mutant: "two-phase-commit", hint: "survivors" },
  async (tools) => {
    const crashes = { agency: 1 };
    const restarts = { airline: 1, hotel: 1 };
    await search(tools, [single, rivals], { crashes });
    await search(tools, [single], { crashes, drops: 2 });
    await search(tools, [single], { crashes: { ...crashes, ...restarts }, restarts });

    // `sparesStarts` keeps a node from crashing as it first starts, before it has done anything.
    await sample(tools, { crash: { agency: 0.5 }, sparesStarts: true }, 20);
    await sample(tools, { ...lossy, crash: { agency: 0.5, airline: 0.4, hotel: 0.4 }, sparesStarts: true });

    return { debrief: await compareCosts(tools) };
  },
);
