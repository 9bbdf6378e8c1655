finishes-after-a-crash:
  title: The decision outlives the crash
  scenes:
    0 coordinator starts: >
      **p1 saves its Yes** to disk, and only then sends it.
    2 coordinator receives a Yes vote: >
      **The coordinator logs the commit,** and crashes before it can tell anyone. p1 has to wait.
    3 coordinator restarts: >
      **The log remembers.** The coordinator restarts, finds the commit, and sends it. After p1's `ack`, it can forget
      the transaction.
  spans: { p1 1-4: in doubt }
  records: [1, 2]
  notes: { 5: forgets }

tells-before-it-remembers:
  title: A decision that's sent but not logged
  scenes:
    0 coordinator starts: >
      **p1 votes Yes.**
    2 coordinator receives a Yes vote: >
      **The coordinator sends the commit,** and crashes before it logs it. The message still arrives, and p1 commits.
    4 coordinator restarts: >
      **The coordinator restarts** with an empty log, and aborts a transaction that p1 has committed.
  spans: { p1 1-3: in doubt }

votes-before-it-forces:
  title: A Yes that leaves before it's on disk
  scenes:
    0 coordinator starts: >
      **The coordinator asks for a vote.**
    1 p1 receives a prepare request: >
      **p1 sends its Yes, and only then logs it.** If it crashed in between, it would forget its promise, and could
      abort while the coordinator commits.
  records: [1]

late-yes-reopens:
  title: A vote from before the crash arrives after it
  scenes:
    0 coordinator starts: >
      **p1 votes Yes,** but the vote is slow.
    2 coordinator crashes: >
      **The coordinator crashes and restarts.** It finds no decision in its log, so it aborts.
    4 coordinator receives a Yes vote: >
      **The old Yes arrives.** The coordinator counts it, and tries to commit what it has just aborted.
  records: [4]

asks-the-coordinator-alone:
  title: p1 keeps asking the one node that can't answer
  scenes:
    1 coordinator starts: >
      **The coordinator crashes** after asking only p1, which votes Yes.
    5 p2 times out waiting for the prepare request: >
      **p2 aborts.** It's free to, because it hasn't voted. Now nobody can commit.
    6 p1's “inquiry” timer fires: >
      **p1 waits needlessly.** It asks only the coordinator, although p2 could tell it.
  spans: { p1 4-: in doubt }
  notes: { 5: times out, 6: times out }

forgets-before-every-ack:
  title: A commit that's forgotten too soon becomes an abort
  scenes:
    0 coordinator starts: >
      **Both vote Yes,** and the coordinator commits.
    5 p1 receives the commit decision: >
      **One `ack` is enough for this coordinator.** It writes `end`, and forgets the commit.
    7 p2 crashes: >
      **p2 misses the decision,** because it's down. It restarts in doubt, and asks.
    9 coordinator receives an inquiry: >
      **No commit record means abort.** So p2 aborts what p1 has committed.
  spans: { p2 2-10: in doubt }
  notes: { 6: forgets }

forces-every-vote:
  title: Three waits for the disk, where one would do
  scenes:
    0 coordinator starts: >
      **Each participant forces its Yes.** That's a promise, so it has to.
    3 coordinator receives a Yes vote: >
      **The coordinator forces three records:** both votes, and the commit. Only the last is needed. If a crash erased
      the votes, it could just abort.
  records: [3, 4]

acknowledges-before-it-remembers:
  title: An ack is a promise not to ask again
  scenes:
    0 coordinator starts: >
      **The coordinator commits.**
    3 p1 receives the commit decision: >
      **p1 acknowledges, and crashes** before it logs the decision. The coordinator forgets the commit.
    5 p1 restarts: >
      **p1 restarts in doubt, and asks.** With no commit on record, the coordinator replies `abort`, and p1 aborts a
      committed transaction.
  notes: { 4: forgets }

presumes-commit-without-a-record-missed-no:
  title: An empty log can hide a No
  scenes:
    0 coordinator starts: >
      **p1 votes No, and aborts.** The coordinator crashes before the vote arrives.
    3 coordinator restarts: >
      **The coordinator restarts** with an empty log, and commits what p1 has aborted.

# The figures of docs/COMPARISON.md.

compare-no-fault:
  title: "Two-phase commit takes two rounds"
  scenes:
    0 coordinator starts: >
      **Both vote Yes,** and keep their rows locked until they learn the outcome.
    4 decides to commit: >
      **The coordinator decides.** It logs the commit, and tells both participants, which release their locks.
  spans: { p1 1-5: locked, p2 2-6: locked }

compare-refusal:
  title: "Two-phase commit aborts without a trace"
  scenes:
    0 coordinator starts: >
      **p2 votes No.** It can abort right away, because nobody can commit without its Yes.
    4 decides to abort: >
      **p1 rolls back.** Its changes were never committed, so no other transaction has seen them.
  spans: { p1 1-5: locked }

compare-crash:
  title: "Two-phase commit blocks"
  scenes:
    0 coordinator starts: >
      **Both vote Yes,** and keep their rows locked until they learn the outcome.
    4 crashes: >
      **The coordinator crashes** just before the last vote arrives.
    5 timer fires: >
      **Asking around doesn't help.** Neither can tell whether the coordinator has committed, so they hold their locks
      until it's back.
  spans: { p1 1-: locked, p2 2-: locked }
  notes: { 5: "", 7: "" }
  ending: stuck

compare-partition:
  title: "Two-phase commit makes p2 wait"
  scenes:
    0 coordinator starts: >
      **Both vote Yes,** and keep their rows locked until they learn the outcome.
    4 decides to commit: >
      **The decision reaches only p1,** which commits. Other transactions can now read its half of the change.
    8 timer fires: >
      **p2 doesn't guess.** It keeps its locks, and asks again until the network heals.
  spans: { p1 1-6: locked, p2 2-: locked }
  notes: { 8: "" }
  ending: stuck
