/**
 * What `npm pack` runs before and after it writes the tarball. In the repository, the package exports its sources. The tarball has one
 * JavaScript file and one of types, with the other workspaces bundled in, so it needs a different manifest, which npm reads from disk.
 */
import { copyFileSync, existsSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { build } from "esbuild";
import { bundleTypes } from "./bundle-types.ts";

const savedManifest = "package.saved.json";
const readJson = (file: string) => JSON.parse(readFileSync(file, "utf8"));

function restore(): void {
  if (existsSync(savedManifest)) renameSync(savedManifest, "package.json");
  for (const path of ["dist", "LICENSE"]) rmSync(path, { recursive: true, force: true });
}

/** Returns the names of the packages that the bundle imports. */
async function bundleCode(): Promise<string[]> {
  const { metafile } = await build({
    entryPoints: ["src/index.ts"],
    outfile: "dist/index.js",
    bundle: true,
    metafile: true,
    format: "esm",
    platform: "node",
    target: "node20",
    charset: "utf8",
    keepNames: true,
    external: Object.keys(readJson("../../package.json").dependencies),
  });
  return metafile.outputs["dist/index.js"]!.imports.map(({ path }) => path).filter((path) => !isBuiltin(path));
}

async function prepare(): Promise<void> {
  const imports = await bundleCode();
  writeFileSync("dist/index.d.ts", bundleTypes());
  copyFileSync("../../LICENSE", "LICENSE");
  const { scripts: _scripts, devDependencies: _tools, ...manifest } = readJson("package.json");
  const versions = Object.entries(readJson("../../package.json").dependencies);
  const dependencies = Object.fromEntries(versions.filter(([name]) => imports.includes(name)));
  const exports = { ".": { types: "./dist/index.d.ts", default: "./dist/index.js" } };
  copyFileSync("package.json", savedManifest);
  const packed = { ...manifest, exports, types: exports["."].types, dependencies };
  writeFileSync("package.json", `${JSON.stringify(packed, null, 2)}\n`);
}

restore();
if (process.argv[2] === "prepare") await prepare();
