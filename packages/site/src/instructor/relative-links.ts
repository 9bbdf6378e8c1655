/** Lets built pages be opened from disk, without a server. */

/**
 * Makes a page's links relative. The site's script, which search needs, runs only if the site is at the root of its
 * origin: elsewhere its router wouldn't find the page.
 * @param page the page's path on the site: `review/index.md`
 */
export function withRelativeLinks(text: string, page: string): string {
  const pathToRoot = "../".repeat(page.split("/").length - 1) || "./";
  const html = text.replace(/(?<= (?:href|src)=")\/(?!\/)([^"#?]*)/g, (_, path: string) => {
    return pathToRoot + (path === "" || path.endsWith("/") ? `${path}index.html` : path);
  });
  return html.replace(
    /<script type="module" src="([^"]+)"><\/script>/,
    `<script type="module">if (new URL("${pathToRoot}", location.href).pathname === "/") import("$1");</script>`,
  );
}
