/**
 * A Vite plugin that generates the API reference when a reader first opens it on the dev server, and again when its
 * sources have changed. TypeDoc takes too long to run at every start.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Plugin, SiteConfig } from "vitepress";
import { fingerprintSources, generateReference, readStamp } from "./generate.ts";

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

      let isStarted = false;
      let failure: Error | undefined;

      middlewares.stack.unshift({
        route: `${config.base}api`,
        handle: (request: IncomingMessage, response: ServerResponse, next: () => void) => {
          if (served === fingerprintSources(root)) return next();

          const isPageImport = /\.md(\?|$)/.test(request.url ?? "");
          if (isPageImport) return send(response, 200, "text/javascript", reloadingModule);

          if (failure) {
            send(response, 500, "text/html", renderFailure(failure, config.base));
            // Once the reader has seen the error, a reload tries again.
            if (request.method === "GET") {
              isStarted = false;
              failure = undefined;
            }
            return;
          }

          if (!isStarted)
            generateReference(root, closed.signal).then(restart, (error) => {
              failure = error;
            });
          isStarted = true;
          send(response, 503, "text/html", renderWaiting(config.base));
        },
      });
    },
  };
}

function send(response: ServerResponse, status: number, type: string, body: string): void {
  response.writeHead(status, { "content-type": `${type}; charset=utf-8`, "cache-control": "no-store" }).end(body);
}

/**
 * VitePress's router follows a link by changing the URL and importing the page. Reloading that URL shows the waiting
 * page instead.
 */
const reloadingModule = `if (location.pathname.includes("/api/")) await new Promise(() => location.reload());`;

function renderWaiting(base: string): string {
  // Requests fail while the server restarts.
  const script = `const poll = async () => {
    const { status = 503 } = await fetch(location.href, { method: "HEAD" }).catch(() => ({}));
    if (status === 503) setTimeout(poll, 1000);
    else location.reload();
  };
  poll();`;
  const body = `<progress aria-label="Generating"></progress>
    <p>This usually takes less than a minute, and happens again only when the workbook's sources change. Keep <code>npm start</code>
    running, and the page will open by itself.</p><script>${script}</script>`;
  return renderPage("Generating the API reference…", body, base);
}

function renderFailure({ message }: Error, base: string): string {
  const text = message.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  const body = `<pre style="white-space: pre-wrap">${text}</pre><p>Fix this, and reload the page to try again.</p>`;
  return renderPage("The API reference couldn't be generated", body, base);
}

function renderPage(title: string, body: string, base: string): string {
  return `<!doctype html><html lang="en"><title>${title}</title>
    <meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
    <link rel="icon" href="${base}favicon.svg">
    <main style="font: 16px/1.6 system-ui, sans-serif; max-width: 40rem; margin: 20vh auto 0; padding: 0 24px">
    <h1 style="line-height: 1.2">${title}</h1>${body}<p><a href="${base}course.html">Back to the course</a></p></main></html>`;
}
