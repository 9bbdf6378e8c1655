# The slips that may pass their step, each with a reason. See docs/instructors/exercise-reference.md#slips.
- step: 4
  slip: "omit coordinator.ts onVote: this.begun = true;"
  reason: Without it, a duplicate vote only repeats the pre-commits, which is legal. It matters once the coordinator times out, and step 7 checks that.
