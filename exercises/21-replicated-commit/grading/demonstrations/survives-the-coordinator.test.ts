/**
 * The coordinator's leader dies between the commit point and its announcement, and its successor answers the
 * participant.
 */
import { demonstration } from "@workbook/grading";
import { store } from "#given/cluster.ts";
import { safety } from "../../test/properties.ts";

const deliver = (from: string, to: string) => ({ do: "deliver", from, to }) as const;
const append = (replica: string, log: string) => [deliver(replica, log), deliver(log, replica)];

demonstration("T1 commits, although C1 never comes back", "survives-the-coordinator", async ({ play }) => {
  const script = [
    deliver("client", "C2"),
    deliver("client", "C1"),
    deliver("C1", "A1"),
    ...append("A1", "logA"),
    deliver("A1", "C1"),
    deliver("C1", "logC"),
    { do: "crash", node: "C1" } as const,
    { do: "timeout", node: "logC" } as const,
    deliver("logC", "C2"),
    { do: "timeout", node: "A1" } as const,
    deliver("A1", "C2"),
    ...append("C2", "logC"),
    deliver("C2", "A1"),
    ...append("A1", "logA"),
  ];
  await play(store({ script: "abandon T1 ann=1", replicas: "C1 C2 A1" }), script, { always: safety });
});
