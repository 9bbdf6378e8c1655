/**
 * Producers of numbers. `steps` is the length of a mutant's or demonstration's counterexample. `states`, `transitions`
 * and `executions` count the work of checking a solution, variant or mutant against one requirement, or by default
 * against all.
 */
import { exerciseIds, readVariants } from "@workbook/grading";
import type { Marker } from "../marker.ts";
import { expectArgs, type GradeRequest, type Producer } from "../producer.ts";
import { expectFailure, failureUsage, findFailure, toGradeRequest } from "./counterexample.ts";

export const steps: Producer = {
  name: "steps",
  usage: `steps: ID ${failureUsage}`,
  isBlock: false,
  needsSolutions: () => true,
  requests(marker, { root }) {
    expectFailure(steps.usage, marker);
    return [toGradeRequest(marker, root)];
  },
  produce: (marker, context) => ({ text: String(findFailure(marker, context).steps) }),
};

export const states = sumProducer("states");
export const transitions = sumProducer("transitions");
export const executions = sumProducer("executions");

function sumProducer(name: "states" | "transitions" | "executions"): Producer {
  const usage = `${name}: ID solution|variant=NAME|mutant=NAME [requirement=ID]`;
  return {
    name,
    usage,
    isBlock: false,
    needsSolutions: () => true,
    requests: (marker, { root }) => [parseRequest(usage, marker, root)],
    produce(marker, context) {
      const request = parseRequest(usage, marker, context.root);
      const records = context.getRecords(request);
      const expectedStatus = request.target.kind === "mutant" ? "failed" : "passed";
      const unexpected = records.find(({ status }) => status !== expectedStatus);
      if (unexpected) throw new Error(`${unexpected.id} is ${unexpected.status}: ${unexpected.message}`);
      const sum = records.reduce((total, record) => total + record[name], 0);
      return { text: sum.toLocaleString("en-US") };
    },
  };
}

function parseRequest(usage: string, marker: Marker, root: string): GradeRequest {
  const { args, options } = marker;
  const { mutant, variant, requirement } = options;
  const [exercise = "", kind] = args;
  const ids = exerciseIds(root);
  if (!ids.includes(exercise)) throw new Error(`there is no exercise "${exercise}"; available: ${ids.join(", ")}`);
  if (mutant !== undefined) {
    expectArgs({ usage }, marker, 1, ["mutant"], ["requirement"]);
    return toGradeRequest(marker, root);
  }
  if (variant !== undefined) {
    expectArgs({ usage }, marker, 1, ["variant"], ["requirement"]);
    const names = readVariants(root, exercise).map(({ name }) => name);
    if (!names.includes(variant))
      throw new Error(`there is no variant "${variant}"; available: ${names.join(", ") || "none"}`);
    return { exercise, target: { kind: "variant", name: variant }, requirement };
  }
  expectArgs({ usage }, marker, 2, [], ["requirement"]);
  if (kind !== "solution") throw new Error(`write <!-- ${usage} -->`);
  return { exercise, target: { kind: "solution" }, requirement };
}
