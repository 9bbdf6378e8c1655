/**
 * The explorer's verdict on small random protocols, compared with runs in every order.
 *
 * @module-tag thorough
 */
import { explore } from "@workbook/explorer";
import { always, type Choice, type Cluster, inProcessExecutor, none, Run, sourceOf } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import { nodeHostEnvironment } from "../src/node-host.ts";
import { generatedCluster, holders } from "./support/generated-protocol.ts";

/** The keeper is instrumented, and has no module of its own. The senders aren't, but they only start. */
function executorOf(cluster: Cluster) {
  const inspect = () => ({ tracksPromises: true, indexOf: () => undefined, areModulesUnchanged: () => true });
  const evaluate = () => ({ ...sourceOf(cluster).evaluate(), inspect });
  return inProcessExecutor({ evaluate }, nodeHostEnvironment());
}

/** True if a node decides in some order of messages. Each order is run from its beginning, and nothing is merged. */
async function canDecide(cluster: Cluster): Promise<boolean> {
  const executor = executorOf(cluster);
  const starts = Object.keys(cluster.nodes).map((node): Choice => ({ kind: "start", node }));
  const open: Choice[][] = [starts];
  for (let choices = open.pop(); choices; choices = open.pop()) {
    const run = new Run({ cluster, executor, network: "multiset" });
    for (const choice of choices) await run.perform(choice);
    if (run.observed.some(({ kind }) => kind === "decide")) return true;
    for (const message of run.flight.numbers) open.push([...choices, { kind: "deliver", message }]);
    if (run.flight.numbers.length > 0) continue;
    // Time passes when no message is in flight.
    for (const { input } of run.stateOf("keeper").local.expirable())
      open.push([...choices, { ...input, node: "keeper", early: false } as Choice]);
  }
  return false;
}

/** Expected answers. They are the same for all ways to hold the state in which a message changes it at once. */
const answers = new Map<string, Promise<boolean>>();

function expected(seed: string, holder: string): Promise<boolean> {
  const alike = /sleeps|together/.test(holder) ? holder : "a field";
  const key = `${seed} ${alike}`;
  const known = answers.get(key) ?? canDecide(generatedCluster(seed, alike));
  answers.set(key, known);
  return known;
}

const undecided = always("nobody decides", ({ nodes }) =>
  nodes.some(({ decision }) => decision) ? "a node decides" : undefined,
);

describe.each(Object.keys(holders))("a node that keeps its state in %s", (holder) => {
  it.each([9, 50])("gets a violation if some order of messages has one, with seed %i", async (seed) => {
    const cluster = generatedCluster(`seed ${seed}`, holder);
    const options = { network: "multiset", faults: none, always: [undecided] } as const;
    const { outcome } = await explore(cluster, { ...options, executor: executorOf(cluster) });
    expect(outcome).toBe((await expected(`seed ${seed}`, holder)) ? "violated" : "exhausted");
  });
});

/** The size of the search with a keeper that holds its state in this way. */
async function seen(holder: string) {
  const cluster = generatedCluster("seed 1", holder);
  return (await explore(cluster, { network: "multiset", faults: none, executor: executorOf(cluster) })).coverage;
}

it.each(["an object that sleeps while it is made", "an argument list that sleeps"])(
  "%s makes no more states than a function that sleeps",
  async (holder) => {
    const { states } = await seen("a function that sleeps");
    expect((await seen(holder)).states).toBe(states);
  },
);

it.each(["a handler that waits", "a variable of an async function"])(
  "%s makes no more states than a field",
  async (holder) => {
    const { states, executions } = await seen(holder);
    expect({ states, executions }).toEqual({ states: 53, executions: 18 });
    expect(await seen("a field")).toMatchObject({ states, executions });
  },
);
