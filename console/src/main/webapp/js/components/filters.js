import { useEffect, useRef, useState } from "preact/hooks";
import { address, go, linkWith, parameter } from "../address.js";
import { html } from "../html.js";
import { Input } from "./input.js";
/** @import { Field, Item } from "../types.js" */

/** A list is loaded when the operator has not typed for this time. */
const TYPING_MILLIS = 250;

/**
 * The filters of a list. Each is a parameter of the address.
 *
 * @param {{fields: Field[]}} props
 */
export function Filters({ fields }) {
  address.use();
  return html`<div class="filters">
    ${fields.map((field) => html`<${Filter} key=${field.name} field=${field} />`)}
  </div>`;
}

/** @param {{field: Field}} props */
function Filter({ field }) {
  const [pending, setPending] = useState(/** @type {{value?: string} | undefined} */ (undefined));
  const timer = useRef(0);
  useEffect(() => () => clearTimeout(timer.current), []);
  /** @param {string | undefined} value */
  function change(value) {
    const apply = () => {
      // Back skips the steps in which a text was typed.
      go(linkWith(field.name, [value ?? ""]), !field.choices && parameter(field.name) !== undefined);
      setPending(undefined);
    };
    clearTimeout(timer.current);
    setPending({ value });
    if (field.choices) apply();
    else timer.current = window.setTimeout(apply, TYPING_MILLIS);
  }
  return html`<${Input} field=${field} value=${pending ? pending.value : parameter(field.name)} onChange=${change} />`;
}

/**
 * Returns the parameters of the address that some filters have set.
 *
 * @param {Field[]} fields
 * @returns {Item}
 */
export function filterValues(fields) {
  return Object.fromEntries(fields.map(({ name }) => [name, parameter(name)]));
}
