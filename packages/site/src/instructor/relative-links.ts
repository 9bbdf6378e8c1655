/** Lets built pages be opened from disk, without a server. */

/** The path in an attribute such as `href="/guide/#top"`. Two slashes would start another host's URL. */
const absolutePath = /(?<= (?:href|src)=")\/(?!\/)([^"#?]*)/g;
const siteScript = /<script type="module" src="([^"]+)"><\/script>/;

/**
 * Makes a page's links relative. The site's script, which search needs, runs only if the site is at the root of its
 * origin: elsewhere its router wouldn't find the page.
 *
 * @param page the page's path on the site: `review/index.md`
 */
export function withRelativeLinks(text: string, page: string): string {
  const depth = page.split("/").length - 1;
  const pathToRoot = depth === 0 ? "./" : "../".repeat(depth);

  const html = text.replace(absolutePath, (_, path: string) => {
    const isFolder = path === "" || path.endsWith("/");
    return pathToRoot + (isFolder ? `${path}index.html` : path);
  });

  const isAtRoot = `new URL("${pathToRoot}", location.href).pathname === "/"`;
  return html.replace(siteScript, `<script type="module">if (${isAtRoot}) import("$1");</script>`);
}
