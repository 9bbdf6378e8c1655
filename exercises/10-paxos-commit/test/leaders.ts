/**
 * Rules for leaders, checked on their messages. A violation rarely leads to two outcomes, so fuzzing has to check the
 * rules directly.
 */
import {
  type Always,
  always,
  type Diagnosis,
  eventually,
  type Goal,
  type Monitor,
  type NodeId,
} from "@workbook/harness";
import { is } from "@workbook/properties";
import type { Ballot, Decided, Phase1a, Phase1b, Phase2a, Phase2b } from "#given/messages.ts";

/** The highest ballot that each leader has begun: so far, and before its last restart. */
interface Begun {
  readonly now: Readonly<Record<NodeId, Ballot>>;
  readonly earlier: Readonly<Record<NodeId, Ballot>>;
  readonly broken?: Diagnosis;
}

const begun: Monitor<Begun> = {
  name: "begun ballots",
  watches: ["send", "restart"],
  initial: () => ({ now: {}, earlier: {} }),
  observe: (state, event) => {
    const { node } = event;
    if (event.kind !== "send") return { ...state, earlier: { ...state.earlier, [node]: state.now[node] ?? -1 } };

    const { type, ballot } = event.message as unknown as Phase1a;
    if (type !== "phase1a") return state;

    const last = state.earlier[node] ?? -1;
    if (ballot <= last)
      return {
        ...state,
        broken: {
          code: "ballot-reused",
          sentence: `${node} began ballot ${last}, crashed, and then asked for promises in ballot ${ballot}`,
          subjects: [node],
        },
      };
    return ballot > (state.now[node] ?? -1) ? { ...state, now: { ...state.now, [node]: ballot } } : state;
  },
};

/** Rule 6: after a restart, a leader begins a higher ballot. */
export const ballotsRise: Always = always("a higher ballot after a restart", begun, ({ broken }) => broken);

/** The acceptors that have accepted `aborted`, by instance and ballot, until that settles the outcome. */
interface Aborting {
  readonly reporters: Readonly<Record<string, readonly NodeId[]>>;
  readonly isSettled: boolean;
  readonly broken?: Diagnosis;
}

/**
 * Rules 3 and 7: a leader announces an abort only after a vote `aborted`, or when an instance has chosen this value.
 */
export function abortIsChosen(acceptors: number): Always {
  const monitor: Monitor<Aborting> = {
    name: "reports of aborted",
    watches: ["send"],
    initial: () => ({ reporters: {}, isSettled: false }),
    observe: (state, event) => {
      if (event.kind !== "send" || state.isSettled) return state;

      const message = event.message as unknown as Decided | Phase1b | Phase2b;
      if (message.type === "decision" && message.decision === "abort")
        return {
          ...state,
          broken: {
            code: "abort-not-chosen",
            sentence: `${event.node} announced an abort, but no majority had accepted "aborted" in one ballot`,
            subjects: [event.node],
          },
        };

      let next = state;
      for (const { instance, ballot } of abortedIn(message)) {
        const key = `${instance} ${ballot}`;
        const reporters = [...new Set([...(next.reporters[key] ?? []), event.node])];
        // In ballot 0, `aborted` is the resource manager's own vote, which needs no majority.
        const isSettled = next.isSettled || ballot === 0 || reporters.length > acceptors / 2;
        const { reporters: earlier, ...rest } = next;
        next = { ...rest, reporters: { ...earlier, [key]: reporters }, isSettled };
      }
      return next;
    },
  };
  return always("an abort is chosen", monitor, ({ broken }) => broken);
}

/** The instances for which a message reports `aborted`, each with its ballot. */
function abortedIn(message: Decided | Phase1b | Phase2b): { instance: NodeId; ballot: Ballot }[] {
  if (message.type === "phase1b")
    return Object.entries(message.accepted).flatMap(([instance, { value, ballot }]) =>
      value === "aborted" ? [{ instance, ballot }] : [],
    );
  if (message.type !== "phase2b") return [];

  return Object.entries(message.values).flatMap(([instance, value]) =>
    value === "aborted" ? [{ instance, ballot: message.ballot }] : [],
  );
}

/** The acceptors whose promises have reached the leader, by ballot. */
interface Promises {
  readonly received: Readonly<Record<Ballot, readonly NodeId[]>>;
  readonly broken?: Diagnosis;
}

/** Rule 4: a leader proposes only after it has received promises from a majority. */
export function waitsForPromises(acceptors: number): Always {
  const monitor: Monitor<Promises> = {
    name: "received promises",
    watches: ["deliver", "send"],
    initial: () => ({ received: {} }),
    observe: (state, event) => {
      if (!("message" in event)) return state;
      const { type, ballot } = event.message as unknown as Phase1b | Phase2a;
      const promised = state.received[ballot] ?? [];

      const isNewPromise = event.kind === "deliver" && type === "phase1b" && !promised.includes(event.from);
      if (isNewPromise) return { ...state, received: { ...state.received, [ballot]: [...promised, event.from] } };

      const leaderProposes = event.kind === "send" && type === "phase2a" && ballot > 0;
      if (!leaderProposes || promised.length > acceptors / 2) return state;
      const broken = {
        code: "too-few-promises",
        sentence: `${event.node} proposed in ballot ${ballot} with promises from only ${promised.length} of ${acceptors} acceptors`,
        subjects: [event.node],
      };
      return { ...state, broken };
    },
  };
  return always("a majority of promises", monitor, ({ broken }) => broken);
}

/** A leader that announces the outcome also decides. In Faster Paxos Commit, it may do neither. */
export function decidesWhatItAnnounces(leader: NodeId): Goal {
  const monitor: Monitor<"silent" | "announced" | "decided"> = {
    name: `announcement of ${leader}`,
    watches: ["send", "decide"],
    initial: () => "silent",
    observe: (state, event) => {
      if (event.node !== leader || state === "decided") return state;
      if (event.kind !== "send") return "decided";
      return is(event.message, { type: "decision" }) ? "announced" : state;
    },
  };

  const sentence = `${leader} announces the outcome, but never calls ctx.decide`;
  return eventually(
    "a decision by the leader",
    monitor,
    (state) => state !== "announced",
    () => ({ code: "undecided", sentence, nodes: [leader] }),
  );
}
