/**
 * Finds what a file has in place of an export that it lacks. The file hasn't been bundled, so there's no syntax tree,
 * and this scans its lines.
 */

/** A line that was probably meant to be the export, and how to fix it. */
export interface NearExport {
  readonly line: number;
  /** Continues a sentence whose subject is the line. */
  readonly advice: string;
}

interface Declaration {
  readonly line: number;
  /** Empty for an anonymous default export. */
  readonly name: string;
  readonly exportedAs: "name" | "default" | undefined;
}

const declarationPattern =
  /^\s*(?<exported>export\s+(?<isDefault>default\s+)?)?(?:abstract\s+|async\s+)?(?:class|function|const|let|var)\b[\s*]*(?!extends\b|implements\b)(?<name>[\w$]*)/;

export function findNearExport(source: string, wanted: string): NearExport | undefined {
  // Blanking a comment keeps its line breaks, and so the numbers of the lines below it.
  const lines = source.replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, (comment) => comment.replace(/./g, "")).split("\n");
  const declarations = lines.flatMap((text, index) => parseDeclaration(text, index + 1) ?? []);
  const exported = declarations.filter(({ exportedAs }) => exportedAs !== undefined);

  const namesake = [...exported, ...declarations].find(({ name }) => name === wanted);
  if (namesake?.exportedAs === "default")
    return { line: namesake.line, advice: `exports ${wanted} as the default; remove \`default\`` };
  if (namesake) return explainUnexported(namesake, lines);

  // A file may export several things, so a name that's nothing like the wanted one is no lead.
  const [similar] = exported
    .filter((declaration) => rateLikeness(declaration, wanted) > 1 / 2)
    .sort((left, right) => rateLikeness(right, wanted) - rateLikeness(left, wanted));
  if (similar?.exportedAs === "name")
    return { line: similar.line, advice: `exports ${similar.name}; if that's meant to be ${wanted}, rename it` };

  const byDefault = exported.find(({ exportedAs }) => exportedAs === "default");
  const advice = `has a default export; remove \`default\`, and name it ${wanted}`;
  return byDefault && { line: byDefault.line, advice };
}

function parseDeclaration(text: string, line: number): Declaration | undefined {
  const { exported, isDefault, name } = declarationPattern.exec(text)?.groups ?? {};
  if (name === undefined) return undefined;
  if (!exported) return { line, name, exportedAs: undefined };
  return { line, name, exportedAs: isDefault ? "default" : "name" };
}

function explainUnexported({ line, name }: Declaration, lines: readonly string[]): NearExport {
  const defaultIndex = lines.findIndex((text) => /^\s*export\s+default\s+([\w$]+)/.exec(text)?.[1] === name);
  if (defaultIndex === -1) return { line, advice: `declares ${name} without exporting it; put \`export\` in front` };
  return { line: defaultIndex + 1, advice: `exports ${name} as the default; write \`export { ${name} };\` instead` };
}

/** The share of the shorter name that both names start or end with, ignoring case. */
function rateLikeness({ name }: Declaration, wanted: string): number {
  const left = [...name.toLowerCase()];
  const right = [...wanted.toLowerCase()];
  const length = Math.min(left.length, right.length);
  const prefix = countCommonPrefix(left, right);
  const suffix = countCommonPrefix(left.toReversed(), right.toReversed());
  return length === 0 ? 0 : (prefix + suffix) / length;
}

function countCommonPrefix(left: readonly string[], right: readonly string[]): number {
  const index = left.findIndex((letter, at) => letter !== right[at]);
  return index === -1 ? left.length : index;
}
