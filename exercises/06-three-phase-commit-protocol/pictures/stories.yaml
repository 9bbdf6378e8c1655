# The titles and captions of this lesson's figures.

the-others-finish:
  title: A survivor finishes the coordinator's job
  scenes:
    0 coordinator starts: >
      **Both vote Yes,** and force that to disk.
    4 then crashes: >
      **The coordinator crashes.** p1 knows that all votes were Yes, but p2 is still uncertain.
    6 p1 times out: >
      **p1 asks around.** The coordinator is silent, so p1 is next in line to lead.
    9 p1 times out: >
      **It finishes round two,** by sending p2 the missing pre-commit.
    12 decides to commit: >
      **Then it commits.** It has allowed time for every ack. Both accounts are unlocked, with the coordinator still down.
  spans:
    p2 2-10: uncertain

vote-not-logged:
  title: A promise that a crash would erase
  scenes:
    0 coordinator starts: >
      **p1 votes Yes,** without writing anything to disk.
    end: >
      **A crash would erase that.** p1 would think that it never voted, and abort, while the coordinator counts its
      Yes.

commits-straight-after-the-votes-AC4:
  title: A commit that leaves no trace at p1
  scenes:
    0 coordinator starts: >
      **p1 votes Yes,** and is uncertain.
    2 decides to commit: >
      **The coordinator skips round two.** If it crashed before sending `doCommit`, p1 couldn't tell that it had
      committed.
  spans:
    p1 1-: uncertain

decides-from-its-own-state:
  title: Survivors that decide alone can disagree
  scenes:
    0 coordinator starts: >
      **Both vote Yes.**
    4 then crashes: >
      **The coordinator crashes** between its two pre-commits.
    6 p1 times out: >
      **Each goes by its own state.** p1 debits Ann, and p2 rolls back Bob's credit.
  spans:
    p2 2-7: uncertain

skips-the-uncertain:
  title: The decision dies with the leader
  scenes:
    0 coordinator starts: >
      **Only p1 gets the pre-commit** before the coordinator crashes.
    6 p1 times out: >
      **p1 leads, and commits,** although p2 is uncertain. It crashes before it can tell p2.
    10 p2 times out: >
      **p2 leads, and aborts.** It's the only node left, and it has never seen a pre-commit.
  spans:
    p2 2-11: uncertain

restarted-uncertain-aborts:
  title: The transaction commits while p1 is away
  scenes:
    0 coordinator starts: >
      **p1 votes Yes.**
    3 p1 crashes: >
      **It crashes, and misses the pre-commit.** The coordinator rightly commits without its ack.
    5 p1 restarts: >
      **p1 comes back, and aborts.** It has seen no pre-commit, but that no longer proves anything.

restarted-counts-in-termination:
  title: A restarted node leads with outdated knowledge
  scenes:
    0 coordinator starts: >
      **Both vote Yes.**
    5 p1 crashes: >
      **Both crash, and miss the pre-commit.** Only p1 restarts.
    8 coordinator times out: >
      **The coordinator commits,** and crashes before it tells anyone.
    9 p1 times out: >
      **p1 elects itself.** The only state that it can find is its own, from before the crash, so it aborts.
  spans:
    p1 6-10: recovering

restarted-pre-committed-commits:
  title: A logged pre-commit goes out of date
  scenes:
    0 coordinator starts: >
      **Only p1 gets the pre-commit.** It logs that, and crashes like the coordinator.
    6 p2 times out: >
      **p2 is alone and uncertain,** so it rightly aborts.
    8 p1 restarts: >
      **p1 trusts its log,** and commits.

# The figures of docs/COMPARISON.md.

compare-no-fault:
  title: "Three-phase commit adds a round"
  scenes:
    0 coordinator starts: >
      **Both vote Yes,** and keep their rows locked until they learn the outcome.
    4 sends a pre-commit: >
      **The extra round.** Before anyone commits, everyone learns that all votes were Yes.
    8 decides to commit: >
      **The same outcome, later.** The rows were locked for one more round trip than in two-phase commit.
  spans: { p1 1-9: locked, p2 2-10: locked }

compare-refusal:
  title: "Three-phase commit aborts in two rounds"
  scenes:
    0 coordinator starts: >
      **p2 votes No.** It can abort right away, because nobody can commit without its Yes.
    4 decides to abort: >
      **p1 rolls back.** Only a commit needs the pre-commit round, so an abort takes no more rounds than in two-phase
      commit.
  spans: { p1 1-5: locked }

compare-crash:
  title: "Three-phase commit carries on, and aborts"
  scenes:
    0 coordinator starts: >
      **Both vote Yes,** and keep their rows locked until they learn the outcome.
    4 crashes: >
      **The coordinator crashes** just before the last vote arrives.
    5 times out: >
      **p1 takes over,** and finds that neither of them has a pre-commit.
    8 decides to abort: >
      **Both abort.** Had the coordinator committed, a synchronous network would have delivered the pre-commits by now.
  spans: { p1 1-8: locked, p2 2-9: locked }
  notes: { 5: "", 8: "" }

compare-partition:
  title: "Three-phase commit splits the outcome"
  scenes:
    0 coordinator starts: >
      **Both vote Yes,** and keep their rows locked until they learn the outcome.
    4 sends a pre-commit: >
      **The pre-commit reaches only p1.**
    8 times out: >
      **One side commits.** The coordinator takes p2's silence for a crash, and goes on without it.
    11 times out: >
      **The other side aborts.** p2 believes that it's the only survivor, and it has no pre-commit. Healing the network
      won't undo either decision.
  spans: { p1 1-9: locked, p2 2-12: locked }
  notes: { 8: "", 11: "", 12: "" }
  ending: wrong
