import { createPrincipal } from "../actions/principals.js";
import { withQuery } from "../api.js";
import { principalState, State, stateText } from "../components/badge.js";
import { Filters, filterValues } from "../components/filters.js";
import { Link } from "../components/links.js";
import { Page } from "../components/page.js";
import { PagedTable } from "../components/paged-table.js";
import { textColumn, timeColumn } from "../components/table.js";
import { html } from "../html.js";
import { T } from "../text.js";
/** @import { Column } from "../components/table.js" */
/** @import { Item } from "../types.js" */

/** @type {Column[]} */
const COLUMNS = [
  {
    label: T.principal,
    style: "wide",
    cell: (principal) => html`<${Link} to=${`principals/${principal.principalId}`} text=${principal.name} />`,
  },
  { label: T.kind, cell: (principal) => stateText(principal.kind) },
  { label: T.state, cell: (principal) => html`<${State} of=${principalState(principal)} />` },
  textColumn(T.subject, "subject"),
  timeColumn(T.created, "createdAt"),
];

const FILTERS = [
  { name: "prefix", label: T.nameStartsWith },
  { name: "subject", label: T.wholeSubject },
];

export function PrincipalsPage() {
  return html`
    <${Page} title=${T.access} actions=${[createPrincipal()]}>
      <p class="lead">${T.principalsAre}</p>
      <div class="panel">
        <${Filters} fields=${FILTERS} />
        <${PagedTable}
          label=${T.principals}
          path=${withQuery("/principals", filterValues(FILTERS))}
          field="principals"
          columns=${COLUMNS}
          noun=${T.principalNoun}
          keyOf=${(/** @type {Item} */ principal) => principal.principalId}
          empty=${T.nothingMatches}
        />
      </div>
    <//>
  `;
}
