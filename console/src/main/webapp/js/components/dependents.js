import { address } from "../address.js";
import { fill, html } from "../html.js";
import { T } from "../text.js";
/** @import { Item } from "../types.js" */

/** A longer list would push the buttons of the dialog far down. */
const SHOWN = 10;

/** @type {Record<string, string>} */
const KINDS = {
  DEAD_LETTER_ROUTE: T.deadLetterRouteOf,
  EXPIRY_ROUTE: T.expiryRouteOf,
  FORWARD: T.forwardOfOwner,
  SCHEDULE: T.sendsOfOwner,
  PUSH: T.pushOfOwner,
  WEBHOOK: T.webhookOfOwner,
};

/**
 * The settings that fail after an action, and the grants that stay.
 *
 * @param {{of: Item, title: string}} props the answer of the API, and the sentence above the settings
 */
export function Dependents({ of: { dependents, grants = [], complete }, title }) {
  return html`
    <${Lines} title=${title} lines=${dependents.map(dependentText)} />
    <${Lines} title=${T.grantsStay} lines=${grants.map((/** @type {Item} */ grant) => fill(T.grantOfName, grant))} />
    ${!complete && html`<p>${T.dependentsIncomplete}</p>`}
  `;
}

/** @param {{title: string, lines: string[]}} props */
function Lines({ title, lines }) {
  /** @param {string[]} some */
  const list = (some) =>
    html`<ul>
      ${some.map((line) => html`<li>${line}</li>`)}
    </ul>`;
  return (
    lines.length > 0 &&
    html`
      <p><strong>${title}</strong></p>
      ${list(lines.slice(0, SHOWN))}
      ${
        lines.length > SHOWN &&
        html`<details>
          <summary>${fill(T.furtherLines, { count: lines.length - SHOWN })}</summary>
          ${list(lines.slice(SHOWN))}
        </details>`
      }
    `
  );
}

/** @param {Item} dependent */
function dependentText({ kind, domain, resource }) {
  const text = fill(KINDS[kind], { owner: resource ?? (domain ? T.wholeDomain : T.hiddenOwner) });
  return !domain || domain === address.value.domain ? text : fill(T.inOtherDomain, { text, domain });
}
