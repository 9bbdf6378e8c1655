/**
 * Assigns each item of the API reference to an audience, from the comments that divide a package's index.ts into
 * groups.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";

const packages = new URL("../../../", import.meta.url);
const engines = "For engines: the programs that check";

/**
 * The audiences in display order. `pages` maps a page to the names on it that are for this audience; an empty list
 * means all.
 */
export const audiences = [
  { title: "For learners", pages: new Map() },
  { title: "For checking your own protocol", pages: new Map() },
  { title: "For authors of exercises", pages: new Map() },
  { title: engines, pages: new Map() },
  { title: "Earlier names, which keep working", pages: new Map() },
];
/** The groups that the entry page leads to. */
const publicAudiences = audiences.slice(0, 3);

for (const name of readdirSync(packages))
  for (const { title, file, names } of parseExports(name)) {
    const { pages } = findAudience(title, name);
    const page = toPagePath(`${name}/${file}`);
    pages.set(page, [...(pages.get(page) ?? []), ...names]);
  }

/**
 * Drops the subfolder from the paths of four packages: `harness/nodes/context` becomes `harness/context`, the URL that
 * lessons and bookmarks link to. Only `board/` is kept.
 */
export function toPagePath(path) {
  return path.replace(/(^|\/)(harness|diagram|explorer|grading-core)\/(?!board\/)\w+\//, "$1$2/");
}

/**
 * Parses a package's exports by group and file. Ungrouped exports are for engines. A re-exported package's files get
 * its name as their folder.
 */
function parseExports(name) {
  const index = new URL(`${name}/src/index.ts`, packages);
  if (!existsSync(index)) return [];

  let title = engines;
  const parts =
    /^\/\/ (?<comment>.+)\.$|^export (?:type )?(?:\*|\{(?<list>[^}]*)\}) from "(?:@workbook\/(?<other>.+)|\.\/(?<file>.+?)(?:\/index)?\.ts)";$/gm;

  return [...readFileSync(index, "utf8").matchAll(parts)].flatMap(({ groups: { comment, list, other, file } }) => {
    title = comment ?? title;
    const names = list?.match(/\w+(?=\s*(?:,|$))/g) ?? [];
    if (other === undefined) return file === undefined ? [] : [{ title, file, names }];

    const reExports = parseExports(other).map((entry) => ({
      title,
      file: `${other}/${entry.file}`,
      names: entry.names.filter((one) => names.includes(one)),
    }));
    return reExports.filter((entry) => entry.names.length > 0);
  });
}

/** A title that names particular engines, such as "For the grader", belongs to the engines' group. */
function findAudience(title, name) {
  const group = audiences.find((audience) => audience.title === (title.startsWith("For the ") ? engines : title));
  if (!group)
    throw new Error(
      `packages/${name}/src/index.ts: "${title}" isn't a known group; use one of those in packages/site/src/typedoc/audiences.js`,
    );
  return group;
}

/** The items on a page that are for an audience. Ungrouped items are for engines. */
export function itemsFor({ title, pages }, { name, children }) {
  const isListed = audiences.some((audience) => audience.pages.has(name));
  const names = isListed ? pages.get(name) : title === engines ? [] : undefined;
  return names ? children.filter((item) => names.length === 0 || names.includes(item.name)) : [];
}

/** False for the engine's internals. */
export function isPublic(item) {
  return publicAudiences.some((audience) => itemsFor(audience, item.parent).includes(item));
}
