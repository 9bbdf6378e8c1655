/**
 * Redirects old URLs of the API reference: those from when each package was a single page, such as
 * `/api/harness.html#trace`, and those of pages whose source files have been renamed.
 */
import { useData, withBase } from "vitepress";
import { onMounted, watch } from "vue";

/** A package's front matter lists the new page of each old anchor. Call this once, from the theme's `setup`. */
export function followMovedAnchors(): void {
  const { frontmatter, hash, page: current } = useData();
  const redirect = () => {
    if (current.value.isNotFound) return redirectToPackage();

    const anchorsByPage: Readonly<Record<string, readonly string[]>> = frontmatter.value["moved"] ?? {};
    const anchor = decodeURIComponent(hash.value.slice(1));
    // Lessons used to link to `uses-trace`. A numeric suffix used to disambiguate equal names, which are now on
    // different pages.
    for (const name of [anchor, anchor.replace(/^uses-|-\d+$/g, "")]) {
      const page = Object.keys(anchorsByPage).find((candidate) => anchorsByPage[candidate]?.includes(name));
      // Replace the history entry, so that Back doesn't redirect again.
      if (page !== undefined) return location.replace(withBase(`/api/${page}.html#${name}`));
    }
  };

  onMounted(redirect);
  watch([frontmatter, hash], redirect, { flush: "post" });
}

/** Sends a missing page of a package to the package's own page, which knows where each anchor is now. */
function redirectToPackage(): void {
  const api = withBase("/api/");
  if (!location.pathname.startsWith(api)) return;
  const [name, ...subPath] = location.pathname.slice(api.length).split("/");
  if (name && subPath.length > 0) location.replace(`${api}${name}.html${location.hash}`);
}
