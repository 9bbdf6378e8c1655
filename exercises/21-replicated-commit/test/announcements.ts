/** Goals that say who has to be sent a decision. */
import { type Diagnosis, eventually, type Goal, type Monitor } from "@workbook/harness";
import { fieldOf, fieldsOf, noFields, type PersistentRecord, withField } from "@workbook/properties";
import { groupOfNode, messageOf } from "./traffic.ts";

/**
 * The status of a party, which is a client or a group that needs a decision. It's `settled` once it has been sent the
 * decision in time, and `overdue` if it had to ask for a decision that others already had.
 */
type Status = "waiting" | "overdue" | "settled";

interface Audience {
  /** For `T1 A` or `T1 client`: the status of a group that has voted Yes for T1, or of T1's client. */
  readonly parties: PersistentRecord<Status>;
  /**
   * Whether each transaction's decision or an inquiry was sent first. After an inquiry, only its sender must be told.
   */
  readonly firsts: PersistentRecord<"decision" | "inquire">;
}

const audience: Monitor<Audience> = {
  name: "audience",
  watches: ["send"],
  initial: () => ({ parties: noFields, firsts: noFields }),
  observe(state, event) {
    const message = messageOf(event);
    if (event.kind !== "send") return state;

    const isYes = message?.type === "vote" && message.vote === "yes";
    if (!isYes && message?.type !== "begin" && message?.type !== "inquire" && message?.type !== "decision")
      return state;

    const { type, tx } = message;
    const party = `${tx} ${groupOfNode(type === "decision" ? event.to : event.node)}`;
    const first = fieldOf(state.firsts, tx);
    let status = fieldOf(state.parties, party) ?? "waiting";
    if (status === "waiting" && type === "decision") status = "settled";
    if (status === "waiting" && !isYes && first === "decision") status = "overdue";

    const isDecisionOrInquiry = type === "decision" || type === "inquire";
    const firsts = isDecisionOrInquiry ? withField(state.firsts, tx, first ?? type) : state.firsts;
    return { parties: withField(state.parties, party, status), firsts };
  },
};

function diagnoseUninformed({ parties, firsts }: Audience): Diagnosis | undefined {
  for (const [name] of fieldsOf(parties, (status) => status !== "settled")) {
    const [tx = "", party] = name.split(" ");
    const who = party === "client" ? "the client" : `group ${party}`;
    if (fieldOf(firsts, tx) === "decision")
      return {
        code: "decision-unannounced",
        sentence: `C1 decides ${tx}, but doesn't tell ${who} without being asked`,
        nodes: ["C1"],
      };
  }
  return undefined;
}

/**
 * For searches without faults or failovers: the client, and each group that votes Yes, is sent the decision without
 * having to ask.
 */
export const announcesToAll: Goal = eventually(
  "an announcement to everyone",
  audience,
  (state) => diagnoseUninformed(state) === undefined,
  diagnoseUninformed,
);

/** For `T1 A`: true from group A's first Yes for T1, and false once the group has been sent the decision. */
const doubts: Monitor<PersistentRecord<boolean>> = {
  name: "doubts",
  watches: ["send"],
  initial: () => noFields,
  observe(state, event) {
    const message = messageOf(event);
    if (event.kind !== "send") return state;
    if (message?.type === "decision") return withField(state, `${message.tx} ${groupOfNode(event.to)}`, false);
    if (message?.type !== "vote" || message.vote !== "yes") return state;

    const party = `${message.tx} ${groupOfNode(event.node)}`;
    return withField(state, party, fieldOf(state, party) ?? true);
  },
};

function diagnoseDoubt(state: PersistentRecord<boolean>): Diagnosis | undefined {
  const [doubt] = fieldsOf(state, (isInDoubt) => isInDoubt);
  if (!doubt) return undefined;

  const [party] = doubt;
  const [tx, group] = party.split(" ");
  return {
    code: "stays-in-doubt",
    sentence: `group ${group} has voted Yes for ${tx}, and never gets the decision`,
    nodes: [],
  };
}

/** Each group that votes Yes is sent the decision, even if no client ever asks for the key. */
export const resolvesDoubts: Goal = eventually(
  "a decision for every Yes",
  doubts,
  (state) => diagnoseDoubt(state) === undefined,
  diagnoseDoubt,
);
