/** Tests `summarise`. */
import type { FunctionTest, Reduction } from "@workbook/grading/internal/function-tests";
import type { Compare } from "#given/questions.ts";
import type { Samples, Summary } from "#given/samples.ts";

/**
 * Asks for the summary of one sample.
 *
 * @param about the sample's name
 * @param oracle returns the correct summary
 * @param reductions the ways to shrink a failing sample. They need an oracle that can summarize any sample.
 */
export function summaryOf(
  about: string,
  createSample: () => Promise<Samples>,
  oracle: (samples: Samples) => Summary,
  reductions: readonly Reduction<Compare>[] = [],
): FunctionTest<Compare> {
  return {
    about: `a sample of ${about}`,
    questions: async () => [{ type: "compare", samples: await createSample() }],
    tested: {
      name: "summarise",
      listArguments: ({ samples }) => [samples],
      listExpected: ({ samples }) => [oracle(samples)],
      findMismatch: ({ samples }, answer) => compare(oracle(samples), Object(answer)),
      reductions,
    },
  };
}

function compare(expected: Summary, actual: Partial<Summary>) {
  const figures = [
    { name: "median in ms", correct: expected.medianMs, yours: actual.medianMs },
    { name: "99th percentile in ms", correct: expected.p99Ms, yours: actual.p99Ms },
    { name: "throughput in transactions per second", correct: expected.perSecond, yours: actual.perSecond },
    { name: "lowest median of a seed in ms", correct: expected.spreadMs.lowest, yours: actual.spreadMs?.lowest },
    { name: "highest median of a seed in ms", correct: expected.spreadMs.highest, yours: actual.spreadMs?.highest },
  ];

  const wrong = figures.find(({ correct, yours }) => !isClose(yours, correct));
  if (!wrong) return undefined;

  const sentence = `the ${wrong.name} is ${format(wrong.correct)}, but you return ${format(wrong.yours)}`;
  return { property: "summary", sentence };
}

/** True if both are equal, except for rounding errors. */
function isClose(actual: unknown, expected: number): boolean {
  return typeof actual === "number" && Math.abs(actual - expected) <= 1e-9 * Math.abs(expected);
}

/** Keeps enough digits to tell apart any two numbers that aren't close. */
function format(value: unknown): string {
  return typeof value === "number" ? String(Number(value.toPrecision(10))) : "no finite number";
}
