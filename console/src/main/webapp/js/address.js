/**
 * The address holds the state of a page: `#/<domain>/<path>?<filters, sort and cursors>`. The path of a resource is
 * that of the REST API.
 */

import { withQuery } from "./api.js";
import { Signal } from "./signal.js";
/** @import { Item } from "./types.js" */

/**
 * @typedef {object} Address
 * @property {string} domain
 * @property {string[]} parts the decoded parts of the path
 * @property {URLSearchParams} query
 */

export const address = new Signal(readAddress());

window.addEventListener("popstate", () => address.set(readAddress()));

/** @returns {Address} */
function readAddress() {
  const [path, query] = location.hash.replace(/^#\/?/, "").split(/\?(.*)/);
  const [domain, ...parts] = path.split("/").filter(Boolean).map(decoded);
  return { domain: domain ?? "", parts, query: new URLSearchParams(query) };
}

/** @param {string} part */
function decoded(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

/**
 * Returns the link to a page.
 *
 * @param {string} path an encoded path in the domain
 * @param {Item} [query]
 */
export function pageLink(path, query = {}, domain = address.value.domain) {
  return withQuery(`#/${encodeURIComponent(domain)}/${path}`, query);
}

/**
 * Returns the path of the REST API for an encoded path in the present domain.
 *
 * @param {string} path
 * @param {Item} [query]
 */
export function inDomain(path, query = {}) {
  return withQuery(`/domains/${encodeURIComponent(address.value.domain)}/${path}`, query);
}

/**
 * Shows a page.
 *
 * @param {string} link
 * @param {boolean} [replaces] true if Back should skip the present page
 */
export function go(link, replaces = false) {
  history[replaces ? "replaceState" : "pushState"](null, "", link);
  address.set(readAddress());
}

/**
 * Returns a parameter of the page, or undefined.
 *
 * @param {string} name
 */
export function parameter(name) {
  return address.value.query.get(name) || undefined;
}

/**
 * Returns the link to this page with other values of a parameter.
 *
 * @param {string} name
 * @param {string[]} values
 * @param {boolean} [keepsPages] false to show the first page of each list
 */
export function linkWith(name, values, keepsPages = false) {
  const query = new URLSearchParams(address.value.query);
  for (const key of [...query.keys()]) {
    if (key === name || (!keepsPages && /cursor$/i.test(key))) query.delete(key);
  }
  values.filter(Boolean).forEach((value) => query.append(name, value));
  return location.hash.replace(/\?.*/, "") + (query.size > 0 ? `?${query}` : "");
}
