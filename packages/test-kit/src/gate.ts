/** Divides a table of slow cases between the gate and the release checks. */

/**
 * Returns two groups of cases, each with its options for `it.each`: a sample that runs in the gate, and the rest, which
 * `.ci/release` runs. It finds the files by this function's name.
 *
 * @throws Error if the sample is empty, as it would be after its cases are renamed
 */
export function sampleForGate<const Case>(
  cases: readonly Case[],
  isInGate: (testCase: Case, index: number) => boolean,
): [cases: Case[], options: { tags: string[] }][] {
  const sample = cases.filter(isInGate);
  if (sample.length === 0) throw new Error("none of these cases is left for the gate");

  const rest = cases.filter((testCase, index) => !isInGate(testCase, index));
  return [
    [sample, { tags: [] }],
    [rest, { tags: ["release"] }],
  ];
}
