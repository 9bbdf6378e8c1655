/** Generates samples of latencies, and shrinks one on which `summarise` fails. */
import type { Reduction } from "@workbook/grading/internal/function-tests";
import type { Rng } from "@workbook/simulator";
import type { Compare } from "#given/questions.ts";
import type { Samples } from "#given/samples.ts";

/** The lists differ in length. Latencies may be equal, or 0, or all below 1 ms, or take hours. */
export function generateSample(rng: Rng): Samples {
  const stressSize = rng.inTurn([
    { seeds: 2, maxLength: 3_000 },
    { seeds: 300, maxLength: 4 },
  ]);
  const seeds = rng.size(12, stressSize.seeds);
  const maxLength = rng.size(150, stressSize.maxLength);

  const anyLatency = () => rng.oneOf([rng.below(10), 100 * rng.next(), 10 ** (8 * rng.next())]);
  const tinyLatency = () => rng.next();
  const latency = rng.inTurn([anyLatency, anyLatency, anyLatency, anyLatency, tinyLatency]);

  const latenciesMs = rng.list(seeds, () => rng.list(1 + rng.below(maxLength), latency));
  return { latenciesMs, concurrency: rng.size(100, 5_000) };
}

/** Removes latencies, and then makes the remaining numbers easy to read. */
export const sampleReductions: readonly Reduction<Compare>[] = [
  replaceLatencies(() => []),
  replaceLatencies((ms) => [Number(ms.toPrecision(1))]),
  replaceLatencies((ms) => [Number(ms.toPrecision(3))]),
  replaceLatencies((ms) => [Math.round(ms)]),
  { countParts: () => 1, apply: ({ type, samples }) => ({ type, samples: { ...samples, concurrency: 1 } }) },
];

function replaceLatencies(replace: (ms: number) => number[]): Reduction<Compare> {
  return {
    countParts: ({ samples }) => samples.latenciesMs.flat().length,
    apply({ type, samples }, isChosen) {
      let index = 0;
      const latenciesMs = samples.latenciesMs
        .map((list) => list.flatMap((ms) => (isChosen(index++) ? replace(ms) : ms)))
        .filter((list) => list.length > 0);

      const hasFiniteThroughput = latenciesMs.flat().some((ms) => ms > 0);
      return hasFiniteThroughput ? { type, samples: { ...samples, latenciesMs } } : undefined;
    },
  };
}
