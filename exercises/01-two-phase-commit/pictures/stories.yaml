all-vote-yes:
  title: Everyone promises, then everyone commits
  scenes:
    0 coordinator starts: >
      **Phase 1: vote.** Each participant makes sure that it can commit. After its Yes it's in doubt: it keeps its
      locks, and can neither commit nor abort alone.
    4 coordinator receives a Yes vote: >
      **The commit point.** With the last Yes, the coordinator decides.
    5 p1 receives the commit decision: >
      **Phase 2: the decision.** Each participant commits, and releases its locks. Its `ack` tells the coordinator that
      the decision has arrived.
  spans: { p1 1-5: in doubt, p2 2-6: in doubt }

aborts-while-in-doubt:
  title: A Yes can't be taken back
  scenes:
    0 coordinator starts: >
      **p1 votes Yes.** The vote is slow to arrive.
    2 p1 times out waiting for the outcome: >
      **p1 gets tired of waiting, and aborts.** But its Yes is still in flight, and the coordinator may commit on the
      strength of it.
  spans: { p1 1-2: in doubt }
  notes: { 2: times out }

commits-on-a-majority:
  title: A majority isn't enough
  scenes:
    0 coordinator starts: >
      **p1 and p2 vote Yes.** p3 can't commit, but its `prepare` hasn't arrived yet.
    4 coordinator receives a Yes vote: >
      **The coordinator commits on two votes of three.** p3 is about to vote No, so its part of the transaction will
      never happen.

waits-to-be-asked:
  title: One lost message, and the coordinator waits forever
  scenes:
    0 coordinator starts: >
      **The `prepare` is lost,** so p1 doesn't know that it should vote.
    end: >
      **Nothing more happens.** The coordinator has no timer, and waits for a vote that will never come.
  spans: { coordinator 0-: waits }

never-retransmits:
  title: A lost decision leaves a participant in doubt
  scenes:
    0 coordinator starts: >
      **p1 votes Yes,** and waits for the outcome.
    2 coordinator receives a Yes vote: >
      **The coordinator commits.** It sends the decision once, and the network loses it.
    end: >
      **p1 waits forever,** with its rows locked. Having voted Yes, it can't decide on its own.
  spans: { p1 1-: in doubt }

obeys-the-last-decision:
  title: A commit can't be undone
  scenes:
    0 coordinator starts: >
      **A faulty coordinator** answers p1's Yes with both decisions.
    3 p1 receives the commit decision: >
      **p1 commits.** Other transactions can now see its changes.
    4 p1 receives the abort decision: >
      **p1 tries to obey the abort too.** It's too late for that, and `ctx.decide` throws.

late-yes-reopens:
  title: A late Yes must not reopen the decision
  scenes:
    0 coordinator starts: >
      **p1 votes Yes,** but the vote is slow.
    2 coordinator times out waiting for the votes: >
      **The coordinator times out,** and aborts.
    3 coordinator receives a Yes vote: >
      **The Yes arrives,** and the coordinator sends a commit. Two decisions are now in flight, and p1 will follow whichever comes
      first.
  notes: { 2: times out }

counts-votes-not-voters:
  title: One Yes, counted twice
  scenes:
    0 coordinator starts: >
      **The coordinator asks both participants.** p1 votes Yes, and the network duplicates its vote.
    3 coordinator receives a Yes vote: >
      **The first copy counts as one Yes.** p2 hasn't even received the request.
    4 coordinator receives a Yes vote from p1 again: >
      **The second makes two,** so the coordinator commits. But p2 never agreed, and may be unable to save its part.

counts-acks-not-ackers:
  title: One ack, counted twice
  scenes:
    0 coordinator starts: >
      **Both vote Yes,** and the coordinator commits.
    5 p1 receives the commit decision: >
      **p1's `ack` arrives twice.** The coordinator counts two acks, and stops its timer.
    9 network loses the commit decision: >
      **p2's decision is lost.** Nobody will send it again, so p2 stays in doubt.
  spans: { p2 2-: in doubt }

acknowledges-only-news:
  title: Without an ack, the coordinator never stops
  scenes:
    0 coordinator starts: >
      **The `prepare` is lost.** p1 hasn't voted, so it may time out and abort.
    3 coordinator times out waiting for the votes: >
      **The coordinator aborts too.** p1 has already aborted, so it doesn't bother to send an `ack`.
    5 coordinator's “retransmission” timer fires: >
      **The coordinator retransmits forever.** For all it knows, the decision was lost.
  notes: { 2: times out, 3: times out, 5: times out }
