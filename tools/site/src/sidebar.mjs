// Derives the navigation from the index of the manual.
import { readContents } from "./contents.mjs";
import { pageOf } from "./links.mjs";
import { escapeHtml } from "./markdown.mjs";

/** @typedef {{ text: string, link?: string, collapsed?: boolean, items?: Item[] }} Item */

/**
 * Returns a group for each heading of the index, with the pages that its section links to. The pages in a table are
 * grouped by their column if there are several columns of links, and otherwise by their row.
 * @param {import("./manual.mjs").Manual} manual
 */
export function sidebarOf({ pages }) {
  /** @type {Item[]} */
  const sidebar = [];
  for (const { path, headings, task, column } of readContents()) {
    const page = pages.get(path);
    if (!page) continue;
    const section = (headings.length > 0 ? headings : ["Start"]).reduce(group, sidebar);
    const items = task ? group(section, column ?? task) : section;
    const link = `/${pageOf(path)}`.replace(/\/index\.md$/, "/");
    if (!items.some((item) => item.link === link)) items.push({ text: escapeHtml(page.title), link });
  }
  return sidebar.map((reader) => ({ ...reader, collapsed: false }));
}

/**
 * Returns the items of the group with this name. Adds the group if it is new.
 * @param {Item[]} items
 * @param {string} name
 * @returns {Item[]}
 */
function group(items, name) {
  const text = escapeHtml(name.charAt(0).toUpperCase() + name.slice(1));
  const known = items.find((item) => item.items && item.text === text);
  if (known?.items) return known.items;
  const added = { text, collapsed: true, items: [] };
  items.push(added);
  return added.items;
}
