// Finds the pages of the manual and the files that they link to, and checks the links.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { globSync } from "tinyglobby";
import { REPOSITORY } from "./folders.mjs";
import { kindOf, resolve } from "./links.mjs";
import { linksOf, parse, textOf } from "./markdown.mjs";

/**
 * @typedef {object} Manual
 * @property {Map<string, Page>} pages by their path in the repository
 * @property {string[]} files the linked files and directories that are no pages
 * @typedef {{ title: string, tokens: import("./markdown.mjs").Token[] }} Page
 */

/** Pages that belong to the site even if no page links to them. */
const FIRST_PAGES = ["*.md", "docs/**/*.md", "client/*/README.md"];

/** @returns {Manual} */
export function readManual() {
  /** @type {Manual} */
  const manual = { pages: new Map(), files: [] };
  // The loop also visits the paths that it adds.
  const paths = new Set(globSync(FIRST_PAGES, { cwd: REPOSITORY }).sort());
  for (const path of paths) {
    const kind = kindOf(path);
    if (kind === "page") {
      const tokens = parse(readFileSync(join(REPOSITORY, path), "utf8"));
      const heading = tokens.findIndex((token) => token.type === "heading_open");
      manual.pages.set(path, { title: heading < 0 ? path : textOf(tokens[heading + 1]), tokens });
      for (const { url } of linksOf(tokens)) paths.add(resolve(path, url)?.path ?? path);
    } else if (kind !== "missing") {
      manual.files.push(path);
      if (kind === "directory") entriesOf(path).forEach((name) => paths.add(`${path}/${name}`));
    }
  }
  return manual;
}

/**
 * Returns the names in a directory of the repository, without hidden files and the output of builds.
 * @param {string} directory
 */
export function entriesOf(directory) {
  return readdirSync(join(REPOSITORY, directory)).filter((name) => !/^(\..*|target|node_modules)$/.test(name));
}

/**
 * Returns a message for each link and image that would not work.
 * @param {Manual} manual
 */
export function brokenLinks({ pages }) {
  return [...pages].flatMap(([page, { tokens }]) =>
    linksOf(tokens).flatMap(({ token, url }) => {
      const target = resolve(page, url);
      const broken = (/** @type {string} */ reason) => [`${page}: the link "${url}" is broken: ${reason}.`];
      if (!target) return token.type === "image" ? broken("an image must be in the repository") : [];
      const { path, anchor } = target;
      if (kindOf(path) === "missing") return broken(`the repository has no ${path}`);
      const found = pages.get(path)?.tokens.some((it) => it.type === "heading_open" && it.attrGet("id") === anchor);
      return anchor && !found ? broken(`${path} has no heading with this anchor`) : [];
    }),
  );
}
