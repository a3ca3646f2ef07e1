import htm from "htm";
import { h } from "preact";
/** @import { View } from "./types.js" */

/** Builds elements from a template. Values in it become text, never markup. */
export const html = /** @type {(strings: TemplateStringsArray, ...values: unknown[]) => import("preact").VNode} */ (
  htm.bind(h)
);

const PLACEHOLDER = /\{(\w+)\}/;

/**
 * Returns the parts of a text, with a value for each `{name}`. The values may be elements.
 *
 * @param {string} text
 * @param {Record<string, View>} values
 */
export function rich(text, values) {
  return text.split(PLACEHOLDER).map((part, i) => (i % 2 === 0 ? part : values[part]));
}

/**
 * Returns a text with a value for each `{name}`.
 *
 * @param {string} text
 * @param {Record<string, string | number>} values
 */
export function fill(text, values) {
  return rich(text, values).join("");
}
