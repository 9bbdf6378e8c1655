/**
 * A Vite plugin that limits a development server to the site's pages and the files that they import. Anyone on the
 * machine can reach that server, and Vite would serve any file of the course, including a learner's code, or open it
 * in an editor.
 */
import { existsSync } from "node:fs";
import { unescape as decodePercents } from "node:querystring";
import { extname, join } from "pathe";
import type { createServer, Plugin, SiteConfig } from "vitepress";

type DevServer = Awaited<ReturnType<typeof createServer>>;

const virtualPrefixes = [
  "/@vite/",
  "/@siteData",
  "/@localSearchIndex",
  "/@id/__x00__",
  "/@id/@localSearchIndex",
  "/@workbench/",
];

export function siteFilesOnly(): Plugin {
  return {
    name: "site-files-only",
    enforce: "pre",
    configureServer(server) {
      const { base } = server.config;

      server.middlewares.use((request, response, next) => {
        const url = decodePercents(request.url ?? "");
        const [path = "", ...query] = (url.startsWith(base) ? url.slice(base.length - 1) : url).split("?");

        // Vite must not be able to read the URL as another path than we do.
        const isPlain = !/\/\.\.|[\\#%\0]/.test(url) && /^[\w.=&-]*$/.test(query.join("?"));
        if (isPlain && isSiteFile(server, path)) return next();
        if (!["", ".html"].includes(extname(path))) return void response.writeHead(404).end();

        // All pages have the same HTML, and the router reads the URL.
        request.url = `${base}.vitepress-page.html`;
        next();
      });
    },
  };
}

function isSiteFile({ config, moduleGraph }: DevServer, path: string): boolean {
  const { pages, rewrites } = (config as typeof config & { vitepress: SiteConfig }).vitepress;
  const file = path.startsWith("/@fs/") ? path.replace(/^\/@fs(\/(?=\w:|\/))?/, "") : join(config.root, path);

  const isPage = pages.some((page) => path === `/${rewrites.map[page] ?? page}`);
  const isPicture = /^\/(docs|exercises\/[^/]+)\/pictures\//.test(path);
  const isPublic = extname(path) !== "" && existsSync(join(config.publicDir, path));
  const isLibrary =
    file.startsWith(join(config.cacheDir, "deps/")) || file.endsWith("/vitepress/dist/client/app/index.js");
  const isImported = moduleGraph.getModulesByFile(file) !== undefined;
  return (
    isPage ||
    isPicture ||
    isPublic ||
    isLibrary ||
    isImported ||
    virtualPrefixes.some((prefix) => path.startsWith(prefix))
  );
}
