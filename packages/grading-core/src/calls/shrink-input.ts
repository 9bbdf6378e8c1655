/**
 * Shrinks a failing input by delta debugging. Each reduction is tried on all of its parts, then on halves, quarters
 * and so on, until no reduction leaves a shorter input that still fails.
 */
import type { Reduction } from "./function-test.ts";

/** Counts work and not time, so that every machine shows the same input. */
const budget = { calls: 2_000, characters: 10_000_000 };

/** Whether a candidate still fails. `stop` ends the shrinking with the best input so far. */
export type Attempt = "fails" | "passes" | "stop";

export function measureInput(input: unknown): number {
  return JSON.stringify(input).length;
}

/** Returns the last input for which `attempt` said `fails`, or else the original. */
export async function shrinkInput<Input>(
  original: Input,
  reductions: readonly Reduction<Input>[],
  attempt: (candidate: Input) => Promise<Attempt>,
): Promise<Input> {
  const shrinker = new Shrinker(original, attempt);

  let before: Input;
  do {
    before = shrinker.smallest;
    for (const reduction of reductions) await shrinker.reduce(reduction);
  } while (shrinker.smallest !== before);

  return shrinker.smallest;
}

class Shrinker<Input> {
  smallest: Input;
  private readonly attempt: (candidate: Input) => Promise<Attempt>;
  private readonly remaining = { ...budget };
  private isStopped = false;

  constructor(original: Input, attempt: (candidate: Input) => Promise<Attempt>) {
    this.smallest = original;
    this.attempt = attempt;
  }

  async reduce(reduction: Reduction<Input>): Promise<void> {
    for (let chunk = reduction.countParts(this.smallest); chunk > 0; chunk = Math.floor(chunk / 2)) {
      // Go backward, so that removing a chunk doesn't shift the indexes of those that are still to be tried.
      for (let end = reduction.countParts(this.smallest); end > 0 && !this.isStopped; end -= chunk) {
        const candidate = reduction.apply(this.smallest, (index) => index >= end - chunk && index < end);
        if (candidate !== undefined) await this.tryCandidate(candidate);
      }
    }
  }

  private async tryCandidate(candidate: Input): Promise<void> {
    const size = measureInput(candidate);
    if (size >= measureInput(this.smallest)) return;

    const outcome = await this.attempt(candidate);
    if (outcome === "fails") this.smallest = candidate;

    this.remaining.calls--;
    this.remaining.characters -= size;
    this.isStopped = outcome === "stop" || this.remaining.calls <= 0 || this.remaining.characters <= 0;
  }
}
