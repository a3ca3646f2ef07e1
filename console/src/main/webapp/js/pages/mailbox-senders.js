import { discardSender, limitSenders } from "../actions/mailboxes.js";
import { inDomain, parameter } from "../address.js";
import { Actions } from "../components/actions.js";
import { Filters } from "../components/filters.js";
import { Fullness } from "../components/fullness.js";
import { Link, usePrincipalId, Who } from "../components/links.js";
import { PagedTable } from "../components/paged-table.js";
import { Panel } from "../components/panel.js";
import { actionColumn, numberColumn, timeColumn } from "../components/table.js";
import { SLOWLY } from "../data.js";
import { NONE, sizeText } from "../format.js";
import { html } from "../html.js";
import { isAdministrator } from "../session.js";
import { T } from "../text.js";

/** @import { Column } from "../components/table.js" */
/** @import { Field, Item } from "../types.js" */

/** The sender of an acknowledgement envelope. It is no principal, and has no share. */
const ACKNOWLEDGER = /^[0-9a-f]{32}$/;

/** Each request adds up the whole mailbox, so the senders of a larger one are refreshed slowly. */
const SMALL_MAILBOX = 10_000;

/** @type {Field} */
const SORT = {
  name: "sendersBy",
  label: T.sendersLargestBy,
  choices: [
    ["", T.envelopes],
    ["pendingBytes", T.size],
  ],
};

/**
 * Returns the filter for a sender.
 *
 * @returns {Field}
 */
export function senderField() {
  return { name: "sender", label: isAdministrator() ? T.senderNameOrId : T.senderId };
}

/**
 * Returns the id of the sender that the operator has typed. It is undefined without one, and during a look-up.
 *
 * @returns {string | undefined}
 */
export function useSenderId() {
  const typed = parameter("sender");
  const isAcknowledger = ACKNOWLEDGER.test(typed ?? "");
  const principal = usePrincipalId(isAcknowledger ? undefined : typed);
  return isAcknowledger ? typed : principal;
}

/**
 * Returns the path of a list, with the sender that the operator has typed. Returns undefined while a name is looked up.
 *
 * @param {string} list
 * @param {Item} query
 * @returns {string | undefined}
 */
export function useSenderPath(list, query) {
  const sender = useSenderId();
  return parameter("sender") && !sender ? undefined : inDomain(list, { ...query, sender });
}

/**
 * Shows who fills a mailbox.
 *
 * @param {{resource: string, mailbox: Item}} props
 */
export function Senders({ resource, mailbox }) {
  const path = useSenderPath(`${resource}/senders`, { sort: parameter(SORT.name) });
  /** @type {Column[]} */
  const columns = [
    { label: T.sender, style: "wide", cell: senderOf },
    numberColumn(T.envelopes, "pendingCount"),
    numberColumn(T.size, "pendingBytes", { format: sizeText }),
    { label: T.shareUsed, cell: (row) => shareOf(row, mailbox) },
    timeColumn(T.oldest, "oldestAcceptedAt"),
    actionColumn((row) => [discardSender(resource, mailbox, row)]),
  ];
  return html`
    <${Panel} title=${T.senders} tools=${html`<${Actions} of=${[limitSenders(resource, mailbox)]} />`}>
      <${Filters} fields=${[senderField(), SORT]} />
      <${PagedTable}
        label=${T.senders}
        path=${path}
        field="senders"
        cursor="senderCursor"
        noun=${T.senderNoun}
        limit=${10}
        every=${mailbox.pendingCount > SMALL_MAILBOX ? SLOWLY : undefined}
        keyOf=${(/** @type {Item} */ row) => row.sender}
        columns=${columns}
        empty=${parameter("sender") ? T.senderHasNone : T.none}
      />
    <//>
  `;
}

/** @param {Item} row */
function senderOf({ sender, name }) {
  return name ? html`<${Link} to=${`principals/${sender}`} text=${name} />` : html`<${Who} id=${sender} />`;
}

/**
 * @param {Item} row
 * @param {Item} mailbox
 */
function shareOf(row, { maxPendingCountPerSender: count, maxPendingBytesPerSender: bytes }) {
  if (!(count || bytes) || ACKNOWLEDGER.test(row.sender)) return NONE;
  const percent = Math.max(count && (100 * row.pendingCount) / count, bytes && (100 * row.pendingBytes) / bytes);
  return html`<${Fullness} percent=${Math.floor(percent)} />`;
}
