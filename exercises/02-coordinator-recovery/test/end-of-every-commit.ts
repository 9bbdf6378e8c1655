/**
 * Properties of the `end` record, with which the coordinator forgets a transaction: it writes one after every commit,
 * it doesn't write it before the last ack, and the participants send the acks that it waits for.
 */
import {
  type Always,
  always,
  type Diagnosis,
  eventually,
  type Goal,
  type Monitor,
  type NodeId,
  type Observed,
} from "@workbook/harness";
import { is } from "@workbook/properties";

function writesEnd(event: Observed): boolean {
  if (event.kind === "compact") return event.records.some((record) => is(record, { type: "end" }));
  return "record" in event && is(event.record, { type: "end" });
}

/** True while the coordinator is up, has committed, and has not written `end`. */
const owesAnEnd: Monitor<boolean> = {
  name: "owes an end",
  watches: ["crash", "decide", "write", "stable", "compact"],
  initial: () => false,
  observe: (owes, event) => {
    if (event.node !== "coordinator") return owes;
    if (event.kind === "decide") return event.decision === "commit";
    return owes && event.kind !== "crash" && !writesEnd(event);
  },
};

/**
 * Every commit leads to an `end` record, in some incarnation of the coordinator. So the coordinator has to retransmit
 * the commit until every ack has arrived: a participant that has decided doesn't ask, even if its ack was lost.
 */
export const endOfEveryCommit: Goal = eventually(
  "the `end` record after a commit",
  owesAnEnd,
  (owes) => !owes,
  () => ({
    code: "end-record-missing",
    sentence: "the coordinator commits, but never writes its end record",
    nodes: ["coordinator"],
  }),
);

interface CommitAcks {
  /** The participants whose ack no incarnation of the coordinator has received. */
  readonly missing: readonly NodeId[];
  /** `counting`: the coordinator has committed, and an ack has arrived since. */
  readonly stage: "idle" | "committed" | "counting" | "ended too early";
}

const commitAcks: Monitor<CommitAcks> = {
  name: "acks of a commit",
  watches: ["crash", "decide", "deliver", "write", "stable", "compact"],
  initial: (nodes) => ({ missing: nodes.filter((id) => id !== "coordinator"), stage: "idle" }),
  observe: (state, event) => {
    const { missing, stage } = state;
    if (event.node !== "coordinator") return state;
    if (event.kind === "decide") return event.decision === "commit" ? { missing, stage: "committed" } : state;
    if (event.kind === "deliver" && is(event.message, { type: "ack" }))
      return { missing: missing.filter((id) => id !== event.from), stage: stage === "idle" ? stage : "counting" };
    if (event.kind !== "crash" && !writesEnd(event)) return state;

    const isEarly = event.kind !== "crash" && stage === "counting" && missing.length > 0;
    return { missing, stage: isEarly ? "ended too early" : "idle" };
  },
};

/** A coordinator that waits for the acks of a commit waits for all of them. One that presumes commit waits for none. */
export const endAfterEveryAck: Always = always(
  "end after every ack",
  commitAcks,
  ({ missing, stage }) =>
    stage === "ended too early" && {
      code: "end-before-acks",
      sentence: `coordinator writes end without an ack from ${missing[0]}`,
      subjects: ["coordinator"],
    },
);

interface Acks {
  /** The coordinator is `idle` before its decision, after `end`, and while it's down. */
  readonly stage: "idle" | "committed" | "aborted" | "aborted, and a timer fires";
  /** The participants that have received a decision from the coordinator, and sent no ack since. */
  readonly silent: readonly NodeId[];
  /**
   * The `silent` participants to which the coordinator has retransmitted an abort, which shows that it wants an ack.
   */
  readonly reminded: readonly NodeId[];
}

const withNode = (ids: readonly NodeId[], id: NodeId) => [...new Set([...ids, id])].sort();

function observeCoordinator(state: Acks, event: Observed): Acks {
  const { stage, silent, reminded } = state;
  if (event.kind === "crash" || writesEnd(event)) return { stage: "idle", silent, reminded: [] };
  if (event.kind === "decide" && stage === "idle")
    return { ...state, stage: event.decision === "commit" ? "committed" : "aborted" };
  if (stage === "idle" || stage === "committed") return state;

  const isTimeout = event.kind === "timer" || event.kind === "wake";
  if (isTimeout && silent.length > 0) return { ...state, stage: "aborted, and a timer fires" };
  if (event.kind === "deliver") return { ...state, stage: "aborted" };

  const isReminder = event.kind === "send" && stage !== "aborted" && silent.includes(event.to);
  return isReminder ? { ...state, reminded: withNode(reminded, event.to) } : state;
}

function observeParticipant(state: Acks, event: Observed): Acks {
  if (event.kind === "deliver" && event.from === "coordinator" && is(event.message, { type: "decision" }))
    return { ...state, silent: withNode(state.silent, event.node) };

  const owesNothing = event.kind === "crash" || (event.kind === "send" && is(event.message, { type: "ack" }));
  if (!owesNothing) return state;

  const isOther = (id: NodeId) => id !== event.node;
  return { ...state, silent: state.silent.filter(isOther), reminded: state.reminded.filter(isOther) };
}

const acks: Monitor<Acks> = {
  name: "awaited acks",
  watches: ["crash", "decide", "deliver", "send", "timer", "wake", "write", "stable", "compact"],
  initial: () => ({ stage: "idle", silent: [], reminded: [] }),
  observe: (state, event) =>
    event.node === "coordinator" ? observeCoordinator(state, event) : observeParticipant(state, event),
};

function diagnoseMissingAck({ stage, silent, reminded }: Acks): Diagnosis | undefined {
  const [id] = stage === "committed" ? silent : reminded;
  if (id === undefined) return undefined;

  const need = stage === "committed" ? "hasn't written end" : "retransmits it";
  const sentence = `${id} receives a decision and never acknowledges it, although the coordinator ${need}`;
  return { code: "decision-unacknowledged", sentence, nodes: [id] };
}

/**
 * A participant must send an ack whenever the coordinator is waiting for one. We take the coordinator to be waiting if
 * it has committed and not yet written `end`, or if it retransmits an abort. So presumed abort passes without acks for
 * an abort, and presumed commit without acks for a commit. [MLO86]
 */
export const awaitedAcksAreSent: Goal = eventually(
  "an ack of every decision",
  acks,
  (state) => diagnoseMissingAck(state) === undefined,
  diagnoseMissingAck,
);
