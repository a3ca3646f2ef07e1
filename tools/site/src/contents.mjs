// Reads the index of the manual, from which the navigation and some words of the search come.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { REPOSITORY } from "./folders.mjs";
import { resolve } from "./links.mjs";
import { linksOf, parse, textOf } from "./markdown.mjs";

const INDEX = "docs/README.md";

/**
 * @typedef {object} Entry a link of the index
 * @property {string} path its target in the repository
 * @property {string[]} headings the headings above it, without the title
 * @property {string} [task] in a table, the first cell of its row
 * @property {string} [column] in a table with several columns of links, the head of its column
 */

export function readContents() {
  /** @type {Entry[]} */
  const entries = [];
  const tokens = parse(readFileSync(join(REPOSITORY, INDEX), "utf8"));
  /** @type {Record<string, string[]>} */
  const cells = { th: [], td: [] };
  /** @type {string[]} */
  let headings = [];

  tokens.forEach((token, index) => {
    if (token.type === "table_close") cells.th = [];
    if (token.type === "tr_close") cells.td = [];
    if (token.type !== "inline") return;
    const { tag } = tokens[index - 1];
    if (tag === "h2") headings = [textOf(token)];
    if (tag === "h3") headings = [...headings.slice(0, 1), textOf(token)];
    cells[tag]?.push(textOf(token));
    const column = cells.th.length > 2 ? cells.th[cells.td.length - 1] : undefined;
    for (const { url } of linksOf([token])) {
      const target = resolve(INDEX, url);
      if (target) entries.push({ path: target.path, headings, task: cells.td[0], column });
    }
  });
  return entries;
}
