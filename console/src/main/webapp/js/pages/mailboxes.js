import { MAILBOX_FIELDS } from "../actions/kinds.js";
import { createResource } from "../actions/resources.js";
import { address } from "../address.js";
import { State, stateText } from "../components/badge.js";
import { Link } from "../components/links.js";
import { ResourceList } from "../components/resource-list.js";
import { numberColumn } from "../components/table.js";
import { exactDurationText, NONE, sizeText } from "../format.js";
import { html } from "../html.js";
import { isAdministrator, maySome } from "../session.js";
import { T } from "../text.js";
import { FULL_COLUMN } from "./topics.js";
import { DomainWebhookLink, maySeeDomainWebhook } from "./webhook.js";
/** @import { Column } from "../components/table.js" */
/** @import { Item } from "../types.js" */

/** @type {Column[]} */
const COLUMNS = [
  {
    label: T.retention,
    cell: (mailbox) =>
      mailbox.defaultTtlSeconds ? exactDurationText(mailbox.defaultTtlSeconds * 1_000) : stateText(mailbox.retention),
  },
  {
    label: T.webhook,
    cell: ({ webhook }) => (webhook ? html`<${State} of=${webhook === "OK" ? "ACTIVE" : webhook} />` : NONE),
  },
  numberColumn(T.envelopes, "pendingCount", { sorts: true }),
  numberColumn(T.size, "pendingBytes", { format: sizeText }),
  numberColumn(T.expiredItems, "expiredCount"),
  numberColumn(T.quarantined, "quarantinedCount", { sorts: true }),
  FULL_COLUMN,
];

export function MailboxesPage() {
  return html`
    <${ResourceList}
      title=${T.mailboxes}
      kind="mailboxes"
      nameOf=${(/** @type {Item} */ mailbox) => mailbox.mailbox}
      noun=${T.mailboxNoun}
      states=${["RUNNING", "INCONSISTENT"]}
      columns=${COLUMNS}
      create=${maySome("mailbox:manage", "mailboxes/") && createResource(T.createMailbox, "mailboxes", MAILBOX_FIELDS, { encrypted: true })}
      empty=${T.noMailboxes}
    >
      ${
        maySome("mailbox:inspect", "mailboxes/") &&
        html`<p class="lead">
          <${Link} to="pending-envelopes" text=${T.pendingEnvelopes} /> ·${" "}
          <${Link} to="envelope" text=${T.lookUpEnvelope} />
        </p>`
      }
      ${
        maySome("mailbox:manage", "mailboxes/") &&
        html`<p class="lead"><${Link} to="mailbox-forwards" text=${T.mailboxForwards} /></p>`
      }
      ${
        maySeeDomainWebhook() &&
        html`<p class="lead">
          <${DomainWebhookLink} />${" "}
          ${
            isAdministrator() &&
            html`· <${Link}
              to="audit"
              query=${{ action: "mailbox.delete*", domain: address.value.domain }}
              text=${T.whoDeleted}
            />`
          }
        </p>`
      }
    <//>
  `;
}
