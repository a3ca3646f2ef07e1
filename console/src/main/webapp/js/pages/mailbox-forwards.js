/** The forwards from mailboxes to queues: their list, and the notice on the page of a mailbox. */

import { mailboxForwardActions } from "../actions/mailbox-forwards.js";
import { inDomain } from "../address.js";
import { Facts } from "../components/facts.js";
import { Who } from "../components/links.js";
import { Notice } from "../components/notice.js";
import { Refusal } from "../components/refusal.js";
import { ResourceList } from "../components/resource-list.js";
import { actionColumn, numberColumn, textColumn } from "../components/table.js";
import { Time } from "../components/time.js";
import { useData } from "../data.js";
import { fill, html } from "../html.js";
import { T } from "../text.js";
import { stateOfForward } from "./forwards.js";
/** @import { Column } from "../components/table.js" */
/** @import { Item } from "../types.js" */

/** @type {Column[]} */
const COLUMNS = [
  textColumn(T.targetQueue, "queue"),
  { label: T.deviceNames, cell: (forward) => (forward.deviceNames ? T.yes : T.no) },
  numberColumn(T.waiting, "waitingEnvelopes"),
  { label: T.state, style: "wide", cell: stateOfForward },
  { label: T.runsAs, cell: (forward) => html`<${Who} id=${forward.runsAs} />` },
  actionColumn(mailboxForwardActions),
];

export function MailboxForwardsPage() {
  return html`
    <${ResourceList}
      title=${T.mailboxForwards}
      kind="mailbox-forwards"
      field="forwards"
      linksTo="mailboxes"
      nameOf=${(/** @type {Item} */ forward) => forward.mailbox}
      noun=${T.forwardNoun}
      columns=${COLUMNS}
      sorts=${false}
      empty=${T.noMailboxForwards}
    />
  `;
}

/**
 * Loads the forward of a mailbox. The list of forwards answers without an error if it has none.
 *
 * @param {string | false} mailbox nothing is loaded without one
 * @returns {Item | null | undefined} null if it has none, and undefined until this is known
 */
export function useMailboxForward(mailbox) {
  const { data, outdated } = useData(mailbox && inDomain("mailbox-forwards", { prefix: mailbox, limit: 1 }));
  if (!data || outdated) return undefined;
  return data.forwards[0]?.mailbox === mailbox ? data.forwards[0] : null;
}

/** @param {{forward: Item}} props */
export function MailboxForwardNotice({ forward }) {
  const { queue, failing, deviceNames, lastAcceptedAt, runsAs } = forward;
  return html`
    <${Notice}
      tone=${failing ? "bad" : "info"}
      title=${fill(failing ? T.forwardToFails : T.forwardTo, { target: `queues/${queue}` })}
      actions=${mailboxForwardActions(forward)}
    >
      ${failing && html`<${Refusal} of=${failing} />`}
      <${Facts}
        of=${[
          [T.lastForwarded, lastAcceptedAt ? html`<${Time} of=${lastAcceptedAt} />` : T.noneYet],
          [T.deviceNames, deviceNames ? T.yes : T.no],
          [T.runsAs, html`<${Who} id=${runsAs} />`],
        ]}
      />
    <//>
  `;
}
