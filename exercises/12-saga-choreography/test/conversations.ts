/** Services send messages only to the bus, and don't republish the same event forever. */
import { type Always, always, type Diagnosis, type Monitor } from "@workbook/harness";
import { fieldOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import type { Deliver, Publish } from "#given/messages.ts";

const services = ["inventory", "payment", "shipping"];

const directMessages: Monitor<Diagnosis | null> = {
  name: "messages past the bus",
  watches: ["send"],
  initial: () => null,
  observe: (found, event) => {
    if (found !== null || event.kind !== "send" || !services.includes(event.node) || event.to === "bus") return found;
    return { code: "direct-message", sentence: `${event.node} sends to ${event.to} directly`, subjects: [event.node] };
  },
};

/** No service sends to another. */
export const onlyThroughTheBus: Always = always("only through the bus", directMessages, (found) => found ?? undefined);

/**
 * How often one event may be published. After a restart the bus redelivers all events, so a service may republish its
 * own.
 */
const maxPublications = { calm: 3, restarted: 9 };

const published: Monitor<Readonly<Record<string, number>>> = {
  name: "publications",
  watches: ["send"],
  initial: () => ({}),
  observe: (counts, event) => {
    if (event.kind !== "send" || !services.includes(event.node) || event.to !== "bus") return counts;
    const message = event.message as unknown as Publish;
    if (message.type !== "publish") return counts;

    const name = `${event.node} ${message.event.type} ${message.event.saga}`;
    // Counting stops at one more than allowed: a higher count says nothing new.
    return { ...counts, [name]: Math.min(maxPublications.restarted + 1, (counts[name] ?? 0) + 1) };
  },
};

/** No event is published again and again: neither when nothing fails, nor after a restart. */
export function comesToRest(after: keyof typeof maxPublications): Always {
  return always("the shop comes to rest", published, (counts) => {
    const [name] = Object.entries(counts).find(([, count]) => count > maxPublications[after]) ?? [];
    if (!name) return undefined;

    const [service = "", type, saga] = name.split(" ");
    const failed = after === "calm" ? "nothing has failed" : "the order could have ended long ago";
    return {
      code: "keeps-publishing",
      sentence: `${service} keeps publishing ${type} for ${saga}, although ${failed}`,
      subjects: [service],
    };
  });
}

interface Causes {
  /** The restarts of each service, its deliveries for each saga, and its publications of each event. */
  readonly counts: PersistentRecord<number>;
  readonly wrong?: Diagnosis;
}

const causes: Monitor<Causes> = {
  name: "publications and their causes",
  watches: ["restart", "deliver", "send"],
  initial: () => ({ counts: noFields }),
  observe: (state, event) => {
    if (!services.includes(event.node)) return state;

    const count = (name: string) => fieldOf(state.counts, `${event.node} ${name}`) ?? 0;
    const increment = (name: string) => ({ counts: withField(state.counts, `${event.node} ${name}`, count(name) + 1) });
    if (event.kind !== "deliver" && event.kind !== "send") return increment("restarts");

    const { type, saga } = (event.message as unknown as Partial<Deliver | Publish>).event ?? {};
    if (type === undefined) return state;
    if (event.kind === "deliver") return increment(`hears ${saga}`);

    const causeCount = 1 + count("restarts") + count(`hears ${saga}`);
    if (count(`${type} ${saga}`) < maxPublications.calm * causeCount) return increment(`${type} ${saga}`);
    return {
      ...state,
      wrong: {
        code: "publishes-without-cause",
        sentence: `${event.node} keeps publishing ${type} for ${saga}, without a restart or an incoming event for that order`,
        subjects: [event.node],
      },
    };
  },
};

/**
 * However many faults there are, a service repeats an event only a few times for each restart, and for each event of
 * the same order.
 */
export const repeatsForAReason: Always = always("no repetition without a cause", causes, ({ wrong }) => wrong);
