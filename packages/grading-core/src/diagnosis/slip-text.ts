/** Describes a slip, which is a likely oversight that static analysis has found, such as a missing `await`. */
import type { LikelySlip } from "@workbook/compiler";

export function describeSlip({ code, location, name, meant }: LikelySlip): string {
  switch (code) {
    case "missing-await":
      return `${location}: \`${name}()\` returns a promise, and nothing waits for it. Add \`await\`, or \`void\` if it should run in the background.`;
    case "async-for-each":
      return `${location}: \`forEach\` doesn't wait for an async callback. Use \`await\` in a \`for…of\` loop.`;
    case "missing-import":
      return `${location}: \`${name}\` isn't imported. Add \`import { ${name} } from "${meant}";\` to that file.`;
    case "uncalled-handler": {
      const advice = meant
        ? `Did you mean \`${meant}\`?`
        : "Starts and restarts go to `onStart`, all timers to `onTimer`, and a message to `on` plus its type.";
      return `${location}: \`${name}\` is never called. ${advice}`;
    }
  }
}
