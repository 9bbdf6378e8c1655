/** A buggy cluster, with the options under which a search and a simulation find its bug. */
import { agreement } from "@workbook/adversary/internal/test/support/hasty-cluster";
import { decisions, none, sometimes } from "@workbook/harness";
import { calm, exponential } from "@workbook/simulator";

export { hasty } from "@workbook/adversary/internal/test/support/hasty-cluster";

export const hastyOptions = {
  network: "multiset",
  faults: { ...none, drops: 1 },
  always: [agreement],
  sometimes: [sometimes("somebody decides", (view) => decisions(view).length > 0)],
} as const;

export const hastySampling = {
  seeds: 20,
  latency: exponential(5),
  faults: { ...calm, drop: 0.2 },
  always: hastyOptions.always,
  sometimes: hastyOptions.sometimes,
};
