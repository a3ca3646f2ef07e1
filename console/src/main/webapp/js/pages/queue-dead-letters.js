import { messageActions } from "../actions/queues.js";
import { inDomain } from "../address.js";
import { State } from "../components/badge.js";
import { Link, messagePath } from "../components/links.js";
import { PagedTable } from "../components/paged-table.js";
import { ReasonTable } from "../components/reason-table.js";
import { actionColumn, numberColumn, textColumn, timeColumn } from "../components/table.js";
import { UserText } from "../components/user-text.js";
import { html } from "../html.js";
import { may } from "../session.js";
import { T } from "../text.js";
/** @import { Column } from "../components/table.js" */
/** @import { Item } from "../types.js" */

/** @param {Item} letter */
function stateOfLetter({ pending }) {
  return pending ? "PENDING_DEAD_LETTER" : "DEAD_LETTERED";
}

/**
 * The dead letters of a queue: the reasons, and the single messages.
 *
 * @param {{name: string, queue?: Item}} props
 */
export function QueueDeadLetters({ name, queue }) {
  const resource = `queues/${name}`;
  /** @type {Column[]} */
  const columns = [
    {
      label: T.message,
      cell: ({ messageId }) =>
        may("queue:inspect", resource)
          ? html`<${Link} to=${messagePath(name, messageId)} text=${messageId} />`
          : html`<${UserText} text=${messageId} />`,
    },
    textColumn(T.reason, "reason"),
    { ...textColumn(T.detail, "detail"), style: "wide" },
    numberColumn(T.attempts, "attempts"),
    timeColumn(T.sent, "firstSeen"),
    { label: T.state, cell: (letter) => html`<${State} of=${stateOfLetter(letter)} />` },
    actionColumn((letter) => messageActions(name, { ...letter, state: stateOfLetter(letter) }, queue)),
  ];
  return html`
    <${ReasonTable} of=${resource} compact />
    <${PagedTable}
      label=${T.deadLetters}
      path=${inDomain(`${resource}/dead-letters`, { includePending: true })}
      field="deadLetters"
      cursor="deadCursor"
      limit=${20}
      keyOf=${(/** @type {Item} */ letter) => letter.messageId}
      columns=${columns}
      empty=${T.noDeadLettersHere}
    />
  `;
}
