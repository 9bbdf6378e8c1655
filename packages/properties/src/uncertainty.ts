/**
 * The uncertainty period: a participant is in doubt from its Yes vote until it learns the outcome, and may not decide
 * unilaterally during that time. With cooperative termination, it can learn the decision from any node that knows it.
 * [BHG87 ch. 7] These properties refer to message types, so they apply only where an exercise fixes those types.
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
import {
  is,
  leavesStableRecord,
  listNodes,
  type MakeGoal,
  makeDiagnosedGoal,
  withMember,
  withoutMember,
} from "./monitor-parts.ts";

interface Uncertainty {
  /** Nodes that have voted Yes and have not been told the outcome. */
  readonly inDoubt: readonly NodeId[];
  /** Nodes that have been told the outcome. They may vote Yes again, but are no longer in doubt. */
  readonly told: readonly NodeId[];
  /** The node that decided while in doubt. */
  readonly unilateral?: NodeId;
}

const uncertainty: Monitor<Uncertainty> = {
  name: "uncertainty",
  watches: ["send", "deliver", "decide"],
  initial: () => ({ inDoubt: [], told: [] }),
  observe: (state, event) => {
    const { node } = event;
    const wasInDoubt = state.inDoubt.includes(node);
    const inDoubt = withoutMember(state.inDoubt, node);
    const told = withMember(state.told, node);
    if (event.kind === "send" && !state.told.includes(node) && is(event.message, { type: "vote", vote: "yes" }))
      return { ...state, inDoubt: withMember(inDoubt, node) };
    if (event.kind === "deliver" && is(event.message, { type: "decision" })) return { ...state, inDoubt, told };
    if (event.kind === "decide" && wasInDoubt) return { inDoubt, told, unilateral: node };
    return state;
  },
};

/**
 * A participant that voted Yes does not decide before it is told the decision.
 *
 * @example In a requirement of exercise 02
 * ```ts
 * const result = await explore(coordinatorRecovery({ votes: ["yes"] }), {
 *   faults: { timeouts: 1 },
 *   always: [noDecisionInDoubt],
 * });
 * expect(result).toHold();
 * ```
 */
export const noDecisionInDoubt: Always = always("uncertainty", uncertainty, ({ unilateral }) => {
  if (unilateral === undefined) return undefined;

  return {
    code: "decided-in-doubt",
    sentence: `${unilateral} decided unilaterally, after voting Yes and before learning the outcome`,
    subjects: [unilateral],
  };
});

/** What each node knows of the outcome, and what a crash would erase. */
interface Knowledge {
  /** Nodes that are running. */
  readonly up: readonly NodeId[];
  /** Nodes that have restarted. */
  readonly recovered: readonly NodeId[];
  /** Nodes that have a record on stable storage. */
  readonly remembering: readonly NodeId[];
  /** Nodes that have sent a Yes. */
  readonly votedYes: readonly NodeId[];
  /**
   * Undecided nodes that have been asked to prepare, and haven't sent their vote yet. Each may be holding back a Yes, as
   * in group commit. Its log doesn't tell, because it may keep the vote in memory until it flushes.
   */
  readonly voting: readonly NodeId[];
  /** Nodes that may have voted Yes, and have received the decision but not forced it, so a crash would erase it. */
  readonly forgetful: readonly NodeId[];
  /** Nodes that have decided, and have not forgotten it. */
  readonly decided: readonly NodeId[];
}

const knowledge: Monitor<Knowledge> = {
  name: "knowledge",
  watches: ["start", "restart", "crash", "stable", "compact", "deliver", "send", "decide"],
  initial: () => ({ up: [], recovered: [], remembering: [], votedYes: [], voting: [], forgetful: [], decided: [] }),
  observe: (state, event) => {
    const { kind, node } = event;
    if (kind === "start") return { ...state, up: withMember(state.up, node) };
    if (kind === "restart")
      return { ...state, up: withMember(state.up, node), recovered: withMember(state.recovered, node) };
    if (kind === "crash") return afterCrash(state, node);
    if (leavesStableRecord(event)) return afterStableRecord(state, node);
    if (kind === "decide")
      return { ...state, voting: withoutMember(state.voting, node), decided: withMember(state.decided, node) };
    if (kind === "send" && is(event.message, { type: "vote" })) {
      const votedYes = is(event.message, { vote: "yes" }) ? withMember(state.votedYes, node) : state.votedYes;
      return { ...state, votedYes, voting: withoutMember(state.voting, node) };
    }
    return kind === "deliver" ? afterDelivery(state, event) : state;
  },
};

function afterDelivery(state: Knowledge, { node, message }: Extract<Observed, { kind: "deliver" }>): Knowledge {
  if (state.decided.includes(node)) return state;

  const hasVotedYes = state.votedYes.includes(node);
  if (is(message, { type: "prepare" }) && !hasVotedYes) return { ...state, voting: withMember(state.voting, node) };

  // A vote that survives a crash binds its node, even if the Yes was never sent.
  const mayBeBound = hasVotedYes || state.remembering.includes(node) || state.voting.includes(node);
  const mayForget = is(message, { type: "decision" }) && mayBeBound;
  return mayForget ? { ...state, forgetful: withMember(state.forgetful, node) } : state;
}

function afterStableRecord(state: Knowledge, node: NodeId): Knowledge {
  // A vote that was held back can reach stable storage after the decision has arrived, and isn't a record of it.
  const mayBeVote = !state.remembering.includes(node) && !state.votedYes.includes(node);
  const forgetful = mayBeVote ? state.forgetful : withoutMember(state.forgetful, node);
  return { ...state, remembering: withMember(state.remembering, node), forgetful };
}

function afterCrash(state: Knowledge, node: NodeId): Knowledge {
  const decided = state.forgetful.includes(node) ? withoutMember(state.decided, node) : state.decided;
  return {
    ...state,
    up: withoutMember(state.up, node),
    voting: withoutMember(state.voting, node),
    forgetful: withoutMember(state.forgetful, node),
    decided,
  };
}

/**
 * A node is in doubt if it doesn't know the decision and either has voted Yes or has restarted with a log that may say
 * so. After a restart, it can't know whether its vote was sent.
 */
function isInDoubt({ decided, votedYes, recovered, remembering }: Knowledge, id: NodeId): boolean {
  if (decided.includes(id)) return false;
  return votedYes.includes(id) || (recovered.includes(id) && remembering.includes(id));
}

/** A node that holds back its Yes may wait as if it were in doubt, although it's still free to abort. */
function mayWait(state: Knowledge, id: NodeId): boolean {
  return isInDoubt(state, id) || state.voting.includes(id);
}

/**
 * Every node that is up is a participant in doubt, so no node could answer an inquiry. A participant counts as in doubt
 * from the arrival of `prepare` until it votes No or decides, because it may be holding back a Yes.
 *
 * @param kind `sometimes`, `possible` or `eventually`, which says whether some run or every run must get there
 * @param participants the nodes that vote, and so can be in doubt
 */
export function nobodyCanAnswer(kind: MakeGoal<Knowledge>, participants: readonly NodeId[]): Goal {
  return kind("a state in which every node that is up is in doubt", knowledge, everyNodeUp(participants, mayWait));
}

/**
 * Either every node that is up knows the decision, or all of them are in doubt. As an `eventually`, this is what
 * cooperative termination guarantees. A Yes that is held back doesn't count here, so its participant has to send it in the
 * end, or else decide.
 *
 * @param kind `sometimes`, `possible` or `eventually`, which says whether some run or every run must get there
 * @param participants the nodes that vote, and so can be in doubt
 */
export function everybodyLearnsIfOneCanAnswer(kind: MakeGoal<Knowledge>, participants: readonly NodeId[]): Goal {
  const isStuck = everyNodeUp(participants, isInDoubt);
  const listUninformed = ({ up, decided }: Knowledge) => up.filter((id) => !decided.includes(id));
  return makeDiagnosedGoal(
    kind,
    "the outcome at every node that can ask a node that is not in doubt",
    knowledge,
    (state) => isStuck(state) || listUninformed(state).length === 0,
    (state) => {
      const ids = listUninformed(state);
      return {
        code: "outcome-not-learned",
        sentence: `${listNodes(ids)} never ${ids.length === 1 ? "learns" : "learn"} the outcome, although a running node is not in doubt`,
        nodes: ids,
      };
    },
  );
}

/** Some node is up, and each such node is a participant that passes the test. */
function everyNodeUp(participants: readonly NodeId[], test: typeof isInDoubt): (state: Knowledge) => boolean {
  return (state) => state.up.length > 0 && state.up.every((id) => participants.includes(id) && test(state, id));
}

interface Inquiries {
  /** Nodes that have decided since they last started. */
  readonly knowing: readonly NodeId[];
  /**
   * Pairs of a node that owes a reply and the node that asked, separated by a newline because names may contain spaces.
   */
  readonly owing: readonly string[];
}

/**
 * A node that has decided replies to every inquiry, including duplicates, unless it crashes.
 *
 * @param question the type of message that asks for the decision
 * @param answers the types of messages that can carry it
 */
export function answersOnceDecided(question: string, answers: readonly string[]): Goal {
  const inquiries: Monitor<Inquiries> = {
    name: "inquiries",
    watches: ["crash", "decide", "deliver", "send"],
    initial: () => ({ knowing: [], owing: [] }),
    observe: (state, event) => {
      const { kind, node } = event;
      const { knowing, owing } = state;
      if (kind === "decide") return knowing.includes(node) ? state : { ...state, knowing: withMember(knowing, node) };
      if (kind === "crash")
        return { knowing: withoutMember(knowing, node), owing: owing.filter((key) => !key.startsWith(`${node}\n`)) };
      if (kind === "deliver" && is(event.message, { type: question }) && knowing.includes(node))
        return { ...state, owing: withMember(owing, `${node}\n${event.from}`) };
      const isReply = kind === "send" && owing.length > 0 && answers.some((type) => is(event.message, { type }));
      return isReply ? { ...state, owing: withoutMember(owing, `${node}\n${event.to}`) } : state;
    },
  };
  return eventually(
    `the answer to every ${question} that reached a node that knows the decision`,
    inquiries,
    ({ owing }) => owing.length === 0,
    ({ owing }) => {
      const [node = "", asker] = owing[0]?.split("\n") ?? [];
      return {
        code: "inquiry-unanswered",
        sentence: `${node} knows the decision, but never answers the ${question} from ${asker}`,
        nodes: [node],
      };
    },
  );
}

/** A node that has decided answers every `inquiry` with a `decision`. */
export const everyInquiryAnswered: Goal = answersOnceDecided("inquiry", ["decision"]);

/** Which nodes send inquiries, and what variations are allowed. */
interface InquiryRules {
  /** The nodes that have to ask. */
  readonly askers: readonly NodeId[];
  /** Other message types that get the same reply as the inquiry. */
  readonly orElse?: readonly string[];
  /** Nodes that send the decision without being asked. */
  readonly mayLeaveOut?: readonly NodeId[];
}

/** One node's inquiries since it last finished asking every other node. */
interface Round {
  readonly unasked: readonly NodeId[];
  readonly questions: number;
}

interface InquiryRounds {
  readonly nodes: readonly NodeId[];
  readonly rounds: Readonly<Record<NodeId, Round | undefined>>;
  /** The message of the violation. */
  readonly broken?: Diagnosis;
}

/** A node may ask the others in any order, and some more often than others, up to this many times each on average. */
const maxInquiriesPerNode = 8;

/**
 * A node that keeps sending inquiries skips no other node, since that one may be the only node that is up and knows the
 * decision.
 *
 * @param question the type of message that asks for the decision
 * @param rules which nodes ask, and the exceptions that they're allowed
 */
export function asksEveryNode(question: string, { askers, orElse = [], mayLeaveOut = [] }: InquiryRules): Always {
  const monitor: Monitor<InquiryRounds> = {
    name: "rounds of questions",
    watches: ["crash", "send"],
    initial: (nodes) => ({ nodes: nodes.filter((id) => !mayLeaveOut.includes(id)), rounds: {} }),
    observe: (state, event) => {
      const { node } = event;
      const withRound = (round?: Round) => ({ ...state, rounds: { ...state.rounds, [node]: round } });
      if (event.kind !== "send") return withRound();
      const isInquiry = is(event.message, { type: question });
      if (!(isInquiry || orElse.some((type) => is(event.message, { type }))) || !askers.includes(node)) return state;
      const before = state.rounds[node] ?? { unasked: withoutMember(state.nodes, node), questions: 0 };
      const round = {
        unasked: withoutMember(before.unasked, event.to),
        questions: before.questions + Number(isInquiry),
      };
      if (round.unasked.length === 0) return withRound();
      const askedCount = state.nodes.length - 1 - round.unasked.length + mayLeaveOut.length;
      if (round.questions <= maxInquiriesPerNode * Math.max(1, askedCount)) return withRound(round);
      return {
        ...state,
        broken: {
          code: "node-never-asked",
          sentence: `${node} keeps resending its ${question}, but not to ${round.unasked[0]}`,
          subjects: [node],
        },
      };
    },
  };
  return always("asks every node", monitor, ({ broken }) => broken);
}
