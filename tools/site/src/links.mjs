// Maps a link to a path in the repository, and that path to its place in the site.
import { existsSync, readFileSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import { unescape } from "node:querystring";
import { REPOSITORY } from "./folders.mjs";

/**
 * Returns the path and the anchor that a link names, or nothing if it has a scheme or a host. As on GitHub, a leading
 * slash means the root of the repository. A directory with a README stands for that page.
 * @param {string} page the path of the page that has the link
 * @param {string} url
 */
export function resolve(page, url) {
  if (/^([a-z][a-z0-9+.-]*:|\/\/)/i.test(url)) return undefined;
  const [link, anchor = ""] = url.split("#").map((part) => unescape(part));
  const path = link ? posix.join(link.startsWith("/") ? "." : posix.dirname(page), link, ".") : page;
  const readme = posix.join(path, "README.md");
  return { path: existsSync(join(REPOSITORY, readme)) ? readme : path, anchor };
}

/**
 * Tells how the site shows a path of the repository.
 * @param {string} path
 */
export function kindOf(path) {
  const file = join(REPOSITORY, path);
  if (path.split("/")[0] === ".." || !existsSync(file)) return "missing";
  if (statSync(file).isDirectory()) return "directory";
  if (path.endsWith(".md")) return "page";
  return path.endsWith(".svg") || readFileSync(file).includes(0) ? "binary" : "text";
}

/**
 * Returns the path of the page that shows a page, a text file or a directory of the repository.
 * @param {string} path
 */
export function pageOf(path) {
  return visible(kindOf(path) === "page" ? path.replace(/(^|\/)README\.md$/, "$1index.md") : `files/${path}.md`);
}

/**
 * Returns the path of the unchanged copy of a file, below `static/`.
 * @param {string} path
 */
export function copyOf(path) {
  return visible(`files/${path}`);
}

/**
 * Renames `.ci` to `dot-ci`, because VitePress and many web servers hide names that begin with a dot.
 * @param {string} path
 */
function visible(path) {
  return path.replace(/(^|\/)\./g, "$1dot-");
}
