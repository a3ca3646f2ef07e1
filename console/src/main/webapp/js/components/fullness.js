import { numberText } from "../format.js";
import { html } from "../html.js";
/** @import { Item } from "../types.js" */

export const NEARLY_FULL_PERCENT = 90;

/**
 * Returns how much of its room a resource uses. The API has this number for topics and collections, but not for queues.
 *
 * @param {Item} resource
 * @returns {number}
 */
export function fullPercent(resource) {
  const { storedMessages, maxStoredMessages, storedBytes, maxStoredBytes } = resource;
  if (maxStoredMessages === undefined) return resource.fullPercent ?? 0;
  return Math.floor(Math.max((100 * storedMessages) / maxStoredMessages, (100 * storedBytes) / maxStoredBytes));
}

/**
 * How much of a quota is used.
 *
 * @param {{percent: number, whenFull?: string}} props a full topic that drops its oldest events refuses nothing
 */
export function Fullness({ percent, whenFull }) {
  const tone = percent >= 100 && whenFull !== "DROP_OLDEST" ? "bad" : "warn";
  return html`
    <span class="fullness ${percent >= NEARLY_FULL_PERCENT ? tone : ""}">
      <span aria-hidden="true"><span style=${{ width: `${Math.min(100, percent)}%` }}></span></span>
      ${`${numberText(percent)} %`}
    </span>
  `;
}
