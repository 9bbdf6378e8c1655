/** Internal: what other packages of the workbook need beyond the public API. */

export { isHugeStep } from "./cluster/cluster-system.ts";
export { replayHistory } from "./cluster/long-history.ts";
export { TimerZone } from "./cluster/timer-zone.ts";
export { exploreWithoutGoals } from "./explore.ts";
