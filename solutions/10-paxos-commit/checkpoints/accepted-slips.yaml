# The slips that may pass their step, each with a reason. See docs/instructors/exercise-reference.md#slips.
- step: 1
  slip: "omit acceptor.ts onPhase2a: this.accept(ballot, values);"
  reason: A record may have any format, so what it holds shows only in a promise. Step 2 adds promises, and checks this line.
- step: 1
  slip: "omit resource-manager.ts castVote: this.voted = value;"
  reason: Sending the same vote twice is a legal retransmission. The field matters for the retries of step 6, which checks it.
