/**
 * Small protocols for two participants. They are made up, but your functions must handle them too. Their nodes never
 * disagree within a run.
 *
 * A rule reads `"state, event": [next state, { receiver: message }]`, as `state-machine.ts` explains.
 */
import { defineCluster } from "@workbook/harness";
import type { Protocol } from "@workbook/protocols";
import { type Rules, StateMachine } from "./state-machine.ts";

/** The rules of the three nodes. A participant begins in the state `votes yes` or `votes no`. */
interface Tables {
  readonly coordinator: Rules;
  readonly p1: Rules;
  readonly p2: Rules;
}

function protocolOf(name: string, tables: Tables): Protocol {
  return defineCluster(name, ({ votes }) => ({
    nodes: {
      coordinator: (ctx) => new StateMachine(ctx, "waits", () => tables.coordinator),
      p1: (ctx) => new StateMachine(ctx, `votes ${votes[0]}`, () => tables.p1),
      p2: (ctx) => new StateMachine(ctx, `votes ${votes[1]}`, () => tables.p2),
    },
    inFlightCap: 12,
  }));
}

const votesOnRequest: Rules = {
  "votes yes, request": ["uncertain", { coordinator: "vote yes" }],
  "votes no, request": ["aborted", { coordinator: "vote no" }],
};

const followsDecision: Rules = {
  "votes yes, decision abort": ["aborted"],
  "votes no, decision abort": ["aborted"],
  "uncertain, decision abort": ["aborted"],
  "uncertain, decision commit": ["committed"],
};

/** Two-phase commit that asks one participant at a time. p2 hears the decision only after p1 has acknowledged it. */
export const sequentialTwoPhaseCommit = protocolOf("sequential-two-phase-commit", {
  coordinator: {
    "waits, start": ["asks p1", { p1: "request" }],
    "asks p1, vote yes": ["asks p2", { p2: "request" }],
    "asks p1, vote no": ["aborted", { p2: "decision abort" }],
    "asks p2, vote yes": ["committed", { p1: "decision commit" }],
    "asks p2, vote no": ["aborted", { p1: "decision abort" }],
    "committed, ack": ["committed", { p2: "decision commit" }],
  },
  p1: { ...votesOnRequest, ...followsDecision, "uncertain, decision commit": ["committed", { coordinator: "ack" }] },
  p2: { ...votesOnRequest, ...followsDecision },
});

const threePhaseRulesWith = (peer: "p1" | "p2"): Rules => ({
  "votes yes, start": ["uncertain", { [peer]: "vote yes" }],
  "votes no, start": ["aborted", { [peer]: "vote no", coordinator: "decision abort" }],
  "uncertain, vote no": ["aborted"],
  "uncertain, vote yes": ["pre-committed", { [peer]: "preCommit" }],
  // The vote of the other participant is still in flight.
  "uncertain, preCommit": ["committed", { [peer]: "preCommit", coordinator: "decision commit" }],
  "pre-committed, preCommit": ["committed", { coordinator: "decision commit" }],
});

/** The participants run a three-phase commit between them. The coordinator only waits for the outcome. */
export const delegatedThreePhaseCommit = protocolOf("delegated-three-phase-commit", {
  coordinator: { "waits, decision commit": ["committed"], "waits, decision abort": ["aborted"] },
  p1: threePhaseRulesWith("p2"),
  p2: threePhaseRulesWith("p1"),
});

const abortsInTwoRounds = (peer: "p1" | "p2"): Rules => ({
  "votes yes, start": ["uncertain", { [peer]: "vote yes" }],
  "votes no, start": ["refuses", { [peer]: "vote no" }],
  "uncertain, vote yes": ["committed"],
  "uncertain, vote no": ["pre-aborted", { [peer]: "ack" }],
  "refuses, vote no": ["aborted"],
  "refuses, ack": ["aborted", { [peer]: "decision abort" }],
  "pre-aborted, decision abort": ["aborted"],
});

/**
 * Two-phase commit without a coordinator, in which an abort takes one more round. So no node is uncertain when another
 * one aborts.
 */
export const preAbortingTwoPhaseCommit: Protocol = defineCluster("pre-aborting-two-phase-commit", ({ votes }) => ({
  nodes: {
    p1: (ctx) => new StateMachine(ctx, `votes ${votes[0]}`, () => abortsInTwoRounds("p2")),
    p2: (ctx) => new StateMachine(ctx, `votes ${votes[1]}`, () => abortsInTwoRounds("p1")),
  },
  inFlightCap: 12,
}));

/**
 * Three-phase commit in which p2 is asked twice, and votes No only the second time. Its second Yes is an `ack`. From
 * then on p2 knows that nobody has voted No, so it needs no pre-commit.
 */
export const twiceAskedThreePhaseCommit = protocolOf("twice-asked-three-phase-commit", {
  coordinator: {
    "waits, start": ["asks p1", { p1: "request" }],
    "asks p1, vote yes": ["asks p2", { p2: "request" }],
    "asks p1, vote no": ["aborted", { p2: "decision abort" }],
    "asks p2, vote yes": ["asks p2 again", { p2: "request" }],
    "asks p2 again, vote no": ["aborted", { p1: "decision abort" }],
    "asks p2 again, ack": ["pre-commits", { p1: "preCommit" }],
    "pre-commits, ack": ["committed", { p1: "decision commit", p2: "decision commit" }],
  },
  p1: {
    ...votesOnRequest,
    ...followsDecision,
    "uncertain, preCommit": ["pre-committed", { coordinator: "ack" }],
    "pre-committed, decision commit": ["committed"],
  },
  p2: {
    ...followsDecision,
    "votes yes, request": ["uncertain", { coordinator: "vote yes" }],
    "votes no, request": ["doubts", { coordinator: "vote yes" }],
    "uncertain, request": ["pre-committed", { coordinator: "ack" }],
    "doubts, request": ["aborted", { coordinator: "vote no" }],
    "pre-committed, decision commit": ["committed"],
  },
});

/** The coordinator of the next two protocols. It is used only in runs in which every participant votes Yes. */
const collectsYes: Rules = {
  "waits, start": ["asks", { p1: "request", p2: "request" }],
  "asks, vote yes": ["has one Yes", {}],
  "has one Yes, vote yes": ["committed", { p1: "decision commit", p2: "decision commit" }],
};

const keepsAsking = (peer: "p1" | "p2"): Rules => ({
  ...votesOnRequest,
  ...followsDecision,
  "votes yes, silence": ["aborted"],
  "uncertain, silence": ["uncertain", { [peer]: "inquiry" }],
  "committed, inquiry": ["committed", { [peer]: "decision commit" }],
  "aborted, inquiry": ["aborted", { [peer]: "decision abort" }],
});

/**
 * Two-phase commit in which a participant in doubt keeps asking the other one, which replies once it has decided. A
 * participant that has not voted aborts when its own timer fires.
 */
export const patientTwoPhaseCommit = protocolOf("patient-two-phase-commit", {
  coordinator: collectsYes,
  p1: keepsAsking("p2"),
  p2: keepsAsking("p1"),
});

const forwardsRequestTo = (peer: "p1" | "p2"): Rules => ({
  ...votesOnRequest,
  ...followsDecision,
  "votes yes, silence": ["aborted", { [peer]: "decision abort" }],
  "uncertain, silence": ["has passed on", { [peer]: "request" }],
  "has passed on, decision abort": ["aborted"],
  "has passed on, decision commit": ["committed"],
});

/**
 * Two-phase commit in which a participant in doubt forwards the vote request to the other one, so the order in which
 * two timers fire can determine whether a node is blocked.
 */
export const forwardingTwoPhaseCommit = protocolOf("forwarding-two-phase-commit", {
  coordinator: collectsYes,
  p1: forwardsRequestTo("p2"),
  p2: forwardsRequestTo("p1"),
});
