/**
 * The site's search: VitePress's full-text search, plus exact keywords. Full text alone ranks a glossary entry or a
 * passing mention above the lesson on a topic, so a section can also be indexed under a whole query, such as "2PC"
 * or "ctx.send".
 *
 * A keyword is a hidden word that we add to a section's indexed text. The section that should come first for "2PC" gets
 * `=2pc`, and the runners-up get `~2pc`. A half-typed API name doubles the sign, as in `==settim` for `setTimer`, and
 * ranks below every whole keyword. An API name in its exact case, as in `=~^vote` for `Vote`, ranks above them all.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Exercise } from "@workbook/grading";
import { readTracks } from "@workbook/grading/course";
import type { DefaultTheme } from "vitepress";
import { memberPrefixes } from "./markdown/guide-links.ts";
import { sourceOf } from "./markdown/links.ts";

/** How a query is run. These functions are serialized into pages, so each must be self-contained. */
export const searchOptions = {
  /** The query as an exact name, as words, and as one keyword, whatever its case, punctuation and plural. */
  tokenize(query: string): string[] {
    const words = query.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];
    const keyword = words.join("+").replace(/s$/, "");
    const exactName = query
      .replace(/\(\)|\s+$|^\s+/g, "")
      .replace(/[A-Z]/g, "^$&")
      .replaceAll("_", "+")
      .toLowerCase();
    return keyword ? [`=~${exactName}`, ...words, ...["==", "~~", "=", "~"].map((marker) => marker + keyword)] : words;
  },
  prefix: (term: string) => !/^[=~]/.test(term),
  // Allow typos only from five letters on: "2PC" must not match "3PC".
  fuzzy: (term: string) => /^[^=~]{5}/.test(term) && 0.2,
  // The boosts are orders of magnitude apart, so that a keyword's marker outweighs the full-text score.
  boostTerm: (term: string) =>
    ({ "=~": 1e36, "=": 1e24, "~": 1e18, "==": 1e12, "~~": 1e6 })[term.replace(/[^=~].*/s, "")] ?? 1,
  boostDocument(url: string, term: string): number {
    // Someone who searches from the API reference is looking for its entries.
    const isInReference = globalThis.location?.pathname.includes("/api/");
    const apiBoost = isInReference ? 20 : 0.01;
    // Many exercises have a `Vote`. The reader's own comes first, and then the earlier ones.
    const [, number] = /\/api\/exercises\/(\d\d)-/.exec(url) ?? [];
    const isOwnExercise = globalThis.location?.pathname.includes(`/exercises/${number}-`);
    if (isOwnExercise) return term.startsWith("=~") ? 1_000 * apiBoost : apiBoost;
    // Elsewhere, "replay" means the command, and not a function of exercise 11.
    if (number && !isInReference && /^=~[a-z]+$/.test(term)) return 0;
    if (number) return apiBoost / (10 + 10 * Number(number));
    // The engines' names come after their namesakes, such as the checker's `explore`.
    if (/\/api\/(explorer|protocols|simulator)/.test(url)) return apiBoost / 2_000;
    if (url.includes("/api/")) return apiBoost;
    // In a search from the API reference, only the best lesson on a topic outranks the API's entries.
    if (isInReference && term.startsWith("~")) return 0;
    if (url.includes("/exercises/")) return 4;
    const isForMaintainers = /\/(mutants|architecture|engine|hacking)/.test(url);
    return isForMaintainers ? 0.3 : 1;
  },
};

export function configureSearch(root: string): DefaultTheme.LocalSearchOptions {
  // An exercise that is in several tracks keeps only its last position, and a track that borrows it doesn't count.
  const exercises = readTracks(root)
    .flatMap(({ name, exercises }) => exercises.filter(({ track }) => track?.alsoIn?.[name] === undefined))
    .filter((exercise, index, all) => all.lastIndexOf(exercise) === index);

  const terms = readHeadings(root, "GLOSSARY.md", "###");
  // A real database has a section of its own, however often a lesson mentions it.
  const databases = readHeadings(root, "REAL-DATABASES.md", "##");
  const ideas = terms.filter((term) => !databases.includes(term));
  // A later entry replaces an earlier one, so what the exercises declare wins.
  const lessonsByTopic = new Map([...findTermLessons(root, exercises, ideas), ...findConceptLessons(exercises)]);

  return {
    miniSearch: { searchOptions },
    _render(source, env, md) {
      const page = sourceOf(env, root);
      const html = md.render(page.startsWith("docs/api/") ? selectPublicText(source) : source, env);
      if (env.frontmatter?.["search"] === false) return "";
      return addKeywords(html, page, lessonsByTopic, terms);
    },
  };
}

function readHeadings(root: string, page: string, level: "##" | "###"): string[] {
  const text = readFileSync(join(root, "docs", page), "utf8");
  return Array.from(text.matchAll(new RegExp(`(?<=^${level} ).+$`, "gm")), ([title]) => title);
}

/** @param page the path of the page's source in the project */
function addKeywords(html: string, page: string, lessonsByTopic: Topics, terms: readonly string[]): string {
  const [, id] = /^exercises\/([^/]+)/.exec(page) ?? [];
  if (id !== undefined) {
    const topics = [...lessonsByTopic].filter(([, ids]) => ids.includes(id));
    const keywords = topics.map(([topic, [main]]) => `${main === id ? "=" : "~"}${topic}`);
    return addHeadingKeywords(html, "h1", (title) => [primaryKeyword(title), ...keywords]);
  }

  const name = page.replace(/^docs\/|(\/index)?\.md$/g, "");
  if (name.startsWith("api/exercises/"))
    return addHeadingKeywords(html, "h3", (title) => listExactKeywords(title, lessonsByTopic));
  if (name.startsWith("api/")) return addApiKeywords(html, terms, lessonsByTopic);

  const withCommands = name === "COMMANDS" ? addCommandKeywords(html) : html;
  const titled = addHeadingKeywords(withCommands, "h1", (title) => [primaryKeyword(title), primaryKeyword(name)]);
  // "Install" means the course's own "Install and start".
  if (name === "COURSE") return addHeadingKeywords(titled, "h2", (title) => title.split(" and ").map(primaryKeyword));
  if (name !== "GLOSSARY") return addHeadingKeywords(titled, "h2", (title) => [secondaryKeyword(title)]);
  // A glossary entry ranks just below the lesson that teaches the term.
  return addHeadingKeywords(titled, "h3", (term) =>
    lessonsByTopic.has(toKeyword(term)) ? [secondaryKeyword(term)] : [],
  );
}

/** Likely queries from a learner who doesn't know a command, keyed by the code in COMMANDS.md that answers them. */
const queriesByCode: Readonly<Record<string, readonly string[]>> = {
  "npm run reset": ["start over", "start again", "restore starter", "undo my changes", "backup"],
  "npm run pack": ["hand in", "submit", "zip"],
  "npm run status": ["score", "my progress"],
  "npm run hint": ["stuck"],
  "console.log": ["console.log", "console", "print", "debug output"],
  "--debug": ["debug", "debugger", "breakpoint"],
  "--watch": ["watch"],
  "--checkpoint": ["checkpoint", "skip a step"],
};

/**
 * Indexes the first mention of each command under its name. Full text alone buries it, because the commands share one
 * long table, and every lesson mentions some.
 */
function addCommandKeywords(html: string): string {
  const indexedQueries = new Set<string>();

  return html.replace(/<code>([^<]+)<\/code>/g, (markup, code: string) => {
    const names = /^npm (?:run )?([a-z-]+)/.exec(code) ?? [];
    const purposes = Object.entries(queriesByCode).flatMap(([text, queries]) => (code.includes(text) ? queries : []));
    const queries = [...names, ...purposes].filter((query) => !indexedQueries.has(query));

    for (const query of queries) indexedQueries.add(query);
    return `${markup} ${queries.map(secondaryKeyword).join(" ")} `;
  });
}

const primaryKeyword = (query: string) => `=${toKeyword(query)}`;
const secondaryKeyword = (query: string) => `~${toKeyword(query)}`;

/** None for a lesson's topic in lower case or in the plural: "backoff" and "Sagas" mean the lessons. */
function listExactKeywords(name: string, lessonsByTopic: Topics): string[] {
  const isTopic = /^[^A-Z]*$|s\s*$/.test(name) && lessonsByTopic.has(toKeyword(name));
  return isTopic ? [] : searchOptions.tokenize(name).slice(0, 1);
}

function toKeyword(query: string): string {
  return searchOptions.tokenize(query).at(-1)?.slice(1) ?? "";
}

/** Adds keywords below each heading of a level. */
function addHeadingKeywords(html: string, tag: string, listKeywords: (title: string) => readonly string[]): string {
  const headings = new RegExp(`<${tag}[^>]*>([^<]*).*?</${tag}>`, "g");
  return html.replace(headings, (markup, title) => `${markup} ${listKeywords(title).join(" ")} `);
}

/** A keyword, and the ids of the exercises that teach it, the main one first. */
type Topic = readonly [keyword: string, exercises: readonly string[]];
type Topics = ReadonlyMap<Topic[0], Topic[1]>;

/**
 * The exercises' numbers and concepts. A concept's main lesson has it in its title or among its first two concepts, or
 * else is the first in track order to teach it.
 */
function findConceptLessons(exercises: readonly Exercise[]): Topic[] {
  const numbers = exercises.map(({ id }): Topic => [id.slice(0, 2), [id]]);

  const concepts = [...new Set(exercises.flatMap(({ concepts }) => concepts))].flatMap((concept) => {
    const name = concept.replace(/ \(.*/, "");
    const rank = ({ title, concepts }: Exercise) =>
      title.toLowerCase().includes(name.toLowerCase()) ? -1 : Math.min(2, concepts.indexOf(concept));
    const lessons = exercises.filter(({ concepts }) => concepts.includes(concept)).sort((a, b) => rank(a) - rank(b));
    const acronyms = concept.match(/\b[A-Z\d]{2,}\b/g) ?? [];
    return [name, ...acronyms].map((query): Topic => [toKeyword(query), lessons.map(({ id }) => id)]);
  });

  return [...numbers, ...concepts];
}

/** The glossary's terms that belong to one lesson, which has at least a third of their mentions. */
function findTermLessons(root: string, exercises: readonly Exercise[], terms: readonly string[]): Topic[] {
  const lessons = exercises.map(({ id }) => {
    const text = readFileSync(join(root, "exercises", id, "README.md"), "utf8");
    // Comments, pictures and the targets of links aren't mentions.
    return { id, words: toKeyword(text.replace(/<!--.*?-->|^!\[.*|\]\(.*?\)/gm, " ")) };
  });

  return terms.map(toKeyword).flatMap((keyword): Topic[] => {
    const counts = lessons.map(({ words }) => words.split(`+${keyword}`).length - 1);
    const maxCount = Math.max(...counts);
    const total = counts.reduce((sum, count) => sum + count, 0);
    const mainLesson = lessons[counts.indexOf(maxCount)];
    const hasMainLesson = mainLesson && maxCount > 0 && 3 * maxCount >= total;
    return hasMainLesson ? [[keyword, [mainLesson.id]]] : [];
  });
}

/**
 * Leaves out the engine's internals, and code blocks, because highlighting them would slow down every start of the dev
 * server.
 */
function selectPublicText(source: string): string {
  return /^search: false$/m.test(source)
    ? ""
    : source.replace(/^## Engine internals$.*|^```.*?^```$|^Source: [^\n]*/gms, "");
}

/** Likely queries from a learner who doesn't know a method's name. These find it from any page. */
const queriesByMember: Readonly<Record<string, readonly string[]>> = {
  "Context.send": ["send", "send message", "send a message"],
  "Context.call": ["call", "RPC"],
  "Context.setTimer": ["timer", "set timer", "setTimeout"],
  "Context.cancelTimer": ["cancel timer", "clearTimeout"],
  "Context.sleep": ["sleep", "delay"],
  "Context.random": ["random", "random number", "Math.random"],
  "Context.now": ["now", "current time", "Date.now"],
  "Context.emit": ["emit"],
};

/** Indexes the sections of an API page under the names that they document. */
function addApiKeywords(html: string, terms: readonly string[], lessonsByTopic: Topics): string {
  let owner = "";

  // A heading names an export or a method, and a table's row names a property.
  const names = /<h([35])[^>]*>(\w+)(\(\))?\??\s*<a.*?<\/h\1>|id="property-[^>]*><\/a>\s*<code>(\w+)/g;
  return html.replace(names, (markup, level, heading, call, property) => {
    const name: string = heading ?? property;
    const exactKeywords = listExactKeywords(name, lessonsByTopic);
    if (level === "3") {
      owner = name;
      // A search for "decision" means neither the type `Decision` nor the function `decisions`.
      const resemblesTerm = terms.some((term) => term !== name && toKeyword(term) === toKeyword(name));
      const keywords = resemblesTerm ? [] : listNameKeywords(name, call ? primaryKeyword : secondaryKeyword);
      return `${markup} ${[...exactKeywords, ...keywords].join(" ")} `;
    }

    const prefix = memberPrefixes[owner];
    const keywords = [primaryKeyword(`${owner}.${name}`)];
    if (prefix) keywords.push(...listNameKeywords(prefix + name, primaryKeyword));
    if (prefix === "") keywords.push(...exactKeywords);
    // Index a bare member name only if it's camel case, like `setTimer`. One like `timeout` is also an ordinary word.
    if (/[A-Z]/.test(name)) keywords.push(...listNameKeywords(name, prefix ? primaryKeyword : secondaryKeyword));
    const purposes = (queriesByMember[`${owner}.${name}`] ?? []).map(secondaryKeyword);
    return `${markup} ${[...keywords, ...purposes].join(" ")} `;
  });
}

/** The keywords for an API name, whole and half typed. */
function listNameKeywords(name: string, keywordFor: (query: string) => string): string[] {
  const beginnings = Array.from(name, (_, length) => name.slice(0, length)).filter((text) =>
    isDistinctivePrefix(text, name),
  );
  return [keywordFor(name), ...beginnings.map(keywordFor).map((keyword) => keyword[0] + keyword)];
}

/**
 * True if the beginning of a name is unlikely to be that of an ordinary word. It must reach into the name's second
 * word, as `commitP` does, or be most of a function's only word, as `simul` is.
 */
function isDistinctivePrefix(beginning: string, name: string): boolean {
  if (/^[a-z]+$/.test(name)) return beginning.length >= 5 && 2 * beginning.length > name.length;
  // Keywords drop a final "s", so `commitS` would stand for "commit".
  return /.[A-Z]|\.\w/.test(beginning.replace(/s$/i, ""));
}
