/** Headers as an operator types them: a name, a colon and a value in each line. */

import { fill } from "../html.js";
import { T } from "../text.js";
/** @import { Item } from "../types.js" */

const HEADER = /^([^\s=]+?)\s*:\s+(.*)$|^([^\s:=]+)\s*[:=]\s*(.*)$/;

/**
 * Returns the lines that are not empty, without their outer spaces.
 *
 * @param {string} [text]
 */
export function linesOf(text = "") {
  return text
    .split(/[\r\n]+/)
    .map((line) => line.trim())
    .filter(Boolean);
}

/** @param {string} [text] */
export function headersOf(text) {
  return Object.fromEntries(linesOf(text).map(entryOf));
}

/**
 * Says what is wrong with the field `headers`. It quotes no line, because a value may be a secret.
 *
 * @param {Item} values
 */
export function wrongHeaderIn({ headers }) {
  const names = linesOf(headers).map((line) => entryOf(line)[0]);
  const wrong = names.findIndex((name, i) => name === undefined || names.indexOf(name) < i);
  return wrong >= 0 && fill(T.wrongHeader, { number: wrong + 1 });
}

/** @param {string} line */
function entryOf(line) {
  return (
    HEADER.exec(line)
      ?.slice(1)
      .filter((part) => part !== undefined) ?? []
  );
}
