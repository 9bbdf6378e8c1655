/** Tests `recommend`. */
import type { FunctionTest } from "@workbook/grading/internal/function-tests";
import type { Plain } from "@workbook/harness";
import type { Recommend } from "#given/questions.ts";
import type { Recommendation, Situation } from "#given/situations.ts";

/**
 * Asks for a recommendation in each situation.
 *
 * @param accepted the correct recommendations for each situation, in the same order
 */
export function recommendationsFor(
  about: string,
  situations: readonly Situation[],
  accepted: readonly (readonly Recommendation[])[],
): FunctionTest<Recommend> {
  const listExpected = ({ situation }: Recommend) => {
    const recommendations = accepted[situations.findIndex(({ text }) => text === situation.text)];
    if (!recommendations) throw new Error(`there is no answer for "${situation.text}"`);
    return recommendations;
  };

  return {
    about,
    questions: async () => situations.map((situation) => ({ type: "recommend", situation })),
    tested: {
      name: "recommend",
      listArguments: ({ situation }) => [situation],
      listExpected,
      findMismatch: (question, answer) => compare(listExpected(question), answer),
    },
  };
}

function compare(accepted: readonly Recommendation[], answer: Plain) {
  const property = "recommendation";
  const actual: Partial<Recommendation> = Object(answer);

  const withSameChoice = accepted.filter(({ choice }) => choice === actual.choice);
  if (withSameChoice.some(({ because }) => because === actual.because)) return undefined;
  if (withSameChoice.length > 0) return { property, sentence: `"${actual.choice}" is correct, but your reason isn't` };

  const yours = typeof actual.choice === "string" ? `"${actual.choice}"` : "nothing";
  const choices = [...new Set(accepted.map(({ choice }) => `"${choice}"`))].join(" or ");
  return { property, sentence: `you recommend ${yours}, but this situation calls for ${choices}` };
}
