import { createPrincipal } from "../actions/principals.js";
import { address, inDomain } from "../address.js";
import { withQuery } from "../api.js";
import { principalState, State, stateText } from "../components/badge.js";
import { Filters, filterValues } from "../components/filters.js";
import { Link } from "../components/links.js";
import { Page } from "../components/page.js";
import { PagedTable } from "../components/paged-table.js";
import { Panel } from "../components/panel.js";
import { textColumn, timeColumn } from "../components/table.js";
import { fill, html } from "../html.js";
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

/** @type {Column[]} */
const OF_DEVICE = [
  {
    label: T.device,
    style: "wide",
    cell: ({ principalId, name }) => html`<${Link} to=${`principals/${principalId}`} text=${name} />`,
  },
  { label: T.state, cell: ({ state }) => html`<${State} of=${state} />` },
  timeColumn(T.enrolled, "createdAt"),
];

export function PrincipalsPage() {
  const { prefix, subject } = filterValues(FILTERS);
  return html`
    <${Page} title=${T.access} actions=${[createPrincipal()]}>
      <p class="lead">${T.principalsAre}</p>
      <div class="panel">
        <${Filters} fields=${FILTERS} />
        <${PagedTable}
          label=${T.principals}
          path=${withQuery("/principals", { prefix, subject })}
          field="principals"
          columns=${COLUMNS}
          noun=${T.principalNoun}
          keyOf=${(/** @type {Item} */ principal) => principal.principalId}
          empty=${T.nothingMatches}
        />
      </div>
      ${prefix && !subject && address.value.domain && html`<${NamedDevices} prefix=${prefix} />`}
    <//>
  `;
}

/**
 * The principal of a device has a longer name, or a hash. So the devices are searched too.
 *
 * @param {{prefix: string}} props
 */
function NamedDevices({ prefix }) {
  const title = fill(T.devicesOfDomain, { domain: address.value.domain });
  return html`
    <${Panel} title=${title}>
      <${PagedTable}
        label=${T.devices}
        path=${inDomain("devices", { prefix })}
        field="devices"
        cursor="deviceCursor"
        columns=${OF_DEVICE}
        keyOf=${(/** @type {Item} */ device) => device.name}
        empty=${T.noDevices}
      />
    <//>
  `;
}
