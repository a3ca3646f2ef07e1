import { numberText } from "../format.js";
import { html } from "../html.js";

/**
 * How much of a quota is used.
 *
 * @param {{percent: number}} props
 */
export function Fullness({ percent }) {
  return html`
    <span class="fullness ${percent >= 90 ? "warn" : ""}">
      <span aria-hidden="true"><span style=${{ width: `${Math.min(100, percent)}%` }}></span></span>
      ${`${numberText(percent)} %`}
    </span>
  `;
}
