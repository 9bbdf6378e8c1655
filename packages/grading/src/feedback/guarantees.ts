/**
 * Internal: the guarantees of the shared properties in plain words, by the name of the property. An exercise states
 * those of its own in `exercise.json`. A guarantee says what must hold, and nothing about the bug, so it suits a hunt,
 * and a failure whose run doesn't show which rule is broken.
 */
export const guarantees: Readonly<Record<string, string>> = {
  // Retries.
  "no effect twice": "Nothing is done twice: in particular, the shop ships each order only once.",
  "repeats only after waiting": "The customer resends an order only after waiting in vain for its receipt.",

  // Any protocol.
  "never stops sending": "No node floods the network with ever more messages.",

  // The rules of the simulated world.
  "handler-threw": "A handler doesn't throw.",
  "missing-handler": "A node has a handler for everything that it can receive.",
  "plain-data": "Messages, log records and emitted values are plain data.",
  "too-large": "A node's messages, records and state stay within the checker's limits.",
  "invalid-argument": "A node calls the methods of its context only with valid arguments.",
  "missing-reply": "The handler of a call returns a reply.",
  "real-world": "A node gets time, randomness and I/O only from its context.",
  "unknown-node": "A node sends only to nodes that exist.",
  "endless-loop": "Every handler returns.",
  "never-settles": "Whatever a handler awaits eventually settles.",
  nondeterminism: "The same events always lead a node to do the same things.",
  "never-stops-sending": "No node floods the network with ever more messages.",
  "outside-handler": "A node uses its context only while one of its handlers runs.",

  // Atomic commit.
  "AC4 all Yes and no failure commits": "If every participant votes Yes and nothing fails, the transaction commits.",
  "a commit by every process": "Every node that can commit eventually does.",
  "an abort by every process": "Every node that can abort eventually does.",
  "commit is chosen": "A node commits only if `prepared` is chosen for every resource manager.",
  "one value an instance": "Each instance chooses at most one value.",
  "AC1 agreement": "All nodes that decide reach the same decision.",
  "AC2 finality": "A node never changes its decision.",
  "second-decision": "A node never changes its decision.",
  "AC3 a No forbids commit": "The transaction commits only if every participant voted Yes.",
  "a decision by every process": "Every node eventually decides.",
  "a decision by every process that is up": "Every node that is up eventually decides.",
  "non-blocking": "A node that is up can always reach a decision, without waiting for a failure to be repaired.",
  "announces its own decision": "A node that has decided never announces the other outcome.",
  "one story": "The coordinator never announces two different decisions.",
  "an ack of every decision": "Every decision that is sent is eventually acknowledged.",
  "a first No stands": "If a participant's first vote is No, the transaction doesn't commit.",
  "constant vote": "A participant never votes both Yes and No.",
  "silent once acknowledged": "The coordinator stops sending its decision once everyone has acknowledged it.",
  "silence at the end": "A node that has nothing left to wait for stops sending messages.",
  uncertainty: "A participant that has voted Yes doesn't decide until it's told the outcome.",
  "forced writes": "A node forces its log no more often than the protocol requires.",
  "the outcome at every node that can ask a node that is not in doubt":
    "A node learns the outcome if it can ask a node that isn't in doubt.",
  "pre-commit settles": "No node aborts after the pre-commit has been sent, and none commits before.",
  "no timeout without a failure": "As long as every node is up, nobody needs a timeout to decide.",
  cost: "A commit takes no more messages, delays and forced writes than the protocol requires.",

  // Transactions and isolation.
  "strict serializability":
    "The committed transactions have the same effect as if they had run one after another, in an order that respects real time.",
  "the release of every lock of an ended transaction": "When a transaction ends, all its locks are released.",
  serializability: "The committed transactions have the same effect as if they had run one after another.",

  // Sagas.
  "saga guarantee": "A saga either completes its steps once each and in order, or compensates them in reverse order.",
  "an end without leftovers": "No saga is left half done.",
  "truthful end": "A saga reports that it's completed or compensated only if that is true.",
  "a final status for every saga": "Every saga eventually reports a final status.",
  "one truth": "No reader sees an order's status go back.",

  // Idempotency.
  "exactly once in effect": "Each charge and each refund takes effect at most once, however often it's requested.",

  // Snapshots.
  "snapshot isolation": "Each transaction reads one snapshot plus its own writes, and no update is lost.",
};

/** A property's guarantee in the exercise's own words, or else in the shared ones. */
export function findGuarantee(
  exercise: { readonly guarantees?: Readonly<Record<string, string>> | undefined },
  property: string,
): string | undefined {
  return exercise.guarantees?.[property] ?? guarantees[property];
}
