/** Internal: for the other packages of this project. */

export { locateError, provideFrameLocator, type StackFrame } from "./call-sites.ts";
export { type CrashBudgets, findCrashBudgets } from "./crash-budgets.ts";
export { longFailureOpening } from "./fallback-testing.ts";
export { RequirementIds } from "./requirement-ids.ts";
export { type SearchScope, scopeOfExploration } from "./search-scope.ts";
export { describeSlip } from "./slip-text.ts";
