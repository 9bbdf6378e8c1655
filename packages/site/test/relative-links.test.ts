import { describe, expect, it } from "vitest";
import { withRelativeLinks } from "../src/instructor/relative-links.ts";

describe("a page of the instructors' edition", () => {
  it("links to files, so that it can be opened without a server", () => {
    const page = '<a href="/exercises/01/#ask">1</a> <img src="/a.svg"> <a href="/">home</a> <a href="#here">2</a>';
    expect(withRelativeLinks(page, "review/01.md")).toBe(
      '<a href="../exercises/01/index.html#ask">1</a> <img src="../a.svg"> <a href="../index.html">home</a> <a href="#here">2</a>',
    );
    expect(withRelativeLinks('<a href="/course.html">', "index.md")).toBe('<a href="./course.html">');
    expect(withRelativeLinks('<a href="https://example.org/">', "index.md")).toBe('<a href="https://example.org/">');
  });

  it("starts the site's script only at a root URL, because the script finds no page elsewhere", () => {
    const page = withRelativeLinks('<script type="module" src="/assets/app.js"></script>', "review/01.md");
    const started = (href: string) => {
      const [, code = ""] = /<script type="module">(.*)<\/script>/.exec(page) ?? [];
      let script: string | undefined;
      new Function("location", "load", code.replace("import(", "load("))({ href }, (path: string) => (script = path));
      return script;
    };
    expect(started("http://127.0.0.1:4000/review/01.html")).toBe("../assets/app.js");
    expect(started("https://example.org/instructors/review/01.html")).toBeUndefined();
    expect(started("file:///courses/site/review/01.html")).toBeUndefined();
  });
});
