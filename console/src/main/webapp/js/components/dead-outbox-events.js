import { retryOutboxEvent } from "../actions/installation.js";
import { html } from "../html.js";
import { T } from "../text.js";
import { stateText } from "./badge.js";
import { actionColumn, numberColumn, Table, textColumn, timeColumn } from "./table.js";
/** @import { Item } from "../types.js" */

/**
 * The events of the outbox that have failed too often.
 *
 * @param {{events: Item[]}} props
 */
export function DeadOutboxEvents({ events }) {
  const columns = [
    textColumn(T.event, "id"),
    { label: T.type, cell: (/** @type {Item} */ event) => stateText(event.type) },
    { ...textColumn(T.lastError, "lastError"), style: "wide" },
    numberColumn(T.attempts, "attempts"),
    timeColumn(T.failed, "diedAt"),
    actionColumn((event) => [retryOutboxEvent(event)]),
  ];
  return html`<${Table}
    label=${T.failedOutboxEvents}
    rows=${events}
    keyOf=${(/** @type {Item} */ event) => event.id}
    columns=${columns}
    empty=${T.noDeadEvents}
  />`;
}
