/**
 * The pages that learners have, in each form of the course: their links lead somewhere, and their commands are there.
 *
 * @module-tag thorough
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";
import { writeLearnerFolder } from "@workbook/course/internal/init/learner-files";
import { type Files, listCourseFiles } from "@workbook/course/internal/update/files";
import { afterAll, describe, expect, it } from "vitest";
import { buildEditionFiles } from "../src/handout/write-edition.ts";
import { root } from "../src/installation.ts";

const folder = mkdtempSync(join(tmpdir(), "learner-"));
afterAll(() => rmSync(folder, { recursive: true }));
writeLearnerFolder(root, folder, "mine", { dependency: "0.1.0" });

const forms: readonly (readonly [string, Files])[] = [
  ["a clone", listCourseFiles(root)],
  ["a learner's edition", await buildEditionFiles(root)],
  ["a folder that init made", listCourseFiles(folder)],
];

describe.each(forms)("the pages of %s", (_, files) => {
  const pages = [...files]
    .filter(([path]) => path.endsWith(".md"))
    .map(([path, read]) => [path, read().toString()] as const);

  it("have no link that leads nowhere", () => {
    const places = new Map(pages.map(([path, text]) => [path, placesIn(text)]));
    const folders = new Set([...files.keys()].map((path) => posix.dirname(path)));
    const broken = pages.flatMap(([page, text]) =>
      linksIn(text)
        .filter((link) => {
          const [path = "", place = ""] = link.split("#");
          const target = path === "" ? page : posix.join(posix.dirname(page), path);
          if (!files.has(target)) return !folders.has(target);
          return place !== "" && !places.get(target)?.has(place);
        })
        .map((link) => `${page}: ${link}`),
    );
    expect(pages.flatMap(([, text]) => linksIn(text)).length).toBeGreaterThan(100);
    expect(broken).toEqual([]);
  });

  it("name no command that is not there", () => {
    const scriptsOf = (path: string) => Object.keys(JSON.parse(files.get(path)?.().toString() ?? "{}").scripts ?? {});
    const hasWorkspaces = files.get("package.json")!().includes('"workspaces"');
    // These two pages say how the references are measured.
    const own = pages.filter(([page]) => !/^(docs\/engine|packages\/explorer\/README)\.md$/.test(page));
    const missing = own.flatMap(([page, text]) => {
      const there = [...scriptsOf("package.json"), ...scriptsOf(posix.join(posix.dirname(page), "package.json"))];
      const named = [...text.matchAll(/\bnpm (?:run )?(start|test|(?<=run )[\w:-]+(?: -w)?)/g)].map(
        ([, name]) => name!,
      );
      const isThere = (name: string) => (name.endsWith(" -w") ? hasWorkspaces : there.includes(name));
      return [...new Set(named)].filter((name) => !isThere(name)).map((name) => `${page}: ${name}`);
    });
    expect(missing).toEqual([]);
  });
});

/** The links and pictures of a page that lead to other files or places, without those in code. */
function linksIn(text: string): string[] {
  const prose = withoutBlocks(text).replaceAll(/`[^`\n]*`/g, "");
  const links = [...prose.matchAll(/\]\(([^)\s]+)[^)]*\)|\s(?:src|href)="([^"]+)"/g)].map(
    ([, link, source]) => link ?? source!,
  );
  return links.filter((link) => !/^[a-z]+:/.test(link));
}

/** The places in a page to which a link can lead. Headings are named as editors and code hosts name them. */
function placesIn(text: string): ReadonlySet<string> {
  const places = new Set([...text.matchAll(/\sid="([^"]+)"/g)].map(([, id]) => id!));
  for (const [, heading] of withoutBlocks(text).matchAll(/^#+ +(.*)$/gm)) {
    const words = heading!.replaceAll(/\]\([^)]*\)|<[^>]*>/g, "").toLowerCase();
    const name = words.replaceAll(/[^\p{L}\p{N}_ -]/gu, "").replaceAll(" ", "-");
    let free = name;
    for (let number = 1; places.has(free); number++) free = `${name}-${number}`;
    places.add(free);
  }
  return places;
}

function withoutBlocks(text: string): string {
  return text.replaceAll(/^```[\s\S]*?^```$/gm, "");
}
