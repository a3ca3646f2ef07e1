// Splits a page into the sections that the search finds.
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { readContents } from "./contents.mjs";
import { REPOSITORY } from "./folders.mjs";
import { escapeHtml, nameDefinedAt, parse, textOf } from "./markdown.mjs";

/**
 * @typedef {object} Section
 * @property {string} [anchor]
 * @property {string[]} titles the headings above the section and its own, as HTML
 * @property {{ body: string, file?: string, task?: string }} text
 */

const contents = readContents();

/**
 * Splits a page at its headings. A table row that defines a name is a section of its own, with that name as its title.
 * The first section stands for the page: it has no anchor, but the name of the file and its tasks in the index.
 * @param {string} path in the repository
 */
export function sectionsOf(path) {
  const file = basename(path.replace(/(\/README)?\.md$/, ""));
  const task = contents.flatMap((entry) => (entry.path === path && entry.task) || []).join(" ");
  /** @type {Section} */
  let section = { titles: [file], text: { body: "", file, task } };
  let current = section;
  const sections = [section];

  parse(readFileSync(join(REPOSITORY, path), "utf8")).forEach((token, index, tokens) => {
    const start = (/** @type {string[]} */ titles) => {
      current = { anchor: token.attrGet("id") ?? "", titles, text: { body: "" } };
      sections.push(current);
      return current;
    };
    const name = nameDefinedAt(tokens, index);
    if (token.type === "heading_open") {
      const title = escapeHtml(textOf(tokens[index + 1]));
      if (index === 0) section.titles = [title];
      else section = start([...section.titles.slice(0, Number(token.tag.slice(1)) - 1), title]);
    } else if (name) {
      start([...section.titles, escapeHtml(name)]);
    } else if (token.type === "tr_close") {
      current = section;
    } else {
      current.text.body += ` ${token.type === "inline" ? textOf(token) : token.content}`;
    }
  });
  return sections;
}
