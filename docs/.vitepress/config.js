/**
 * VitePress doesn't compile the workspace packages that a configuration imports, so the launcher loads the real one.
 */
import { loadSource } from "@workbook/launcher";

const { default: configuration } = await loadSource(new URL("../../packages/site/src/config.ts", import.meta.url));
export default configuration;
