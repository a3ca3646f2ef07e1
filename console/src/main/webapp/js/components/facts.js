import { html } from "../html.js";
/** @import { View } from "../types.js" */

/**
 * Labels and values. Leaves out those without a value.
 *
 * @param {{of: [string, View][], large?: boolean}} props `large` shows each as a tile
 */
export function Facts({ of, large }) {
  return html`
    <dl class=${large ? "tiles" : "facts"}>
      ${of
        .filter(([, value]) => value !== undefined && value !== false && value !== null)
        .map(
          ([label, value]) =>
            html`<div key=${label}>
              <dt>${label}</dt>
              <dd>${value}</dd>
            </div>`,
        )}
    </dl>
  `;
}
