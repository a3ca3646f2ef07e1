import { NONE } from "../format.js";
import { html } from "../html.js";

/** Characters that show nothing, or that change the order of others. Line breaks and tabs show themselves. */
const INVISIBLE = /((?![\n\t])[\p{Cc}\p{Bidi_Control}\u2028\u2029\u200b\ufeff])/u;

/**
 * A text of a user. Its direction does not affect its neighbours, and an invisible character shows its number.
 *
 * @param {{text?: string}} props
 */
export function UserText({ text }) {
  if (text === undefined) return NONE;
  const parts = String(text)
    .split(INVISIBLE)
    .map((part, i) => (i % 2 === 0 ? part : html`<span class="control">${codeOf(part)}</span>`));
  return html`<bdi dir="ltr">${parts}</bdi>`;
}

/** @param {string} character */
function codeOf(character) {
  return `U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0")}`;
}
