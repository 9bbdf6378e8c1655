/** Runs a requirement's body without searching, to find out which searches it asks for. */
import { acceptOneLineProperties, type EngineTools } from "../requirements/one-line-properties.ts";
import type { RequirementBody } from "../requirements/test-case.ts";
import { emptyExploration, emptySimulation } from "../searches/search-controls.ts";

const stubs: EngineTools = {
  explore: async () => emptyExploration(""),
  survey: async () => emptyExploration(""),
  examine: async () => emptyExploration(""),
  play: async () => ({ ...emptyExploration(""), outcome: "held" }),
  simulate: async () => emptySimulation(""),
  outlast: async () => emptySimulation(""),
  fuzz: async () => emptySimulation(""),
};

/** A body may throw when it inspects a stub result. Its remaining searches are then skipped. */
export async function runWithStubs(body: RequirementBody, tools: Partial<EngineTools>): Promise<void> {
  await body(acceptOneLineProperties({ ...stubs, ...tools })).catch(() => {});
}
