/** Gives each picture its size, so that the page doesn't move while they load and a link to an anchor lands on it. */
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { MarkdownRenderer } from "vitepress";
import { type PageEnv, sourceOf } from "./tokens.ts";

export function sizePictures(md: MarkdownRenderer, root: string): void {
  md.core.ruler.push("picture-sizes", ({ tokens, env }) => {
    const folder = join(root, dirname(sourceOf(env as PageEnv, root)));
    for (const image of tokens.flatMap(({ children }) => children ?? []).filter(({ type }) => type === "image")) {
      const file = join(folder, image.attrGet("src") ?? "");
      const [width, height] = existsSync(file) ? readSize(file) : [];
      if (width === undefined || height === undefined) continue;
      image.attrSet("width", width);
      image.attrSet("height", height);
    }
  });
}

/** The width and the height in pixels, if a PNG's header or an SVG's root states them. */
function readSize(file: string): readonly (string | undefined)[] {
  const bytes = readFileSync(file);
  if (file.endsWith(".png")) return [16, 20].map((offset) => `${bytes.readUInt32BE(offset)}`);
  const root = /<svg\s[^>]*>/.exec(bytes.toString())?.[0] ?? "";
  return [/\swidth="([\d.]+)"/, /\sheight="([\d.]+)"/].map((pattern) => pattern.exec(root)?.[1]);
}
