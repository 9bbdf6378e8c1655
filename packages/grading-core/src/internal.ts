/** Internal: for the other packages of this project. */

export type { FunctionTest, Mismatch, Reduction, TestedFunction } from "./calls/function-test.ts";
export { type IllustratedRecord, preferIllustration } from "./calls/illustration.ts";
export type { RepeatedCall } from "./calls/repeat-call.ts";
export { describeSlip } from "./diagnosis/slip-text.ts";
export { type CrashBudgets, findCrashBudgets } from "./probes/crash-budgets.ts";
export { type ListedSearch, listSearches } from "./probes/list-searches.ts";
export { runSmallSearch, type SmallSearch } from "./probes/small-search.ts";
export { describeUnchecked, summarizeUnchecked } from "./records/unchecked-text.ts";
export { locateError, provideFrameLocator, type StackFrame } from "./requirements/call-sites.ts";
export { RequirementIds } from "./requirements/requirement-ids.ts";
export { type SearchScope, scopeOfExploration } from "./searches/search-scope.ts";
export { longFailureOpening } from "./searches/verdict-text.ts";
