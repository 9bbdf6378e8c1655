/** Identifies the files that the course site is built from, and finds a build of them. */
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { listCourseFiles } from "@workbook/course/internal/update/files";
import { exerciseIds } from "@workbook/grading/course";
import { listOwnTestFiles } from "./own-test-files.ts";

/** The file of a built site that has its sources' fingerprint. It's written last. */
export const stampName = ".sources";

/** Where `npm run docs` builds. */
export const distFolder = (root: string) => join(root, "docs", ".vitepress", "dist");

/** Where the dashboard builds, so that it never replaces a site that someone is about to publish. */
export const buildsFolder = (root: string) => join(root, "docs", ".vitepress", "cache", "sites");

export function findBuild(root: string, fingerprint: string): string | undefined {
  return [join(buildsFolder(root), fingerprint), distFolder(root)].find((folder) => {
    const stamp = join(folder, stampName);
    return existsSync(stamp) && readFileSync(stamp, "utf8") === fingerprint;
  });
}

const hashes = new Map<string, { readonly state: string; readonly hash: string }>();

/** Hashes by content, so that a checkout that changes nothing costs no build. A learner's own work doesn't count. */
export function fingerprintSite(root: string): string {
  const lines = listSources(root).flatMap((path) => {
    const file = join(root, path);
    const stats = statSync(file, { throwIfNoEntry: false });
    if (!stats) return [];

    const state = `${stats.size} ${stats.mtimeMs} ${stats.ctimeMs}`;
    const known = hashes.get(file);
    const hash = known?.state === state ? known.hash : hashContents(readFileSync(file));
    hashes.set(file, { state, hash });
    return `${hash} ${path}`;
  });
  return hashContents(lines.join("\n"));
}

function hashContents(contents: string | Buffer): string {
  return createHash("sha256").update(contents).digest("hex").slice(0, 16);
}

const singleFiles = ["README.md", "package.json", "package-lock.json", "tsconfig.base.json", "exercises/README.md"];

/** What an editor leaves beside a file that it has open, and Vite beside its configuration. */
const temporaryFile = /\/[.#][^/]*$|~$|\.timestamp-/;
const generatedPage = /^docs\/(api|instructor-site)\//;
const exerciseSource = /^(README\.md$|[^/]+\.json$|(given|grading|pictures|starter|test)\/)/;

function listSources(root: string): string[] {
  const list = (folder: string) =>
    existsSync(join(root, folder)) ? [...listCourseFiles(join(root, folder)).keys()] : [];
  const listBelow = (folder: string) => list(folder).map((path) => `${folder}/${path}`);

  const exerciseFiles = exerciseIds(root).flatMap((id) => {
    const paths = list(`exercises/${id}`).filter((path) => exerciseSource.test(path));
    const hasOtherTests = paths.some((path) => /^test\/.*\.test\.ts$/.test(path) && path !== "test/visible.test.ts");
    const ownTests = hasOtherTests ? listOwnTestFiles(root, id).map((path) => `test/${path}`) : [];
    return paths.filter((path) => !ownTests.includes(path)).map((path) => `exercises/${id}/${path}`);
  });

  const packages = readdirSync(join(root, "packages"), { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name !== "tools")
    .map(({ name }) => `packages/${name}`);

  const folders = ["docs", "solutions", ...packages.map((folder) => `${folder}/src`)];
  const manifests = packages.map((folder) => `${folder}/package.json`);

  const paths = [...singleFiles, ...folders.flatMap(listBelow), ...manifests, ...exerciseFiles];
  return paths.filter((path) => !temporaryFile.test(path) && !generatedPage.test(path)).sort();
}
