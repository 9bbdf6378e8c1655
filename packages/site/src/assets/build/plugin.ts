/**
 * A Vite plugin for the `virtual:workbench/*` modules. Each exports the URLs of assets that a page fetches when its
 * workbench opens. The assets are gzipped here and decompressed by the page, so they are small on any static host. A
 * development server builds an asset when it's first fetched.
 */
import { join } from "node:path";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { writeAtomic } from "@workbook/launcher";
import type { Plugin } from "vitepress";
import { type Asset, defineModules } from "./asset-modules.ts";

const prefix = "virtual:workbench/";
const compress = promisify(gzip);

/** @param exercises the ids of the exercises that have a workbench */
export function workbenchModules(root: string, exercises: readonly string[]): Plugin {
  const modules = defineModules(root, exercises);
  const onDemand = new Map<string, { readonly asset: Asset; contents?: Promise<Buffer> }>();
  let onDemandPath: string | undefined;

  return {
    name: "workbench",
    resolveId: (id) => (id.startsWith(prefix) ? `\0${id}` : undefined),
    async load(id, { ssr = false } = {}) {
      if (!id.startsWith(`\0${prefix}`)) return undefined;

      // The workbench is never rendered on the server.
      const assets = ssr ? [] : await modules[id.slice(prefix.length + 1)]!();
      if (onDemandPath === undefined) return writeAssets(root, assets);

      for (const asset of assets) onDemand.set(`${onDemandPath}${asset.name}.bin`, { asset });
      const urls = Object.fromEntries(assets.map(({ key, name }) => [key, `${onDemandPath}${name}.bin`]));
      return `export default ${JSON.stringify(urls)};\nexport const totalBytes = 0;`;
    },
    configureServer({ config, middlewares }) {
      onDemandPath = `${config.base}@workbench/`;
      middlewares.use(({ url = "" }, response, next) => {
        const entry = onDemand.get(url);
        if (!entry) return url.includes("/@workbench/") ? void response.writeHead(404).end() : next();

        // Compressing would take longer than sending.
        entry.contents ??= entry.asset.build().then((contents) => compress(contents, { level: 0 }));
        entry.contents.then((contents) => response.end(contents), next);
      });
    },
  };
}

/** Returns the module's code. */
async function writeAssets(root: string, assets: readonly Asset[]): Promise<string> {
  let totalBytes = 0;
  const imports = await Promise.all(
    assets.map(async ({ name, build }, index) => {
      const file = join(root, "node_modules", ".cache", "workbook", "workbench", `${name}.bin`);
      const contents = await compress(await build());
      writeAtomic(file, contents);
      totalBytes += contents.length;
      return `import file${index} from ${JSON.stringify(`${file}?url`)};`;
    }),
  );

  const fields = assets.map(({ key }, index) => `${JSON.stringify(key)}: file${index}`);
  return `${imports.join("\n")}\nexport default { ${fields.join(", ")} };\nexport const totalBytes = ${totalBytes};`;
}
