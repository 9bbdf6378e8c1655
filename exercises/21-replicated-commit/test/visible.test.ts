/**
 * The visible requirements, in the order of the steps. Group C is the coordinator. The participant group A stores ann
 * and amy, and B stores bob. A group's replicas (A1, A2) run your code and lead in that order, and its log (logA) is
 * provided. A replica that crashes never comes back. A Yes vote is also called a promise.
 *
 * `checkParticipant` runs group A with a scripted coordinator, and `checkStore` runs the listed replicas with a
 * scripted client. Both check `safety` in every schedule, and that each request gets a response. Their last two
 * arguments add faults and further properties. In a script (see `given/script.ts`), a comma joins requests that are
 * sent together, and a semicolon waits for the responses.
 *
 * Timers normally fire only when no message is in flight, as during a script's `pause`. The fault `timeouts` lets them
 * fire early, and `failover("A")` applies it to group A's election timer, so the leader can change at any moment.
 */

import { requirement } from "@workbook/grading";
import { announcesToAll, resolvesDoubts } from "./announcements.ts";
import { grantsFreeKeys, grantsLastTx, lastTx } from "./free-keys.ts";
import { checkLongFaults, checkLongFaultsOfParticipant } from "./outlast.ts";
import { abortsOnlyIfSlow, neverAborts } from "./properties.ts";
import { fuzzParticipant, fuzzStore, fuzzTimeouts, simulateHandovers } from "./random-runs.ts";
import { confirmedReads, replicatedDecision, replicatedOutcome, replicatedYes } from "./replication.ts";
import { checkDeposedLeader, checkParticipant, checkStore, failover } from "./search.ts";
import { listHistories } from "./workloads.ts";

const oneWrite = "prepare T1 ann=1; decide T1; get ann";

/** A duplicate of an append, which can reach the log after later records. */
const lateRecord = { duplicates: { "A1->logA": 1 } };

requirement(
  "a participant votes Yes only once its group's log has the transaction",
  { id: "replicated-yes", points: 8, concept: "replication", mutant: "votes-before-it-replicates", hint: "voting" },
  async (tools) => {
    await checkParticipant(tools, { script: oneWrite, replicas: 1 }, {}, [replicatedYes, neverAborts]);
    await checkParticipant(tools, { script: "prepare T1 ann=1; abort T1; get ann", replicas: 1 });

    // The read shows that T1's decision has been carried out, so its outcome has to be in the log by T2's Yes.
    await checkParticipant(tools, { script: `${oneWrite}; prepare T2 ann=2`, replicas: 1 }, {}, [replicatedOutcome]);

    await checkDeposedLeader(tools, "prepare T1 ann=1");
  },
);

requirement(
  "a key is promised to one transaction at a time",
  { id: "locks", points: 8, concept: "locking", mutant: "locks-after-the-append", hint: "locking" },
  async (tools) => {
    const rivals = "prepare T1 ann=1, prepare T2 ann=2; decide T1";
    await checkParticipant(tools, { script: rivals, replicas: 1 });

    // T2's abort must not release T1's lock.
    const loser = "prepare T1 ann=1; prepare T2 ann=2; decide T2; pause; prepare T3 ann=3; decide T1; get ann";
    await checkParticipant(tools, { script: loser, replicas: 1 });

    const inTurn = "prepare T1 ann=1; prepare T2 amy=2; decide T1; pause; prepare T3 ann=3; decide T2, decide T3";
    await checkParticipant(tools, { script: inTurn, replicas: 1 }, {}, [abortsOnlyIfSlow]);

    // A write needs the lock even if its value is the key's current one, or the same as the holder's.
    const sameValue = "prepare T1 ann=1; decide T1; pause; prepare T2 ann=1; prepare T3 ann=1";
    await checkParticipant(tools, { script: sameValue, replicas: 1 });
  },
);

requirement(
  "a late or duplicate prepare changes no outcome, and leaves no lock behind",
  { id: "late-prepare", points: 8, concept: "idempotency", mutant: "applies-a-late-record", hint: "late-prepare" },
  async (tools) => {
    const duplicated = { script: "prepare T1 ann=1; decide T1; pause; get ann", replicas: 1 };
    await checkParticipant(tools, duplicated, { duplicates: { "coordinator->A1": 1 } }, [replicatedYes, neverAborts]);

    // T2's abort can overtake its prepare, or arrive while that is being replicated.
    await checkParticipant(tools, { script: `prepare T2 ann=2, decide T2; pause; ${oneWrite}`, replicas: 1 });

    // T2's prepare arrives again after its No, while T1 still holds the key.
    const rejected = "prepare T1 ann=1; prepare T2 ann=2; prepare T2 ann=2; decide T1";
    await checkParticipant(tools, { script: rejected, replicas: 1 }, {}, [replicatedYes]);

    // T1's messages arrive again after T2 has overwritten its value.
    const twoWrites = "prepare T1 ann=1; decide T1; pause; prepare T2 ann=2; decide T2; pause";
    await checkParticipant(tools, { script: `${twoWrites}; prepare T1 ann=1, decide T1; get ann`, replicas: 1 });

    // T1 either commits or has its prepare overtaken by its abort, and T2 commits. Afterwards, the key must be free.
    for (const script of listHistories(["committed", "overtaken"], ["committed"]))
      await checkParticipant(tools, { script, replicas: 1 }, {}, [grantsFreeKeys]);
  },
);

requirement(
  "a new leader keeps the promises and the values of the old one",
  { id: "takeover", points: 12, concept: "failover", mutant: "serves-before-it-has-read", hint: "takeover" },
  async (tools) => {
    await checkParticipant(tools, { script: "prepare T1 ann=1; pause; prepare T2 ann=2; decide T1", replicas: 2 });

    // `after: 1` holds the election back until the log has one record.
    await checkParticipant(tools, { script: oneWrite, replicas: 2, after: 1 }, { timeouts: failover("A") });

    // The records of two writers of one key must reach the log in an order that the new leader can replay.
    const handover = "prepare T1 ann=1; decide T1, prepare T2 ann=2; decide T2; pause; get ann";
    await checkParticipant(tools, { script: handover, replicas: 2 });

    // Two writers of one key. The first list has the ways in which T1 ends, and the second those of T2.
    const histories = [
      ...listHistories(["committed"], ["committed", "inDoubt"]),
      ...listHistories(["aborted"], ["inDoubt"]),
    ];
    for (const script of histories)
      await checkParticipant(tools, { script, replicas: 2 }, lateRecord, [grantsFreeKeys]);

    // T2 writes the value that ann already has, but must still be logged. A successor needs T2's prepare record to
    // reject T3, and its outcome record to keep T4's value.
    const unchanged = "prepare T1 ann=1; decide T1; pause; prepare T2 ann=1; pause; prepare T3 ann=3; pause; abort T3";
    const overwritten = `${unchanged}; pause; decide T2; pause; prepare T4 ann=4; decide T4; pause; get ann`;
    await checkParticipant(tools, { script: overwritten, replicas: 2 }, {}, [replicatedYes]);

    // The successor inherits two promises. It has to vote Yes for T2 again, and to keep T3 away from T1's key.
    const twoPromises = "prepare T1 ann=1; prepare T2 amy=2; pause; prepare T2 amy=2; prepare T3 ann=3; decide T1";
    await checkParticipant(tools, { script: twoPromises, replicas: 2 }, {}, [grantsFreeKeys]);

    // The successor learns of an abort only from the log. T1's key is free, and its late prepare doesn't lock it again.
    const aborted = `prepare T1 ann=1; abort T1; pause; prepare T1 ann=1; pause; prepare ${lastTx} ann=99`;
    await checkParticipant(tools, { script: aborted, replicas: 2 }, {}, [grantsLastTx]);

    // A duplicate of `elected` must not wipe out what the successor has promised since the first one.
    const rivals = { script: "prepare T1 ann=1; prepare T2 ann=2; decide T1", replicas: 2 };
    await checkParticipant(tools, rivals, { timeouts: failover("A"), duplicates: { "logA->A2": 1 } });

    // A2 can be deposed before it has read the log.
    const threeLeaders = { script: "prepare T1 ann=1; decide T1", replicas: 3, after: 1 };
    await checkParticipant(tools, threeLeaders, { timeouts: failover("A") });
  },
);

requirement(
  "if nothing fails, the votes determine the decision",
  { id: "votes", points: 8, concept: "two-phase commit (2PC)", mutant: "commits-despite-a-no", hint: "counting" },
  async (tools) => {
    const transfer = "begin T1 ann=70 bob=130; get ann; get bob";
    await checkStore(tools, { script: transfer, replicas: "C1 A1 B1" }, {}, [abortsOnlyIfSlow, announcesToAll]);

    const conflicting = "begin T1 ann=1 bob=1, abandon T2 bob=2";
    await checkStore(tools, { script: conflicting, replicas: "C1 A1 B1" }, {}, [announcesToAll, replicatedDecision]);

    // Neither a duplicate nor a transaction on another key is a reason to abort.
    for (const other of ["T1 ann=1", "T2 amy=2"])
      await checkStore(tools, { script: `begin T1 ann=1, begin ${other}`, replicas: "C1 A1" }, {}, [abortsOnlyIfSlow]);

    // Equal writes don't make two transactions one, and a key can return to an earlier value.
    const backAgain = "begin T1 ann=1; pause; begin T2 ann=2; pause; begin T3 ann=1; get ann";
    await checkStore(tools, { script: backAgain, replicas: "C1 A1" });

    // A repeated `begin` gets the decision again.
    await checkStore(tools, { script: "begin T1 ann=1; begin T1 ann=1", replicas: "C1 A1" });

    // That goes for an abort too, even if the key is free by then.
    await checkStore(tools, { script: "begin T1 ann=1, begin T2 ann=2; begin T2 ann=2", replicas: "C1 A1" });

    // Group A gets its prepare twice, and so votes twice. That says nothing about B.
    const twoGroups = { script: "abandon T1 ann=1 bob=1", replicas: "C1 A1 B1" };
    await checkStore(tools, twoGroups, { duplicates: { "C1->A1": 1 } });
  },
);

requirement(
  "the old and the new leader of the coordinator group announce the same decision",
  { id: "first-wins", points: 10, concept: "commit point", mutant: "announces-its-own-proposal", hint: "deciding" },
  async (tools) => {
    await checkStore(tools, { script: "begin T1 ann=1", replicas: "C1 C2 A1" }, { timeouts: failover("C") });
  },
);

requirement(
  "an append that times out may be lost, may have happened, or may happen later",
  { id: "timeouts", points: 10, concept: "timeouts", mutant: "aborts-when-the-append-times-out", hint: "timeouts" },
  async (tools) => {
    const participant = { script: oneWrite, replicas: 1 };
    await checkParticipant(tools, participant, { drops: { "A1->logA": 1 } }, [replicatedYes]);
    await checkParticipant(tools, participant, { drops: { "logA->A1": 1 } });
    await checkParticipant(tools, participant, { timeouts: { A1: 1 } }, [replicatedYes]);

    const asksTwice = { script: "begin T1 ann=1; begin T1 ann=1", replicas: "C1 A1" };
    await checkStore(tools, asksTwice, { timeouts: { C1: 1 } });

    const asksSuccessor = { script: "begin T1 ann=1; pause; begin T1 ann=1", replicas: "C1 C2 A1" };
    await checkStore(tools, asksSuccessor, { timeouts: { C1: 1 } });
    await checkStore(tools, { script: "begin T1 ann=1", replicas: "C1 A1" }, { drops: { "logC->C1": 1 } });

    // If T1's append times out and T2 gets the key, a successor can find both records, in either order.
    for (const rivals of ["prepare T1 ann=1; prepare T2 ann=2", "prepare T1 ann=1, prepare T2 ann=2"]) {
      const script = `${rivals}; decide T1; pause; prepare T3 ann=3`;
      await checkParticipant(tools, { script, replicas: 2 }, { timeouts: { A1: 1 } });
    }

    await simulateHandovers(tools);
    await checkLongFaultsOfParticipant(tools);
    await fuzzTimeouts(tools);
  },
);

requirement(
  "a deposed leader never reports a stale value",
  { id: "stale-reads", points: 8, concept: "stale reads", mutant: "reads-from-memory", hint: "deposed" },
  async (tools) => {
    await checkParticipant(tools, { script: oneWrite, replicas: 2 }, { timeouts: failover("A") });

    const overlapping = "prepare T1 ann=1; decide T1, get ann, get amy";
    const { todos } = await checkParticipant(tools, { script: overlapping, replicas: 1 }, {}, [confirmedReads]);

    // Skip fuzzing while the code still reaches a `todo()`: a reader could get its response before a run gets that far.
    if (todos.length === 0) await fuzzParticipant(tools);
  },
);

requirement(
  "an inquiry gets the true decision, whichever replica responds",
  { id: "inquiries", points: 8, concept: "presumed abort", mutant: "presumes-abort-from-memory", hint: "inquiries" },
  async (tools) => {
    await checkStore(tools, { script: "begin T1 ann=1, inquire T1", replicas: "C1 A1" });
    await checkStore(
      tools,
      { script: "begin T1 ann=1; inquire T1", replicas: "C1 C2 A1" },
      { timeouts: failover("C") },
    );

    // The votes call for a commit and the inquiry for an abort, so C2 can find both records, in either order.
    const contested = "begin T1 ann=1, inquire T1; pause; inquire T1; pause; begin T1 ann=1";
    await checkStore(tools, { script: contested, replicas: "C1 C2 A1" }, {}, [replicatedDecision]);

    // An inquiry needs a response even if nobody has begun the transaction, or if its prepare is lost.
    await checkStore(tools, { script: "inquire T1; begin T1 ann=1", replicas: "C1 A1" });
    await checkStore(tools, { script: "abandon T1 ann=1, inquire T1", replicas: "C1 A1" }, { drops: { "C1->A1": 1 } });
  },
);

requirement(
  "any one leader can die for good, and no key stays locked",
  { id: "non-blocking", points: 10, concept: "blocking", mutant: "never-inquires", hint: "in-doubt" },
  async (tools) => {
    const script = "abandon T1 ann=1; pause; get ann";
    await checkStore(tools, { script, replicas: "C1 C2 A1" }, { crashes: { C1: 1 } });
    await checkStore(tools, { script, replicas: "C1 A1 A2" }, { crashes: { A1: 1 } });

    // A vote never arrives, and no client comes back.
    const forgotten = { script: "abandon T1 ann=1 bob=1", replicas: "C1 A1 B1" };
    await checkStore(tools, forgotten, { drops: { "C1->B1": 1 } }, [resolvesDoubts]);
    await checkLongFaults(tools);
    await fuzzStore(tools);
  },
);
