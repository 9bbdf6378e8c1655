/** Lists the clusters that a requirement searches, scripts or fuzzes, and how, without running any of them. */
import type { Cluster } from "@workbook/harness";
import { generateRegularTrials, generateStressTrials } from "../fuzzing/fuzz.ts";
import type { RequirementBody } from "../requirements/test-case.ts";
import { emptyExploration, emptySimulation } from "../searches/search-controls.ts";
import type { OutlastOptions, SearchOptions, SimulationOptions } from "../searches/search-options.ts";
import { runWithStubs } from "./stub-tools.ts";

/** A cluster, with the tool that gets it. Each trial of a `fuzz` is listed separately. */
export type ListedSearch = { readonly cluster: Cluster } & (
  | { readonly tool: "explore"; readonly options: SearchOptions }
  | { readonly tool: "simulate" | "fuzz"; readonly options: SimulationOptions }
  | { readonly tool: "outlast"; readonly options: OutlastOptions }
  | { readonly tool: "survey" | "play"; readonly options?: undefined }
);

/** @param stressSize if given, the fuzzer's stress trials of this size are listed too */
export async function listSearches(body: RequirementBody, stressSize?: number): Promise<ListedSearch[]> {
  const searches: ListedSearch[] = [];
  const note = async <Result>(result: Result, ...found: ListedSearch[]) => {
    searches.push(...found);
    return result;
  };

  const explored = emptyExploration("");
  const simulated = emptySimulation("");
  await runWithStubs(body, {
    explore: (cluster, options) => note(explored, { tool: "explore", cluster, options }),
    survey: (clusters) => note(explored, ...clusters.map((cluster) => ({ tool: "survey", cluster }) as const)),
    play: (cluster) => note({ ...explored, outcome: "held" }, { tool: "play", cluster }),
    simulate: (cluster, options) => note(simulated, { tool: "simulate", cluster, options }),
    outlast: (cluster, options) => note(simulated, { tool: "outlast", cluster, options }),
    fuzz(fuzzed) {
      const trials = [
        ...generateRegularTrials(fuzzed),
        ...(stressSize ? generateStressTrials(fuzzed, stressSize) : []),
      ];
      return note(simulated, ...trials.map(([cluster, options]) => ({ tool: "fuzz", cluster, options }) as const));
    },
  });
  return searches;
}
