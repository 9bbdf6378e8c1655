/** A shrunk run has only the kinds of fault that its bug needs. */
import { always, type Context } from "@workbook/harness";
import { expect, it } from "vitest";
import { listFaultKinds } from "../src/fewer-faults.ts";
import { calm, constant, logNormal } from "../src/index.ts";
import { clusterOf, simulateHere } from "./support/toy.ts";

const neverAborts = always("no abort", ({ nodes }) => nodes.some(({ decision }) => decision) && "it aborts");
const faults = { ...calm, crash: { server: 0.3 }, drop: 0.3, duplicate: 0.3, exact: true, outage: constant(200) };

/** The client asks every 20 ms until it gets an answer, and aborts if `isBug` says so. */
function createCluster(isBug: (seen: { readonly questions: number; readonly hasRestarted: boolean }) => boolean) {
  return clusterOf({
    client: (ctx: Context) => {
      let questions = 0;
      const ask = () => {
        ctx.send("server", { type: "question" });
        ctx.setTimer("again", 20);
        if (isBug({ questions: ++questions, hasRestarted: false })) ctx.decide("abort");
      };
      return { onStart: ask, onTimer: ask, onAnswer: () => ctx.cancelTimer("again") };
    },
    server: (ctx: Context) => ({
      onQuestion() {
        ctx.send("client", { type: "answer" });
        if (isBug({ questions: 0, hasRestarted: ctx.restarted })) ctx.decide("abort");
      },
    }),
  });
}

async function listKindsInFailures(isBug: Parameters<typeof createCluster>[0]): Promise<string[]> {
  const options = { latency: logNormal(2, 100), faults, always: [neverAborts] };
  const kinds = new Set<string>();
  for (let seed = 1; seed <= 20; seed++) {
    const { violation } = await simulateHere(createCluster(isBug), { ...options, seeds: [seed] });
    if (violation) kinds.add(listFaultKinds(violation.choices).join());
  }
  return [...kinds];
}

it("a bug that a slow network shows too is shown without any fault", async () => {
  expect(await listKindsInFailures(({ questions }) => questions > 6)).toEqual([""]);
});

it("a bug that needs a crash keeps it, and no other fault", async () => {
  expect(await listKindsInFailures(({ hasRestarted }) => hasRestarted)).toEqual(["crashes"]);
});
