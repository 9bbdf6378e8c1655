/**
 * Syntax highlighting in the site's palette, which keeps red and green for verdicts. Stock themes use them for keywords
 * and tags.
 */
import type { MarkdownOptions } from "vitepress";

/** TextMate scopes, with their color in the light and in the dark. */
const colors = [
  { scope: ["comment", "punctuation.definition.comment"], light: "#546172", dark: "#a6b3bf" },
  { scope: ["keyword", "storage", "variable.language", "markup.deleted"], light: "#6040b4", dark: "#b9a8ff" },
  { scope: ["string", "constant", "markup.inserted"], light: "#08726a", dark: "#5fd3c4" },
  { scope: ["entity.name", "support.type", "support.function"], light: "#1f5fa8", dark: "#86bdf5" },
  { scope: ["keyword.operator"], light: "#172535", dark: "#e9eef1" },
];

function defineTheme(type: "light" | "dark", fg: string, bg: string) {
  const settings = colors.map((color) => ({ scope: color.scope, settings: { foreground: color[type] } }));
  return { name: `workbook-${type}`, type, fg, bg, settings };
}

export const codeColors = {
  light: defineTheme("light", "#172535", "#f0f4f4"),
  dark: defineTheme("dark", "#e9eef1", "#18222b"),
} satisfies MarkdownOptions["theme"];
