/**
 * The rules of the ballots, checked against the messages that the nodes send. A violation shows up here immediately.
 * Without these rules it would show only in a cluster in which some later ballot chooses another value.
 * [Lamport98, GL06]
 */
import { type Always, always, type Diagnosis, lasting, type Monitor, type NodeId } from "@workbook/harness";
import type { Accepted, Ballot, Phase1b, Phase2a, Phase2b, Value } from "#given/messages.ts";

/** By name, in a fixed order: it is part of the state of a search. */
type Sorted<T> = Readonly<Record<string, T>>;

interface Ballots {
  /** The proposed values, by instance and ballot: `rm1 0`. */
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

/** @param acceptors their number */
function followBallots(acceptors: number): Monitor<Ballots> {
  return {
    name: "ballots",
    watches: ["send"],
    initial: () => ({ proposed: {}, accepted: {}, promised: {}, reports: {} }),
    observe: (state, event) => {
      if (event.kind !== "send" || state.broken !== undefined) return state;
      const message = event.message as unknown as Message;
      if (message.type === "phase2a") return proposes(state, event.node, message, acceptors / 2);
      if (message.type === "phase1b") return promises(state, event.node, message);
      return message.type === "phase2b" ? accepts(state, event.node, message) : state;
    },
  };
}

/** Rules 3 and 5: one value in each ballot, and one that the promises allow. */
function proposes(state: Ballots, node: NodeId, { ballot, values }: Phase2a, half: number): Ballots {
  const reports = Object.values(state.reports[ballot] ?? {});
  const isFirst = ballot > 0 && !hasProposal(state, ballot);
  let next = state;
  for (const [instance, value] of Object.entries(values)) {
    const what = `${instance} ${ballot}`;
    const before = next.proposed[what];
    if (before === value) continue;
    const says = `${node} proposed ${value} for ${instance} in ballot ${ballot}`;
    if (before !== undefined)
      return {
        ...state,
        broken: {
          code: "two-values-in-a-ballot",
          sentence: `${says}, and ${before} was proposed in the same ballot`,
          subjects: [node],
        },
      };
    if (isFirst && !isAllowed(value, instance, reports, half))
      return {
        ...state,
        broken: {
          code: "value-not-allowed",
          sentence: `${says}, and no majority of the acceptors has made promises that allow this`,
          subjects: [node],
        },
      };
    next = { ...next, proposed: withField(next.proposed, what, value) };
  }
  // The reports are no longer needed, and dropping them saves states.
  return isFirst ? { ...next, reports: withField(next.reports, `${ballot}`, {}) } : next;
}

function hasProposal({ proposed }: Ballots, ballot: Ballot): boolean {
  return Object.keys(proposed).some((what) => what.endsWith(` ${ballot}`));
}

/** True if some majority reports this value as its last one, or reports nothing, and the value is `aborted`. */
function isAllowed(value: Value, instance: NodeId, reports: readonly Phase1b["accepted"][], half: number): boolean {
  const last = reports.map((report) => report[instance]);
  const upTo = (most: Ballot) => last.filter((it) => it === undefined || it.ballot <= most).length;
  if (value === "aborted" && upTo(-1) > half) return true;
  return last.some((it) => it?.value === value && upTo(it.ballot) > half);
}

/** Rule 5: a promise reports what its acceptor accepted last. */
function promises(state: Ballots, node: NodeId, { ballot, accepted }: Phase1b): Ballots {
  let next = state;
  for (const [instance, last] of Object.entries(accepted)) next = accepting(next, node, instance, last);
  const forgotten = Object.entries(next.accepted).find(([what, ballots]) => {
    const [acceptor, instance = ""] = what.split(" ");
    return acceptor === node && (accepted[instance]?.ballot ?? -1) < ballots.at(-1)!;
  });
  if (next.broken === undefined && forgotten) {
    const [what, ballots] = forgotten;
    const broken = {
      code: "acceptance-not-reported",
      sentence: `${node} promised ballot ${ballot}, but did not report what it accepted for ${what.split(" ")[1]} in ballot ${ballots.at(-1)}`,
      subjects: [node],
    };
    return { ...next, broken };
  }
  const known = next.reports[ballot];
  if (!hasProposal(next, ballot) && !known?.[node])
    next = { ...next, reports: withField(next.reports, `${ballot}`, withField(known ?? {}, node, accepted)) };
  if ((next.promised[node] ?? 0) >= ballot) return next;
  return { ...next, promised: withField(next.promised, node, ballot) };
}

function accepts(state: Ballots, node: NodeId, { ballot, values }: Phase2b): Ballots {
  let next = state;
  for (const [instance, value] of Object.entries(values)) next = accepting(next, node, instance, { ballot, value });
  return next;
}

/** Rule 4: an acceptor accepts only what was proposed, and nothing in a lower ballot than it has promised. */
function accepting(state: Ballots, node: NodeId, instance: NodeId, { ballot, value }: Accepted): Ballots {
  if (state.broken !== undefined) return state;
  const says = `${node} reported that it had accepted ${value} for ${instance} in ballot ${ballot}`;
  if (state.proposed[`${instance} ${ballot}`] !== value)
    return {
      ...state,
      broken: {
        code: "value-not-proposed",
        sentence: `${says}, but that value was never proposed in that ballot`,
        subjects: [node],
      },
    };
  const what = `${node} ${instance}`;
  const ballots = state.accepted[what] ?? [];
  if (ballots.includes(ballot)) return state;
  const promised = state.promised[node] ?? 0;
  if (ballot < promised)
    return {
      ...state,
      broken: {
        code: "promise-broken",
        sentence: `${says}, after it had promised ballot ${promised}`,
        subjects: [node],
      },
    };
  const all = [...ballots, ballot].sort((one, other) => one - other);
  return { ...state, accepted: withField(state.accepted, what, all) };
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
  const monitor = monitors.get(acceptors) ?? followBallots(acceptors);
  monitors.set(acceptors, monitor);
  return lasting(always("the rules of the ballots", monitor, ({ broken }) => broken));
}
