/** The course site: served from its sources in a clone, and as it was built in an installed course. */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createServer as createHttpServer } from "node:http";
import { basename, join } from "node:path";
import { progressFile } from "@workbook/course/internal/progress";
import { stateFolder } from "@workbook/grading/course";
import { isInstalled, learnerFolder, root } from "../installation.ts";
import { pollEvery } from "../polling.ts";
import { type RunningSite, sitePorts, startOnUsualPort } from "../ports.ts";
import { createKey } from "./access.ts";
import { keyParameter } from "./protocol.ts";
import { LocalRoutes } from "./routes.ts";

const routes = new LocalRoutes(root);

/**
 * Serves the site at this course's port, because browser storage, which holds its key and drafts, is per origin.
 * @throws Error when the site's configuration cannot be used
 */
export function startSite(): Promise<RunningSite> {
  return startOnUsualPort(join(stateFolder(root), "site.json"), sitePorts, {
    // A learner with progress may have browser data from an earlier version, which didn't record its port.
    isNew: !existsSync(join(stateFolder(root), basename(progressFile))),
    serve,
  });
}

/** Like {@link startSite}, but a browser that opens this URL works on the learner's files from then on. */
export async function startSiteWithKey(): Promise<RunningSite> {
  const site = await startSite();
  return { ...site, url: `${site.url}?${keyParameter}=${createKey(root)}` };
}

/** @param usualPort the port at which the browser has the learner's work */
function serve(port: number, usualPort: number): Promise<RunningSite> {
  // The pages store work per course, and read the course's name from this cookie. Cookies are shared across ports, so
  // its name has the port.
  const cookie = `workbook-${port}=${usualPort}/${encodeURIComponent(basename(learnerFolder))}; Path=/; Max-Age=31536000; SameSite=Strict`;
  return isInstalled
    ? serveBuiltSite(join(root, "docs", ".vitepress", "dist"), port, cookie)
    : serveSources(port, cookie);
}

/**
 * Runs VitePress's dev server, with hot reloading. It restarts on the same port once it has generated the API
 * reference.
 */
async function serveSources(port: number, cookie: string): Promise<RunningSite> {
  const restart = async () => {
    running = running.then((server) => server.close()).then(() => startDevServer(port, cookie, restart));
    await running;
  };

  let running = startDevServer(port, cookie, restart);
  await running;
  return { url: siteUrl(port), close: async () => (await running).close() };
}

async function startDevServer(port: number, cookie: string, restart: () => Promise<void>): Promise<RunningSite> {
  // Loading VitePress takes a second, which other commands should not wait for.
  const { createServer } = await import("vitepress");
  const headers = { "set-cookie": cookie };
  const options = { host: "127.0.0.1", port, strictPort: true, headers, watch: pollEvery(2000) };
  const server = await createServer(join(root, "docs"), options, restart);

  // VitePress answers unknown URLs with its fallback page, so this handler must come first.
  server.middlewares.stack.unshift({ route: "", handle: routes.handle });

  await server.listen().catch(async (error: unknown) => {
    await server.close();
    throw error;
  });
  return { url: siteUrl(port), close: () => server.close() };
}

/** Serves the built site in a folder. */
export async function serveBuiltSite(folder: string, port: number, cookie: string): Promise<RunningSite> {
  const { default: sirv } = await import("sirv");
  const files = sirv(folder, {
    // The site's own 404 page redirects URLs that have moved.
    onNoMatch: async (_, response) => {
      const page = await readFile(join(folder, "404.html")).catch(() => "Page not found.");
      response.writeHead(404, { "content-type": "text/html; charset=utf-8" }).end(page);
    },
  });

  const server = createHttpServer((request, response) => {
    // Set here, so that 304 responses have it too.
    response.setHeader("set-cookie", cookie);
    routes.handle(request, response, () => files(request, response));
  });

  await new Promise<void>((resolve, reject) => {
    server.once("error", reject);
    server.listen(port, "127.0.0.1", resolve);
  });

  const close = async () => {
    server.close();
    server.closeAllConnections();
  };
  return { url: siteUrl(port), close };
}

function siteUrl(port: number): string {
  return `http://127.0.0.1:${port}/`;
}
