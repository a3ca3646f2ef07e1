import { useState } from "preact/hooks";
import { html } from "../html.js";
/** @import { Item, View } from "../types.js" */

/**
 * A part of a page that is built only while it is open.
 *
 * @param {{label: string, children?: View}} props
 */
export function Disclosure({ label, children }) {
  const [open, setOpen] = useState(false);
  return html`<details onToggle=${(/** @type {Item} */ event) => setOpen(event.target.open)}>
    <summary>${label}</summary>
    ${open && children}
  </details>`;
}
