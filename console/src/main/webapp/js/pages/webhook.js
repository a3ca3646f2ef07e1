/** The webhook that serves all mailboxes of a domain. */

import { inDomain } from "../address.js";
import { State } from "../components/badge.js";
import { Facts } from "../components/facts.js";
import { Link } from "../components/links.js";
import { Loaded } from "../components/loaded.js";
import { Notice } from "../components/notice.js";
import { Page } from "../components/page.js";
import { Panel } from "../components/panel.js";
import { Refusal } from "../components/refusal.js";
import { Time } from "../components/time.js";
import { useData } from "../data.js";
import { exactDurationText } from "../format.js";
import { html } from "../html.js";
import { may } from "../session.js";
import { T } from "../text.js";
/** @import { Item } from "../types.js" */

export function maySeeDomainWebhook() {
  return may("admin", "*");
}

/** The link to the page, for operators who may open it. */
export function DomainWebhookLink() {
  return maySeeDomainWebhook() && html`<${Link} to="webhook" text=${T.showDomainWebhook} />`;
}

export function WebhookPage() {
  const state = useData(maySeeDomainWebhook() && inDomain("webhook"));
  const isAbsent = state.problem?.code === "NOT_FOUND";
  const webhook = isAbsent ? undefined : state.data;
  let content;
  if (!maySeeDomainWebhook()) {
    content = html`<p class="empty">${T.domainWebhookNeedsGrant}</p>`;
  } else if (isAbsent) {
    content = html`<p class="empty">${T.noDomainWebhook}</p>`;
  } else {
    content = html`<${Loaded} state=${state}>${(/** @type {Item} */ data) => html`<${Details} webhook=${data} />`}<//>`;
  }
  return html`
    <${Page}
      title=${T.domainWebhook}
      above=${[[T.mailboxes, "mailboxes"]]}
      badges=${webhook && html`<${State} of=${webhook.failingSince ? "FAILING" : "ACTIVE"} />`}
    >
      <p class="lead">${T.domainWebhookIs}</p>
      ${content}
    <//>
  `;
}

/**
 * Leaves out the query of the URL, which may have a key of the gateway.
 *
 * @param {{webhook: Item}} props
 */
function Details({ webhook }) {
  const { url, delaySeconds, wakeWhenNearlyFull, createdAt, succeededAt, failedAt, failingSince, lastError } = webhook;
  return html`
    ${
      failingSince &&
      html`<${Notice} tone="bad" title=${T.theWebhookFails}>
        <${Refusal} of=${{ code: lastError, since: failingSince }} />
      <//>`
    }
    <${Panel} title=${T.gateway} note=${html`<span class="id">${url.replace(/\?.*/, "?…")}</span>`}>
      <${Facts}
        of=${[
          [T.webhookDelay, delaySeconds ? exactDurationText(delaySeconds * 1_000) : T.noWebhookDelay],
          [T.wakeWhenNearlyFull, wakeWhenNearlyFull ? T.yes : T.no],
          [T.registered, html`<${Time} of=${createdAt} />`],
          [T.lastAcceptedCall, succeededAt ? html`<${Time} of=${succeededAt} />` : T.noneYet],
          [T.lastFailedCall, failedAt && html`${lastError}, <${Time} of=${failedAt} />`],
        ]}
      />
    <//>
  `;
}
