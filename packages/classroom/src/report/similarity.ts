/**
 * The instructor's page on similar submissions: groups with the same files, and pairs with a similar structure. Two submissions are as similar as
 * the share of common fingerprints of their syntax trees, without names. Winnowing [SWA03] chooses the fingerprints.
 */
import { crc32 } from "node:zlib";
import { classFolder, grouped, starterFolder } from "@workbook/intake";
import { parse } from "acorn";
import { full } from "acorn-walk";
import { transformSync } from "esbuild";
import type { ClassData } from "../graded-class.ts";
import { type Html, html, page, studentLinks, table } from "./page.ts";
import { type Files, textsIn } from "./sources.ts";

/** Writes the page. */
export function similarityPage(root: string, data: ClassData): string {
  return page(
    "Similar submissions",
    html`<p>The comparison looks at the structure of the code, without names and values, and without the code of the starter [SWA03]. The list shows
where to look, and proves nothing: a small task has few right solutions.</p>${data.tasks.map((task) => html`<h2>${task}</h2>${similarIn(root, data, task)}`)}`,
  );
}

function similarIn(root: string, data: ClassData, task: string): Html {
  const starter = textsIn(starterFolder(root, task));
  const worksOf = (student: string) => textsIn(classFolder(data.dir).submission(student, task));
  // Students with the same files are compared once: ten copies would fill the list with their 45 pairs.
  const handed = data.collection.submissions.filter((one) => one.task === task && one.status === "collected");
  const groups = [...grouped(handed, ({ hash }) => hash).values()].map((same) => same.map(({ student }) => student));
  const works = function* () {
    for (const [student] of groups) yield [student!, worksOf(student!)] as const;
  };
  const linkTo = (first: string) => {
    const others = groups.find(([student]) => student === first)!.length - 1;
    return html`${studentLinks(data, [first])}${others === 0 ? "" : ` and ${others} with the same files`}`;
  };
  const rows = similarPairs(works(), starter).map(({ one, other, share }) => {
    return [linkTo(one), linkTo(other), `${Math.round(share * 100)} %`];
  });
  // All students have received the starter, so it is nobody's copy.
  const isOwn = (student: string) => Object.entries(worksOf(student)).some(([path, text]) => text !== starter[path]);
  const copies = groups.filter((students) => students.length > 1 && isOwn(students[0]!));
  if (rows.length === 0 && copies.length === 0) return html`<p>No two submissions have much in common.</p>`;
  return html`${copies.map((students) => html`<p>The same files: ${studentLinks(data, students)}</p>`)}
${rows.length > 0 && table("Pairs, most alike first", ["student", "and", "share"], rows)}`;
}

/**
 * Finds the pairs that share the most, the most alike first.
 *
 * @param works sources of each submission, by student
 * @param starter sources that all students received; fingerprints from them do not count
 */
export function similarPairs(works: Iterable<readonly [student: string, sources: Files]>, starter: Files) {
  const given = fingerprints(starter);
  const ownOf = (sources: Files) => [...fingerprints(sources)].filter((print) => !given.has(print));
  return mostAlike(new Map(Array.from(works, ([student, sources]) => [student, ownOf(sources)])));
}

/** The smallest set that counts: a few common fingerprints are a coincidence. */
const fewest = 5;

/**
 * Lists at most `most` pairs in which one set has a share of at least `least` of the smaller one. For each set of fingerprints, an index of the
 * earlier ones counts the common fingerprints in one pass.
 */
export function mostAlike(prints: ReadonlyMap<string, readonly number[]>, { least = 0.8, most = 200 } = {}) {
  const sets = [...prints].filter(([, own]) => own.length >= fewest);
  const placesOf = new Map<number, number[]>();
  let found: { one: number; other: number; share: number }[] = [];
  const best = () => found.sort((a, b) => b.share - a.share || a.one - b.one || a.other - b.other).slice(0, most);
  for (const [other, [, own]] of sets.entries()) {
    const common = new Uint32Array(other);
    for (const print of own) {
      const places = placesOf.get(print) ?? [];
      for (const one of places) common[one]!++;
      places.push(other);
      placesOf.set(print, places);
    }
    for (const [one, count] of common.entries()) {
      const share = count / Math.min(own.length, sets[one]![1].length);
      if (share >= least) found.push({ one, other, share });
    }
    if (found.length > 100_000) found = best();
  }
  return best().map(({ one, other, share }) => ({ one: sets[one]![0], other: sets[other]![0], share }));
}

/** The number of consecutive syntax nodes in a fingerprint. */
const gramLength = 12;
/** The size of a window. Each window keeps at least one of its fingerprints. */
const window = 6;

/** Computes the fingerprints of sources: the smallest hash in each window. */
function fingerprints(sources: Files): Set<number> {
  const runs = <Item>(items: readonly Item[], length: number) =>
    items.slice(length - 1).map((_, at) => items.slice(at, at + length));
  const prints = Object.values(sources).flatMap((text) => {
    const hashes = runs(kindsIn(text), gramLength).map((gram) => crc32(gram.join(" ")));
    return runs(hashes, Math.min(window, hashes.length)).map((own) => Math.min(...own));
  });
  return new Set(prints);
}

/** Lists the kinds of a source's syntax nodes, inner nodes first, without names and values. A source that cannot be parsed has none. */
function kindsIn(text: string): string[] {
  const kinds: string[] = [];
  try {
    const { code } = transformSync(text, { loader: "ts", target: "es2023", logLevel: "silent" });
    full(parse(code, { ecmaVersion: "latest", sourceType: "module" }), ({ type }) => void kinds.push(type));
  } catch {
    return [];
  }
  return kinds;
}
