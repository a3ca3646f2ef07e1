import { html } from "../html.js";
/** @import { View } from "../types.js" */

/**
 * A section of a page.
 *
 * @param {{title: string, note?: View, tools?: View, children?: View}} props
 */
export function Panel({ title, note, tools, children }) {
  return html`
    <section class="panel" aria-label=${title}>
      <div class="panel-head">
        <h2>${title}</h2>
        ${note && html`<span class="muted">${note}</span>`}
        <span class="spacer"></span>
        ${tools && html`<div class="buttons">${tools}</div>`}
      </div>
      ${children}
    </section>
  `;
}
