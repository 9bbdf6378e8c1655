/**
 * The protocol in which the API reference's examples of properties must hold. The checker compiles this file, so it has
 * nothing else.
 */
import { type Context, defineCluster } from "@workbook/checker";

export const commitNodes = {
  server: (ctx: Context) => ({
    onStart() {
      ctx.decide("commit");
      ctx.send("client", { type: "commit" });
    },
  }),
  client: (ctx: Context) => ({
    onCommit() {
      ctx.decide("commit");
      ctx.emit(1);
    },
  }),
};

export const commit = defineCluster("commit", () => ({ nodes: commitNodes }));
