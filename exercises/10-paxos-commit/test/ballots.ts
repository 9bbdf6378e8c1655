/**
 * The rules of Paxos, checked against the messages that the nodes send. This catches a bug immediately, whereas
 * agreement would fail only if some later ballot went on to choose another value. [Lamport98, GL06]
 *
 * Each resource manager's vote is chosen by a separate run of Paxos, called an instance. An instance is identified by
 * its resource manager's node id, such as `rm1`. Rule numbers refer to the lesson.
 */
import { type Always, always, type Diagnosis, lasting, type Monitor, type NodeId } from "@workbook/harness";
import type { Accepted, Ballot, Phase1b, Phase2a, Phase2b, Value } from "#given/messages.ts";

/** A record with sorted keys. It's part of a search's state, which must not depend on insertion order. */
type Sorted<T> = Readonly<Record<string, T>>;

interface Ballots {
  /** The proposed values. The key `rm1 0` means rm1's instance, ballot 0. */
  readonly proposed: Sorted<Value>;
  /** The ballots in which each acceptor has accepted, by acceptor and instance: `a1 rm1`. */
  readonly accepted: Sorted<readonly Ballot[]>;
  /** The highest ballot that each acceptor has promised. */
  readonly promised: Sorted<Ballot>;
  /**
   * The values that acceptors reported with their promises, by ballot and acceptor, until the leader proposes in that
   * ballot.
   */
  readonly reports: Sorted<Sorted<Phase1b["accepted"]>>;
  /** The first violation of a rule. */
  readonly broken?: Diagnosis;
}

type Message = Phase1b | Phase2a | Phase2b;

/** Whether the promises for a ballot allow its leader to propose this value. */
type ProposalRule = (value: Value, instance: NodeId, reports: readonly Phase1b["accepted"][]) => boolean;

function followBallots(mayPropose: ProposalRule): Monitor<Ballots> {
  return {
    name: "ballots",
    watches: ["send"],
    initial: () => ({ proposed: {}, accepted: {}, promised: {}, reports: {} }),
    observe: (state, event) => {
      if (event.kind !== "send" || state.broken !== undefined) return state;

      const message = event.message as unknown as Message;
      if (message.type === "phase2a") return afterProposal(state, event.node, message, mayPropose);
      if (message.type === "phase1b") return afterPromise(state, event.node, message);
      return message.type === "phase2b" ? afterAcceptance(state, event.node, message) : state;
    },
  };
}

function withViolation(state: Ballots, node: NodeId, code: string, sentence: string): Ballots {
  return { ...state, broken: { code, sentence, subjects: [node] } };
}

/** Rules 3 and 5: a ballot proposes only one value per instance, and the promises must allow that value. */
function afterProposal(state: Ballots, node: NodeId, { ballot, values }: Phase2a, mayPropose: ProposalRule): Ballots {
  const reports = Object.values(state.reports[ballot] ?? {});
  const startsPhase2 = ballot > 0 && !hasProposal(state, ballot);

  let next = state;
  for (const [instance, value] of Object.entries(values)) {
    const key = `${instance} ${ballot}`;
    const before = next.proposed[key];
    if (before === value) continue;

    const description = `${node} proposed ${value} for ${instance} in ballot ${ballot}`;
    if (before !== undefined) {
      const sentence = `${description}, and ${before} was proposed in the same ballot`;
      return withViolation(state, node, "two-values-in-a-ballot", sentence);
    }
    if (startsPhase2 && !mayPropose(value, instance, reports)) {
      const sentence = `${description}, and no majority of the acceptors has made promises that allow this`;
      return withViolation(state, node, "value-not-allowed", sentence);
    }

    next = { ...next, proposed: withField(next.proposed, key, value) };
  }

  // The reports are no longer needed, and dropping them saves states.
  return startsPhase2 ? { ...next, reports: withField(next.reports, `${ballot}`, {}) } : next;
}

function hasProposal({ proposed }: Ballots, ballot: Ballot): boolean {
  return Object.keys(proposed).some((key) => key.endsWith(` ${ballot}`));
}

/**
 * True if, in some majority of the promises, this is the value with the highest ballot. If a majority has accepted
 * nothing, `aborted` is allowed.
 */
function isAllowed(value: Value, instance: NodeId, reports: readonly Phase1b["accepted"][], half: number): boolean {
  const last = reports.map((report) => report[instance]);
  const countUpTo = (maxBallot: Ballot) =>
    last.filter((accepted) => accepted === undefined || accepted.ballot <= maxBallot).length;
  // Ballots start at 0, so "up to -1" counts only the acceptors that have accepted nothing.
  if (value === "aborted" && countUpTo(-1) > half) return true;
  return last.some((accepted) => accepted?.value === value && countUpTo(accepted.ballot) > half);
}

/** Rule 5: a promise reports what its acceptor accepted last. */
function afterPromise(state: Ballots, node: NodeId, { ballot, accepted }: Phase1b): Ballots {
  let next = state;
  for (const [instance, last] of Object.entries(accepted)) next = recordAcceptance(next, node, instance, last);

  const forgotten = Object.entries(next.accepted).find(([key, ballots]) => {
    const [acceptor, instance = ""] = key.split(" ");
    return acceptor === node && (accepted[instance]?.ballot ?? -1) < ballots.at(-1)!;
  });
  if (next.broken === undefined && forgotten) {
    const [key, ballots] = forgotten;
    const sentence = `${node} promised ballot ${ballot}, but did not report what it accepted for ${key.split(" ")[1]} in ballot ${ballots.at(-1)}`;
    return withViolation(next, node, "acceptance-not-reported", sentence);
  }

  const known = next.reports[ballot];
  if (!hasProposal(next, ballot) && !known?.[node])
    next = { ...next, reports: withField(next.reports, `${ballot}`, withField(known ?? {}, node, accepted)) };

  if ((next.promised[node] ?? 0) >= ballot) return next;
  return { ...next, promised: withField(next.promised, node, ballot) };
}

function afterAcceptance(state: Ballots, node: NodeId, { ballot, values }: Phase2b): Ballots {
  let next = state;
  for (const [instance, value] of Object.entries(values))
    next = recordAcceptance(next, node, instance, { ballot, value });
  return next;
}

/** Rule 4: an acceptor accepts only what was proposed, and nothing in a lower ballot than it has promised. */
function recordAcceptance(state: Ballots, node: NodeId, instance: NodeId, { ballot, value }: Accepted): Ballots {
  if (state.broken !== undefined) return state;

  const description = `${node} reported that it had accepted ${value} for ${instance} in ballot ${ballot}`;
  if (state.proposed[`${instance} ${ballot}`] !== value)
    return withViolation(
      state,
      node,
      "value-not-proposed",
      `${description}, but that value was never proposed in that ballot`,
    );

  const key = `${node} ${instance}`;
  const ballots = state.accepted[key] ?? [];
  if (ballots.includes(ballot)) return state;

  const promised = state.promised[node] ?? 0;
  if (ballot < promised)
    return withViolation(state, node, "promise-broken", `${description}, after it had promised ballot ${promised}`);

  const all = [...ballots, ballot].sort((left, right) => left - right);
  return { ...state, accepted: withField(state.accepted, key, all) };
}

function withField<T>(record: Sorted<T>, name: string, value: T): Sorted<T> {
  if (Object.hasOwn(record, name)) return { ...record, [name]: value };

  const sorted: Record<string, T> = {};
  for (const key of [...Object.keys(record), name].sort()) sorted[key] = key === name ? value : record[key]!;
  return sorted;
}

const monitors = new Map<number, Monitor<Ballots>>();

/** The nodes follow rules 3 to 5 in every ballot. */
export function ballotsAreRight(acceptors: number): Always {
  const mayPropose: ProposalRule = (value, instance, reports) => isAllowed(value, instance, reports, acceptors / 2);
  const monitor = monitors.get(acceptors) ?? followBallots(mayPropose);
  monitors.set(acceptors, monitor);
  return toInvariant(monitor);
}

/** The same rules for acceptors alone, among scripted leaders whose proposals are taken on trust. */
export const acceptorsAreRight: Always = toInvariant(followBallots(() => true));

function toInvariant(monitor: Monitor<Ballots>): Always {
  // `lasting` says that a violation never goes away, so a long run needs only one check, at its end.
  return lasting(always("the rules of the ballots", monitor, ({ broken }) => broken));
}
