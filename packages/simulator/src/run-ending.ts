/** Shows the end of a failing run that is too long to keep whole, since a trace stores a state for every step. */
import {
  type Choice,
  type Executor,
  type LiveExecutor,
  type LiveRun,
  Run,
  type RunOptions,
  type StepRequest,
  type StepResult,
  stepsAfterStarts,
  type Trace,
  type Violation,
} from "@workbook/harness";
import type { PropertyFailure } from "@workbook/harness/internal";
import { placeAtEnd } from "./stuck-run.ts";

const stepsShown = 150;
/** Reading a node's fields re-executes its history, so a trace has them only for histories up to this length. */
const maxHistoryWithFields = 100;

/** The violation has all choices. Its trace has the nodes' starts, without their effects, and then the last steps. */
export async function showEnding(
  options: RunOptions & { readonly executor: LiveExecutor },
  choices: readonly Choice[],
  failure: PropertyFailure,
): Promise<Violation> {
  const steps = stepsAfterStarts(choices);
  const startCount = choices.length - steps;
  const omittedEvents = Math.max(0, steps - stepsShown);

  const liveRun = options.executor.begin();
  const run = new Run({ ...options, executor: followLiveRun(options.executor, liveRun) });
  try {
    for (const [index, choice] of choices.entries()) {
      const isOmitted = index >= startCount && index < startCount + omittedEvents;
      await (isOmitted ? run.skip(choice, liveRun) : run.perform(choice));
    }
  } finally {
    liveRun.close();
  }

  const trace = omittedEvents === 0 ? run.trace() : { ...dropBeginning(run.trace(), startCount), omittedEvents };
  const violation = placeAtEnd(failure, trace);
  return { property: violation.property, sentence: violation.sentence, choices, steps, trace: { ...trace, violation } };
}

/**
 * An executor that feeds one run's steps, in order, to nodes that stay alive. That takes linear time, whereas replaying
 * a node's history for every step would be quadratic.
 */
export function followLiveRun(executor: Executor, liveRun: LiveRun): Executor {
  const step = async (request: StepRequest): Promise<StepResult> => {
    const liveStep = await liveRun.step(request.node, request.input);
    const [fullResult] = request.history.length > maxHistoryWithFields ? [] : await executor.execute([request]);
    const unknownState = { fields: "", mergeable: false, unchanged: false, readsClock: false, draws: 0, printed: [] };
    return fullResult ?? { ...unknownState, ...liveStep };
  };
  return { execute: (requests) => Promise.all(requests.map(step)) };
}

/**
 * Keeps the starts and the last steps. A message from the omitted part is kept only if those steps use it, and is then
 * shown as if its sender had sent it while starting.
 */
function dropBeginning(trace: Trace, startCount: number): Trace {
  const starts = trace.steps
    .slice(0, startCount)
    .map(({ choice, node, fields }) => ({ choice, node, fields, effects: [], sent: [], lost: [], printed: [] }));
  const ending = trace.steps.slice(startCount);

  const sent = new Set(ending.flatMap((step) => step.sent));
  const used = new Set(ending.flatMap(({ choice, lost }) => ("message" in choice ? [choice.message, ...lost] : lost)));
  const messages = trace.messages.flatMap((message) => {
    if (sent.has(message.number)) return message;
    if (!used.has(message.number)) return [];

    const { copyOf: _, ...original } = message;
    return {
      ...original,
      sentAt: Math.max(
        0,
        starts.findIndex(({ node }) => node === message.from),
      ),
    };
  });
  return { ...trace, steps: [...starts, ...ending], messages };
}

/** The note on a run that is shown without its beginning. */
export function describeEnding({ steps, trace: { omittedEvents = 0 } }: Violation): string {
  return `the run is too long to replay, so the report has only its last ${steps - omittedEvents} events`;
}
