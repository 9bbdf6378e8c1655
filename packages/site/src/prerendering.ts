/** VitePress bundles the site twice: once for browsers, and once to prerender its pages. */
import type { Plugin } from "vitepress";

const emptyModule = "\0empty";

/**
 * Skips the work that the second bundle doesn't need. It never searches or starts a worker, and its size doesn't
 * matter, because it's deleted after the build.
 */
export const leanPrerendering: Plugin = {
  name: "lean-prerendering",
  enforce: "pre",
  config: (_, { isSsrBuild }) => (isSsrBuild ? { build: { rollupOptions: { treeshake: false } } } : undefined),
  resolveId(id, _, { ssr }) {
    const isForBrowsers = id === "@localSearchIndex" || id.endsWith("?worker");
    return ssr && isForBrowsers ? emptyModule : undefined;
  },
  load: (id) => (id === emptyModule ? "export default {};" : undefined),
};
