import { address } from "../address.js";
import { withQuery } from "../api.js";
import { NONE } from "../format.js";
import { html } from "../html.js";
import { isAdministrator } from "../session.js";
import { T } from "../text.js";
import { Badge, State } from "./badge.js";
import { Who } from "./links.js";
import { PagedTable } from "./paged-table.js";
import { Panel } from "./panel.js";
import { textColumn, timeColumn } from "./table.js";
import { UserText } from "./user-text.js";
/** @import { Column } from "./table.js" */
/** @import { Item } from "../types.js" */

/**
 * Records of the audit, newest first.
 *
 * @param {{query: Item | undefined, limit?: number, hide?: string[], empty: string}} props nothing is loaded without a
 *     query. `hide` has the labels of columns that the page does not need
 */
export function AuditTable({ query, limit, hide = [], empty }) {
  /** @type {Column[]} */
  const columns = [
    timeColumn(T.time, "at"),
    { label: T.principal, cell: (record) => (record.principalId ? html`<${Who} id=${record.principalId} />` : NONE) },
    { label: T.action, cell: (record) => html`<code>${record.action}</code>` },
    textColumn(T.domain, "domain"),
    { label: T.resource, cell: resourceOf },
    { label: T.outcome, cell: outcomeOf },
    { label: T.detail, style: "wide", cell: detailOf },
  ];
  return html`
    <${PagedTable}
      label=${T.audit}
      path=${query && withQuery("/admin/audit", query)}
      field="records"
      cursor="auditCursor"
      limit=${limit}
      keyOf=${JSON.stringify}
      columns=${columns.filter((column) => !hide.includes(column.label))}
      empty=${empty}
    />
  `;
}

/**
 * The latest records of a resource, for administrators.
 *
 * @param {{resource: string, messageId?: string}} props
 */
export function ResourceAudit({ resource, messageId }) {
  return (
    isAdministrator() &&
    html`
      <${Panel} title=${T.audit}>
        <${AuditTable}
          query=${{ domain: address.value.domain, resource, messageId }}
          limit=${5}
          hide=${[T.domain, T.resource]}
          empty=${T.noRecordsOfIt}
        />
      <//>
    `
  );
}

/** @param {Item} record */
function detailOf({ detail, changes = [] }) {
  return html`<${UserText} text=${[detail, ...changes].filter(Boolean).join("; ") || undefined} />`;
}

/** @param {Item} record */
function resourceOf({ resource }) {
  return resource?.startsWith("principals/")
    ? html`<${Who} id=${resource.split("/")[1]} />`
    : html`<${UserText} text=${resource} />`;
}

/**
 * A caller without any grant on a resource gets NOT_FOUND, whether the resource exists or not.
 *
 * @param {Item} record
 */
function outcomeOf({ outcome }) {
  return outcome === "NOT_FOUND" ? html`<${Badge} tone="bad">${T.noGrant}<//>` : html`<${State} of=${outcome} />`;
}
