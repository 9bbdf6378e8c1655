/** Runs a submission's nodes in this worker. */
import { type HostEnvironment, inProcessExecutor, type LiveExecutor, type Source } from "@workbook/harness";
import { rejections } from "./host.ts";

/**
 * An optimistic executor. Checking for unhandled rejections takes longer than most steps, so it checks once per batch.
 * If there was one, it reruns the batch with a check after each step, to find the step that caused it.
 */
export function createWorkerExecutor(createSource: () => Source, host: HostEnvironment): Required<LiveExecutor> {
  // Only a step that waits for a promise can cause a rejection.
  let waitCount = 0;
  const settle = () => {
    waitCount++;
    return host.settle();
  };

  const withoutCheck: HostEnvironment = { ...host, settle, rejections: () => settle().then(() => []) };
  const optimisticExecutor = inProcessExecutor(createSource(), withoutCheck);
  const checkingExecutor = inProcessExecutor(createSource(), host);

  return {
    ...checkingExecutor,
    close: async () => {},
    async execute(requests) {
      const earlierWaitCount = waitCount;
      const results = await optimisticExecutor.execute(requests);
      const hasWaited = waitCount > earlierWaitCount;
      const hasRejection = hasWaited && (await rejections()).length > 0;
      return hasRejection ? checkingExecutor.execute(requests) : results;
    },
  };
}
