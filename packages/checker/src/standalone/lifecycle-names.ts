/**
 * Finds a method that was meant to run when a node starts. Any other misspelled handler fails as soon as its message or
 * timer arrives.
 */

import { isHandlerName } from "@workbook/compiler/internal/passes";
import { Refusal } from "@workbook/harness";

const startSynonyms = ["restart", "restarted", "recover", "recovery", "init", "initialize", "boot", "crash", "crashed"];
/** Matches `start`, `startup` and `started`, and typos such as `strat`. */
const startSpellings = "s[tar]{2,5}(?:up|ed)?";
const startLike = new RegExp(`^(?:on_?)?(${[startSpellings, ...startSynonyms].join("|")})$`, "i");

/**
 * Returns a check that rejects a node with a method such as `onRestart`, which nothing would ever call.
 *
 * @param text the program and its parameters, which are searched for a call of the method or a message of its type
 */
export function createLifecycleCheck(text: string): (node: object) => void {
  const acceptedNames = new Set(["onStart"]);
  return (node) => {
    for (let object = node; object && object !== Object.prototype; object = Object.getPrototypeOf(object))
      for (const name of Object.getOwnPropertyNames(object)) {
        const type = acceptedNames.has(name) ? undefined : startLike.exec(name)?.[1];
        if (type === undefined || typeof Reflect.getOwnPropertyDescriptor(object, name)?.value !== "function") continue;

        const handlesMessage = isHandlerName(name) && new RegExp(`["'\`]${type}["'\`]`, "i").test(text);
        const isUsed = handlesMessage || new RegExp(`\\.${name}\\b`).test(text);
        if (!isUsed)
          throw new Refusal(
            "missing-handler",
            `nothing ever calls the node's method ${name}; use onStart, which runs at the start and after each crash, and ctx.restarted`,
          );
        acceptedNames.add(name);
      }
  };
}
