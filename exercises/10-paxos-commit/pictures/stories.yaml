# The titles and captions of this lesson's figures.

a-majority-remembers:
  title: A vote counts once a majority has stored it
  scenes:
    0 rm1 starts: >
      **Ann's database, rm1, votes Yes** (`prepared`). Two of the three acceptors store the vote, so it's chosen: it can't change now.
    3 l0 receives: >
      **The leader finds out.** rm1 asks it to run the commit. A majority reports the vote (`phase2b`), so the leader commits.
    6 rm1 receives: >
      **It announces the outcome,** without logging anything. Any other leader could ask the acceptors.
  spans:
    rm1 0-6: in doubt
  groups:
    acceptors: [a1, a2, a3]
    leader: [l0]
  labels:
    phase2a b0 rm1=prepared: phase2a prepared
    phase2b b0 rm1=prepared: phase2b

another-leader-finishes:
  title: The vote outlives its leader
  scenes:
    0 rm1 starts: >
      **A majority stores rm1's vote** in the first attempt, ballot 0 (`b0`). But the first leader has crashed, so nobody knows that.
    4 l1 times out: >
      **Phase 1: a new leader asks.** It starts ballot 1. Any majority includes a1 or a2, so it's sure to find the
      vote.
    11 a1 receives: >
      **Phase 2: it proposes what it found.** Two acceptors accept `prepared` again, now in ballot 1.
    14 decides to commit: >
      **The transaction commits,** and the first leader is still down.
  skip: [7, 10]
  spans:
    rm1 0-15: in doubt
  groups:
    acceptors: [a1, a2, a3]
    leaders: [l0, l1]
  labels:
    phase1b b1 nothing: phase1b nothing
    phase1b b1 rm1=prepared@b0: phase1b prepared@b0
    phase2a b0 rm1=prepared: phase2a prepared
    phase2a b1 rm1=prepared: phase2a prepared
    phase2b b0 rm1=prepared: phase2b
    phase2b b1 rm1=prepared: phase2b

quorum-of-f-three-ballots:
  title: One copy of a vote isn't enough
  scenes:
    0 rm1 starts: >
      **Only a1 has the vote.** The copy for a2 is still in flight, and may never arrive.
    2 decides to commit: >
      **The leader commits too soon.** If it and a1 fail now, the next leader finds no vote at a2 or a3, and aborts.
  groups:
    acceptors: [a1, a2, a3]
    leader: [l0]
  labels:
    beginCommit: ""
    phase2a b0 rm1=prepared: phase2a prepared
    phase2b b0 rm1=prepared: phase2b

accepts-what-it-promised-not-to-three-ballots:
  title: An acceptor's answer goes out of date
  scenes:
    0 rm1 starts: >
      **The vote is slow.** The leader times out and starts ballot 1. a1 replies that it has accepted nothing.
    3 a1 receives: >
      **Then a1 accepts the vote.** If a2 does too, `prepared` is chosen. Yet the leader may hear "nothing" from a1
      and a3, and go on to abort.
  groups:
    acceptors: [a1, a2, a3]
    leader: [l0]
  labels:
    beginCommit: ""
    phase1b b1 nothing: phase1b nothing
    phase2a b0 rm1=prepared: phase2a prepared
    phase2b b0 rm1=prepared: phase2b

aborts-what-was-prepared-three-ballots:
  title: The leader ignores a vote that may be chosen
  scenes:
    0 rm1 starts: >
      **a1 accepts the vote,** `prepared`, in ballot 0.
    2 l0 times out: >
      **The leader starts ballot 1.** a1 reports the vote, and a2 reports nothing. a3 doesn't reply.
    6 proposes: >
      **The leader proposes to abort.** For all it knows, a3 has the vote too, and another leader has already
      committed.
  groups:
    acceptors: [a1, a2, a3]
    leader: [l0]
  labels:
    beginCommit: ""
    phase1b b1 nothing: phase1b nothing
    phase1b b1 rm1=prepared@b0: phase1b prepared@b0
    phase2a b0 rm1=prepared: phase2a prepared
    phase2a b1 rm1=aborted: phase2a aborted
    phase2b b0 rm1=prepared: phase2b

picks-the-lowest-ballot:
  title: The older of two values is the wrong one
  scenes:
    0 rm1 starts: >
      **Ballot 0.** Only a1 accepts `prepared`.
    2 l0 times out: >
      **Ballot 1.** a2 and a3 report nothing, so the leader rightly proposes `aborted`. a2 accepts it.
    8 l0 times out: >
      **Ballot 2.** a1 reports `prepared` from ballot 0, and a2 reports `aborted` from ballot 1.
    12 proposes: >
      **The leader picks the older value.** But a3 may have accepted `aborted` too, and then that's chosen.
  groups:
    acceptors: [a1, a2, a3]
    leader: [l0]
  labels:
    beginCommit: ""
    phase1b b1 nothing: phase1b nothing
    phase1b b2 rm1=aborted@b1: phase1b aborted@b1
    phase1b b2 rm1=prepared@b0: phase1b prepared@b0
    phase2a b0 rm1=prepared: phase2a prepared
    phase2a b1 rm1=aborted: phase2a aborted
    phase2a b2 rm1=prepared: phase2a prepared
    phase2b b0 rm1=prepared: phase2b
    phase2b b1 rm1=aborted: phase2b

waits-for-every-manager:
  title: The leader waits for a vote that will never come
  scenes:
    0 rm1 starts: >
      **Only rm1's vote gets out.** rm2 crashes before it can send its own.
    5 l1 times out: >
      **A new leader takes over.** The promises report rm1's vote, and nothing for rm2. So it proposes nothing.
    12 l0 times out: >
      **It asks again, forever.** rm1 keeps its locks, although every acceptor and leader is up.
  lanes: [rm1, rm2, a1, a2, l0, l1]
  skip: [13-18]
  spans:
    rm1 0-: in doubt
  groups:
    two of three acceptors: [a1, a2]
    leaders: [l0, l1]
    resource managers: [rm1, rm2]

asks-once:
  title: The outcome is settled, but rm2 never hears it
  scenes:
    0 rm1 starts: >
      **Both votes are chosen.** These acceptors report the two together, as yours will in step 7.
    7 l0 receives: >
      **The leader commits,** but the network loses its message to rm2.
    11 rm2 times out: >
      **rm2 doesn't ask.** Nobody else knows that it's still waiting, so it keeps its locks forever.
  spans:
    rm2 4-: in doubt
  groups:
    acceptors: [a1, a2, a3]
    leader: [l0]
    resource managers: [rm1, rm2]

logs-each-instance:
  title: Two votes cost the acceptor two writes
  scenes:
    0 rm1 starts: >
      **The first vote.** a1, the only acceptor here, forces it to disk immediately.
    2 l0 receives: >
      **The second vote.** a1 forces its log again. That makes four forced writes in all, where two-phase commit needs
      three.
  groups:
    acceptor: [a1]
    leader: [l0]
    resource managers: [rm1, rm2]

free-leader-proposes-prepared-slow-vote:
  title: A leader makes up a Yes
  scenes:
    0 rm1 starts: >
      **rm1 aborts,** but its vote is slow.
    1 l1 times out: >
      **The leader finds no vote,** and proposes `prepared`.
    6 a1 receives: >
      **That value is chosen.** The leader commits a transaction that rm1 has rolled back.
  groups:
    acceptors: [a1, a2, a3]
    leaders: [l0, l1]
  labels:
    beginCommit: ""
    phase1b b1 nothing: phase1b nothing
    phase2a b0 rm1=aborted: phase2a aborted
    phase2a b1 rm1=prepared: phase2a prepared
    phase2b b1 rm1=prepared: phase2b

one-abort-is-enough:
  title: An accepted value can still be overruled
  scenes:
    0 rm1 starts: >
      **Ballot 0.** Only a1 accepts `prepared`.
    2 l1 times out: >
      **Ballot 1.** One leader misses that vote, and proposes `aborted`. It aborts as soon as a3 has accepted.
    9 l0 times out: >
      **Ballot 2.** Another leader hears from a1 and a2, so it finds only `prepared`.
    14 a1 receives: >
      **That value is chosen.** This leader commits, although the other has aborted.
  groups:
    acceptors: [a1, a2, a3]
    leaders: [l0, l1]
  labels:
    beginCommit: ""
    phase1b b1 nothing: phase1b nothing
    phase1b b2 nothing: phase1b nothing
    phase1b b2 rm1=prepared@b0: phase1b prepared@b0
    phase2a b0 rm1=prepared: phase2a prepared
    phase2a b1 rm1=aborted: phase2a aborted
    phase2a b2 rm1=prepared: phase2a prepared
    phase2b b0 rm1=prepared: phase2b
    phase2b b1 rm1=aborted: phase2b
    phase2b b2 rm1=prepared: phase2b

aborts-on-silence:
  title: A leader that heard nothing contradicts a commit
  scenes:
    0 rm1 starts: >
      **Both votes are chosen** as `prepared`.
    9 l0 receives: >
      **The leader commits,** and both resource managers follow.
    13 l1 times out: >
      **The other leader aborts.** It has heard nothing, and didn't ask the acceptors.
  lanes: [rm1, rm2, a1, a2, l0, l1]
  groups:
    two of three acceptors: [a1, a2]
    leaders: [l0, l1]
    resource managers: [rm1, rm2]

# The figures of docs/COMPARISON.md.

compare-no-fault:
  title: "Paxos Commit stores the votes on a majority"
  scenes:
    0 rm1 starts: >
      **Both vote Yes** (`prepared`). They tell the acceptors, which store the votes and report them to the leader.
    8 decides to commit: >
      **Two of three are enough.** The leader announces the commit. It logs nothing, because the outcome follows from
      the stored votes.
  spans: { rm1 0-9: locked, rm2 4-10: locked }
  lanes: [l0, a1, a2, a3, rm1, rm2]
  groups: { leader: [l0], acceptors: [a1, a2, a3], participants: [rm1, rm2] }
  labels:
    phase2a b0 rm1=prepared: prepared
    phase2a b0 rm2=prepared: prepared
    phase2b b0 rm1,rm2=prepared: phase2b

compare-refusal:
  title: "Paxos Commit can't outvote a No"
  scenes:
    0 rm1 starts: >
      **rm2 votes No** (`aborted`), and aborts right away. The acceptors store that vote like any other.
    8 decides to abort: >
      **rm1 rolls back.** The majority only remembers the votes. A commit still takes a Yes from every participant.
  spans: { rm1 0-9: locked }
  skip: [10]
  lanes: [l0, a1, a2, a3, rm1, rm2]
  groups: { leader: [l0], acceptors: [a1, a2, a3], participants: [rm1, rm2] }
  labels:
    phase2a b0 rm1=prepared: prepared
    phase2a b0 rm2=aborted: aborted
    phase2b b0 rm1=prepared, rm2=aborted: phase2b

compare-crash:
  title: "Paxos Commit carries on, and commits"
  scenes:
    0 rm1 starts: >
      **Both vote Yes** (`prepared`), and two of the three acceptors store the votes.
    8 crashes: >
      **The leader crashes** just before the last report arrives.
    9 times out: >
      **The second leader takes over.** Any majority includes a1 or a2, so it finds both votes, and has them accepted
      again.
    19 decides to commit: >
      **Both commit.** That would be safe even if the first leader were only slow, since it would learn the same votes.
  spans: { rm1 0-20: locked, rm2 4-21: locked }
  skip: [12, 15]
  notes: { 9: "" }
  lanes: [l0, l1, a1, a2, a3, rm1, rm2]
  groups: { leaders: [l0, l1], acceptors: [a1, a2, a3], participants: [rm1, rm2] }
  labels:
    phase2a b0 rm1=prepared: prepared
    phase2a b0 rm2=prepared: prepared
    phase2b b0 rm1,rm2=prepared: phase2b
    phase1a b1: phase1a
    phase1b b1 rm1=prepared@b0, rm2=prepared@b0: phase1b
    phase2a b1 rm1,rm2=prepared: phase2a
    phase2b b1 rm1,rm2=prepared: phase2b

compare-partition:
  title: "Paxos Commit makes the minority wait"
  scenes:
    0 rm1 starts: >
      **Both vote Yes** (`prepared`), and two of the three acceptors store the votes.
    8 decides to commit: >
      **The decision reaches only rm1,** which commits.
    end: >
      **rm2 keeps its locks.** With a leader and two acceptors on its side, it could finish. Alone, it has to wait.
  spans: { rm1 0-10: locked, rm2 4-: locked }
  skip: [11]
  ending: stuck
  lanes: [l0, a1, a2, a3, rm1, rm2]
  groups: { leader: [l0], acceptors: [a1, a2, a3], participants: [rm1, rm2] }
  labels:
    phase2a b0 rm1=prepared: prepared
    phase2a b0 rm2=prepared: prepared
    phase2b b0 rm1,rm2=prepared: phase2b
