/** Prints the lesson's transition table of the example saga: a row for each state, a column for each event. */
import { type ExampleTransition, exampleMachine } from "#given/example-machine.ts";

function formatTransition(transition: ExampleTransition | undefined): string {
  if (!transition) return "·";
  const [state, ...commands] = transition;
  return commands.length > 0 ? `${state} (${commands.join(", ")})` : state;
}

const events = [...new Set(Object.values(exampleMachine).flatMap((entries) => Object.keys(entries)))];
const header = ["", ...events];
const rows = Object.entries(exampleMachine).map(([state, entries]) => [
  `**${state}**`,
  ...events.map((event) => formatTransition(entries[event])),
]);
for (const cells of [header, header.map(() => "---"), ...rows]) console.log(`| ${cells.join(" | ")} |`);
