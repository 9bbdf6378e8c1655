/**
 * Handles lazy singletons, as in `client ??= connect()`. If the test has already created one, it often can't be copied
 * into a node, but the node can create its own by calling the same function.
 */

import { isData } from "../plain-objects.ts";
import type { ModuleVariable } from "../standalone/module-variables.ts";
import { listInitializedNames } from "../standalone/outer-writes.ts";
import type { ServiceBundle } from "../standalone/service-bundle.ts";
import type { Change } from "./test-setup.ts";
import { findTwin } from "./test-values.ts";

type Variables = readonly ModuleVariable[];

/**
 * Returns a call of the function or static method that must have made this change, if there's only one, and it has no
 * parameters.
 */
export function findCreator({ variable, path, value }: Change, fresh: Variables, { originalNames }: ServiceBundle) {
  if (isData(value) || path.length > 1) return undefined;

  const [field] = path as readonly string[];
  const before = field === undefined ? variable.read() : Object(variable.read())[field];
  if (before !== undefined && before !== null) return undefined;

  const isTarget = (name: string) => [name, originalNames.get(name)].includes(field ?? variable.name);
  const [writer, ...others] = fresh
    .filter(({ file, isLazy }) => (variable.file ? file === variable.file : !isLazy))
    .flatMap(listFunctions)
    .filter(({ code }) => listInitializedNames(code).some(isTarget));
  const hasParameters = !/^[^(=]*\(\)/.test(String(writer?.code));
  if (!writer || others.length > 0 || hasParameters) return undefined;

  return (variables: Variables): void => {
    const owner = Object(findTwin(writer.owner, variables)?.read());
    if (writer.key) owner[writer.key]();
    else owner();
  };
}

function listFunctions(owner: ModuleVariable): { owner: ModuleVariable; key?: string; code: () => unknown }[] {
  const value = owner.read();
  if (typeof value === "function" && !/^class\b/.test(String(value))) return [{ owner, code: value as () => unknown }];

  const fields = Object.entries(Object.getOwnPropertyDescriptors(Object(value)));
  return fields.flatMap(([key, { value: code }]) => (typeof code === "function" ? { owner, key, code } : []));
}
