import { inDomain, parameter } from "../address.js";
import { Filters } from "../components/filters.js";
import { Link, Who } from "../components/links.js";
import { Notice } from "../components/notice.js";
import { Page } from "../components/page.js";
import { PagedTable } from "../components/paged-table.js";
import { timeColumn } from "../components/table.js";
import { Time } from "../components/time.js";
import { html } from "../html.js";
import { T } from "../text.js";
import { senderField, useSenderId } from "./mailbox-senders.js";
/** @import { Column } from "../components/table.js" */
/** @import { Field, Item } from "../types.js" */

/** @type {Column[]} */
const COLUMNS = [
  { label: T.mailbox, cell: ({ mailbox }) => html`<${Link} to=${`mailboxes/${mailbox}`} text=${mailbox} />` },
  {
    label: T.message,
    style: "wide",
    cell: ({ mailbox, messageId, sender }) =>
      html`<${Link} to="envelope" query=${{ mailbox, messageId, sender }} text=${messageId} />`,
  },
  { label: T.sender, cell: ({ sender }) => html`<${Who} id=${sender} />` },
  timeColumn(T.accepted, "acceptedAt"),
  timeColumn(T.expires, "expiresAt"),
  { label: T.receiverSeen, cell: ({ lastSeenAt }) => (lastSeenAt ? html`<${Time} of=${lastSeenAt} />` : T.neverSeen) },
];

/** Lists the envelopes that wait in the mailboxes of the domain. */
export function PendingEnvelopesPage() {
  /** @type {Field[]} */
  const fields = [
    { name: "prefix", label: T.mailboxStartsWith },
    { name: "acceptedBefore", label: T.acceptedBefore, type: "time" },
    senderField(),
  ];
  const sender = useSenderId()?.toLowerCase();
  // The list of the API has no parameter for the sender, so the API cannot refuse a name.
  const isName = sender !== undefined && !/^[0-9a-f-]{32,36}$/.test(sender);
  const nothing = fields.some(({ name }) => parameter(name)) ? T.nothingMatches : T.noPendingEnvelopes;
  const query = { prefix: parameter("prefix"), acceptedBefore: parameter("acceptedBefore") };
  return html`
    <${Page} title=${T.pendingEnvelopes} above=${[[T.mailboxes, "mailboxes"]]}>
      <p class="lead">${T.pendingEnvelopesAre}</p>
      <div class="panel">
        <${Filters} fields=${fields} />
        ${isName && html`<${Notice}>${T.senderMustBeId}<//>`}
        <${PagedTable}
          label=${T.pendingEnvelopes}
          path=${parameter("sender") && !sender ? undefined : inDomain("pending-envelopes", query)}
          field="envelopes"
          wanted=${sender && ((/** @type {Item} */ envelope) => envelope.sender === sender)}
          keyOf=${(/** @type {Item} */ { mailbox, sequence }) => `${mailbox}/${sequence}`}
          columns=${COLUMNS}
          empty=${nothing}
        />
      </div>
    <//>
  `;
}
