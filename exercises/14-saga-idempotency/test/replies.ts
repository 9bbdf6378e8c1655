/** The receiver responds to every request, including duplicates. */
import { eventually, type Goal, type Monitor } from "@workbook/harness";
import { fieldOf, fieldsOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import type { Answer, Request } from "#given/messages.ts";

/** Counts the receiver's unanswered requests, by sender and key. After a crash, it no longer owes them a response. */
const unanswered: Monitor<PersistentRecord<number>> = {
  name: "unanswered requests",
  watches: ["deliver", "send", "crash"],
  initial: () => noFields,
  observe: (before, event) => {
    if (event.node !== "receiver") return before;
    if (event.kind !== "deliver" && event.kind !== "send") return noFields;

    const isRequest = event.kind === "deliver";
    const sender = isRequest ? event.from : event.to;
    if (sender === "bank") return before;

    const name = `${sender} with key ${(event.message as unknown as Request | Answer).key}`;
    const open = (fieldOf(before, name) ?? 0) + (isRequest ? 1 : -1);
    return withField(before, name, open > 0 ? open : undefined);
  },
};

/** Every request that arrives gets an answer of its own, unless the receiver crashes. */
export const eachRequestIsAnswered: Goal = eventually(
  "an answer to each request that arrived",
  unanswered,
  (open) => open === noFields,
  (open) => ({
    code: "request-unanswered",
    sentence: `the receiver never answers a request from ${fieldsOf(open)[0]?.[0]}`,
    nodes: ["receiver"],
  }),
);
