/**
 * Internal: each guarantee in plain words, by the name of its property. It says what must hold, and nothing about the bug, so it suits a hunt,
 * and a failure whose run doesn't show which rule is broken.
 */
export const guarantees: Readonly<Record<string, string>> = {
  // The warm-up.
  "no effect twice": "Nothing is done twice: in particular, the shop ships each order only once.",
  "the shipping of each order": "Every order is eventually shipped.",
  "repeats only after waiting": "The customer resends an order only after waiting in vain for its receipt.",
  "received only after shipped": "The customer counts an order as received only after the shop has shipped it.",
  "the receipt for every order that arrived": "Every order that reaches the shop is answered with a receipt.",

  // Atomic commit.
  "AC1 agreement": "All nodes that decide reach the same decision.",
  "AC2 finality": "A node never changes its decision.",
  "second-decision": "A node never changes its decision.",
  "AC3 a No forbids commit": "The transaction commits only if every participant voted Yes.",
  "a decision by every process": "Every node eventually decides.",
  "a decision by every process that is up": "Every node that is up eventually decides.",
  "a decision by every participant that is sent one": "A participant that receives the decision decides too.",
  "non-blocking": "A node that is up can always reach a decision, without waiting for a failure to be repaired.",
  "one story": "The coordinator never announces two different decisions.",
  "an ack of every decision": "Every decision that is sent is eventually acknowledged.",
  "a first No stands": "If a participant's first vote is No, the transaction doesn't commit.",
  "kept promise": "A participant that has voted Yes doesn't vote No, unless it has aborted since.",
  "constant vote": "A participant never votes both Yes and No.",
  "silent once acknowledged": "The coordinator stops sending its decision once everyone has acknowledged it.",
  "silence at the end": "A node that has nothing left to wait for stops sending messages.",
  uncertainty: "A participant that has voted Yes doesn't decide until it's told the outcome.",
  "forced writes": "A node forces its log no more often than the protocol requires.",
  "the `end` record after a commit": "After a commit, the coordinator eventually writes its end record.",
  "the answer to every inquiry that reached a node that knows the decision":
    "A node that knows the decision answers every inquiry about it.",
  "the outcome at every node that can ask a node that is not in doubt":
    "A node learns the outcome if it can ask a node that isn't in doubt.",
  "pre-commit settles": "No node aborts after the pre-commit has been sent, and none commits before.",
  "no timeout without a failure": "As long as every node is up, nobody needs a timeout to decide.",
  "abort at once": "The coordinator aborts as soon as it receives a No vote.",
  "the abort of a participant that has promised nothing": "A participant that hasn't voted Yes can always abort.",
  election: "Only the lowest active node leads the termination protocol.",
  "stable in time": "After a crash, a node still knows its Yes vote and its decision.",
  "an end of the questions": "A node that has decided stops asking the others for their states.",
  "the stateReply for every stateRequest that arrived": "A node that is asked for its state replies.",
  cost: "A commit takes no more messages, delays and forced writes than the protocol requires.",
  "the rules of the ballots": "In every ballot, the nodes promise, propose and accept only what Paxos allows.",

  // Transactions and isolation.
  "the end of every client's transactions": "Every client eventually finishes its transactions.",
  "the release of every lock of an ended transaction": "When a transaction ends, all its locks are released.",
  "first committer wins": "If two concurrent transactions write the same key, only the first to commit succeeds.",
  "snapshot reads": "A transaction reads from its snapshot and its own writes, and from nothing else.",
  serializability: "The committed transactions have the same effect as if they had run one after another.",

  // Sagas.
  "saga guarantee": "A saga either completes its steps in order, or compensates them in reverse order.",
  "an end without leftovers": "No saga is left half done.",
  "truthful end": "A saga reports that it's completed or compensated only if that is true.",
  "a final status for every saga": "Every saga eventually reports a final status.",
  "the end of every saga": "Every saga eventually ends.",
  "the end of every order": "Every order eventually ends.",
  "a cancellation is heeded": "Shipping never ships an order after it has heard of its cancellation.",
  "no order is cancelled without need": "An order is canceled only if there is a reason to cancel it.",
  "right status": "Every status is true when it's sent, and a saga's status never goes back.",
  "a saga that is given up is over": "Nothing more is sent for a saga after its dead letter.",
  "every attempt is made": "A saga is given up only after all its attempts have been made.",
  "an all-or-nothing result of every order": "Every order ends up either fully done or fully undone.",
  "a given reason": "An order is reported as failed only for a reason that a service gave.",
  "nothing ships unpaid": "An order that is shipped is paid for.",
  "true words": "The status that is reported for an order is true.",
  "as ordered": "Everything that is done for an order matches the order.",
  "no money that is not there": "No balance ever becomes negative.",
  "earned refusals": "A service rejects a request only if it can't be fulfilled.",
  "one truth": "No reader sees an order's status go back.",
  "the first answer stands": "A repeated request gets the same answer as the first time.",

  // Idempotency.
  "an answer to each request that arrived": "Every request that reaches the receiver is eventually answered.",
  "the same true answer": "Every answer is true when it's sent, stays true, and is the same each time.",
  "every payment withdrawn": "Every payment that the sender gives up on is eventually withdrawn.",
  "exactly once in effect": "A charge takes effect at most once, however often it's requested.",
  "truthful outcome": "The outcome that is reported for a payment is true, and stays true.",
  "no conflict": "A request gets a conflict only while an earlier one with its key is still in progress.",
  "the bank's receipts": "Every answer agrees with what the bank has actually done.",
  "the right money": "The ledger records each charge with the amount and the account that were requested.",
  "the list of payments": "The sender reports for each payment only the outcome that it has been told.",
  "patience with each payment": "The sender gives up on a payment only after it has retried often enough.",

  // The outbox.
  "the order of each key": "The consumer applies the rows of each key in order.",
  "no row is lost": "Every committed row is eventually applied.",
  "each effect once": "The consumer applies each row only once.",
  "the outbox is cleaned up": "Every row is eventually deleted from the outbox.",

  // Durable execution.
  replay: "An activity whose result the workflow has received is never sent again.",
  "version marks": "A workflow goes on only while its code agrees with the patch markers in its history.",
  agreement: "A workflow goes on only while its code agrees with its history.",
  "the end": "A workflow ends only where its history ends, and its result never changes.",
  "a true outcome": "The outcome that is reported for an order is true.",
  "one key a step": "A step keeps its idempotency key, however often it's sent.",
  "one charge": "The customer is charged only once for an order.",

  // Percolator.
  "a right total": "The auditor always finds a total of 200.",
  atomicity: "A transaction sees all of another transaction's writes, or none of them.",
  "snapshot isolation": "Each transaction reads one snapshot plus its own writes, and no update is lost.",
  "every client finishes": "Every client that is up eventually finishes its transactions.",
  "no needless abort": "A transaction aborts only if another one conflicts with it.",
  "a retry commits": "A writer that keeps retrying eventually commits.",
};
