/**
 * A Vite plugin that generates the API reference when a reader first opens it on the dev server, and again when its
 * sources have changed. TypeDoc takes too long to run at every start.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { isPageImport, sendReload, waitFor } from "@workbook/workbook/internal/serving/waiting";
import type { Plugin, SiteConfig } from "vitepress";
import { fingerprintSources, generateReference, readStamp } from "./generate.ts";

const waitTexts = {
  title: "Generating the API reference…",
  explanation: "This usually takes less than a minute, and happens again only when the workbook's sources change.",
  failureTitle: "The API reference couldn't be generated",
};

export function referenceOnDemand(root: string): Plugin {
  return {
    name: "reference-on-demand",
    apply: "serve",
    // VitePress would list all pages again for each file that TypeDoc writes.
    config: () => ({ server: { watch: { ignored: ["**/docs/api/**"] } } }),
    configureServer({ config, httpServer, middlewares, watcher }) {
      const served = readStamp(root);
      const closed = new AbortController();
      httpServer?.once("close", () => closed.abort());

      // VitePress reads its pages and builds the search index only at startup. It restarts when its configuration
      // changes.
      const restart = () => watcher.emit("change", (config as { vitepress?: SiteConfig }).vitepress!.configPath!);

      let generating: Promise<never> | undefined;
      const generate = async (): Promise<never> => {
        await generateReference(root, closed.signal).catch((error: unknown) => {
          generating = undefined;
          throw error;
        });

        // The restart cuts off the waiting page, which then asks the new server.
        restart();
        return new Promise(() => {});
      };

      middlewares.stack.unshift({
        route: `${config.base}api`,
        handle: (request: IncomingMessage, response: ServerResponse, next: () => void) => {
          if (served === fingerprintSources(root)) return next();
          if (isPageImport(request)) return sendReload(response);

          generating ??= generate();
          void waitFor(generating, waitTexts, request, response);
        },
      });
    },
  };
}
