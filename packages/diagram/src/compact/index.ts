/** Internal: a run that is fitted to a window, as text or as a picture. */

export { CompactRun, type FittedRun } from "./fit.ts";
export { toOverviewSvg } from "./overview.ts";
