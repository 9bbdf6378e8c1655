/**
 * For .ci/windows. To esbuild under Wine, the links in `node_modules/@workbook` look like plain folders, so it would
 * bundle a module once for each of its paths. On Windows itself they are junctions, which esbuild resolves.
 */
const { realpathSync } = require("node:fs");

const nested = Symbol("a resolution that this plugin asked for");

function setup(build) {
  build.onResolve({ filter: /@workbook/ }, async ({ path, kind, resolveDir, pluginData }) => {
    if (pluginData === nested) return undefined;

    const result = await build.resolve(path, { kind, resolveDir, pluginData: nested });
    const isFile = result.namespace === "file" && !result.external;
    return isFile ? { ...result, path: realpathSync.native(result.path) } : undefined;
  });
}

/** Wraps esbuild's `build`. */
exports.resolvingLinks =
  (build) =>
  ({ plugins = [], ...options }) =>
    build({ ...options, plugins: [...plugins, { name: "wine-links", setup }] });
