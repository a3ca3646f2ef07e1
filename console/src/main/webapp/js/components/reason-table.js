import { redriveQueue } from "../actions/queues.js";
import { deadEventActions } from "../actions/topics.js";
import { inDomain } from "../address.js";
import { numberText } from "../format.js";
import { fill, html } from "../html.js";
import { T } from "../text.js";
import { Link } from "./links.js";
import { PagedTable } from "./paged-table.js";
import { actionColumn, timeColumn } from "./table.js";
import { UserText } from "./user-text.js";
/** @import { Column } from "./table.js" */
/** @import { Item } from "../types.js" */

/**
 * Dead letters by reason.
 *
 * @param {{of: string, query?: Item, compact?: boolean}} props `of` is a pattern of resources. A compact table is for
 *     one resource, and shows nothing if that has no dead letters
 */
export function ReasonTable({ of, query = {}, compact }) {
  /** @type {Column} */
  const resource = {
    label: T.resource,
    style: "wide",
    cell: (row) =>
      html`<${Link} to=${row.resource} query=${{ show: row.resource.startsWith("queues/") ? "dead" : undefined }} />`,
  };
  /** @type {Column[]} */
  const columns = [
    {
      label: T.reason,
      style: compact ? "wide" : undefined,
      cell: ({ reason }) => (reason ? html`<b><${UserText} text=${reason} /></b>` : T.noReason),
    },
    ...(compact ? [] : [resource]),
    {
      label: T.count,
      style: "number",
      cell: ({ count, partial }) => (partial ? fill(T.atLeast, { count: numberText(count) }) : numberText(count)),
    },
    timeColumn(T.firstSent, "firstSentAt"),
    timeColumn(T.lastSent, "lastSentAt"),
    actionColumn((row) => actionsOf(row, query.since)),
  ];
  return html`
    <div class=${compact ? "reasons" : ""}>
      <${PagedTable}
        label=${T.deadLettersByReason}
        path=${inDomain("dead-letters", { of, ...query })}
        field="deadLetters"
        cursor="reasonCursor"
        limit=${compact ? 10 : 50}
        keyOf=${(/** @type {Item} */ row) => `${row.resource} ${row.reason}`}
        columns=${columns}
        empty=${compact ? "" : query.reason ? T.noSuchDeadLetters : T.noDeadLettersHere}
      />
    </div>
  `;
}

/**
 * @param {Item} row
 * @param {string} [since]
 */
function actionsOf({ resource, reason, count, lastSeen }, since) {
  if (resource.startsWith("queues/")) {
    return [redriveQueue(resource, { reason, noReason: !reason, firstSeenFrom: since })];
  }
  // A group cannot select by the time of sending, so it would change others than those that were counted.
  return resource.startsWith("topics/") && !since ? deadEventActions(resource, { reason, count, lastSeen }) : [];
}
