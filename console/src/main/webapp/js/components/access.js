import { removeGrant } from "../actions/principals.js";
import { address, parameter } from "../address.js";
import { withQuery } from "../api.js";
import { SLOWLY, useData } from "../data.js";
import { html } from "../html.js";
import { isAdministrator, isHere, matches } from "../session.js";
import { T } from "../text.js";
import { Actions } from "./actions.js";
import { Disclosure } from "./disclosure.js";
import { Filters } from "./filters.js";
import { Link } from "./links.js";
import { PagedTable } from "./paged-table.js";
import { Panel } from "./panel.js";
/** @import { Column } from "./table.js" */
/** @import { Item } from "../types.js" */

/**
 * Who may use a resource, for administrators. Devices are loaded on request, because a whole fleet can have a grant.
 *
 * @param {{resource: string}} props
 */
export function ResourceAccess({ resource }) {
  const prefix = parameter("device");
  return (
    isAdministrator() &&
    html`
      <${Panel} title=${T.whoHasAccess}>
        <div class="access">
          <${Principals} resource=${resource} kind="APPLICATION" label=${T.application} empty=${T.noApplications} />
          <${Principals} resource=${resource} kind="OPERATOR" label=${T.operator} />
          <${Disclosure} label=${T.showDevicesWithAccess}>
            <${Filters} fields=${[{ name: "device", label: T.nameStartsWith }]} />
            <${Principals} resource=${resource} kind="DEVICE" label=${T.device} prefix=${prefix} empty=${T.noDevices} />
          <//>
        </div>
      <//>
    `
  );
}

/** @param {{resource: string, kind: string, label: string, prefix?: string, empty?: string}} props */
function Principals({ resource, kind, label, prefix, empty }) {
  /** @type {Column[]} */
  const columns = [
    { label, cell: ({ principalId, name }) => html`<${Link} to=${`principals/${principalId}`} text=${name} />` },
    {
      label: T.grants,
      style: "wide",
      cell: (principal) => html`<${GrantsOn} principal=${principal} resource=${resource} />`,
    },
  ];
  return html`<${PagedTable}
    label=${`${T.whoHasAccess}: ${label}`}
    path=${withQuery("/principals", { domain: address.value.domain, resource, kind, prefix })}
    field="principals"
    cursor=${`${kind.toLowerCase()}Cursor`}
    limit=${10}
    every=${SLOWLY}
    keyOf=${(/** @type {Item} */ principal) => principal.principalId}
    columns=${columns}
    empty=${empty}
  />`;
}

/** @param {{principal: Item, resource: string}} props */
function GrantsOn({ principal, resource }) {
  const policy = useData(`/principals/${principal.principalId}/grants`, { every: SLOWLY, ofPage: false }).data;
  /** @type {Item[]} */
  const grants = policy?.grants ?? [];
  return grants
    .filter((grant) => isHere(grant) && matches(grant.resource, resource))
    .map(
      (grant) => html`
        <div class="buttons">
          <code>${grant.capability}</code>
          <span class="muted">${grant.resource}</span>
          <span class="spacer"></span>
          <${Actions} of=${[grant.capability !== "admin" && policy && removeGrant(principal, policy, grant)]} small />
        </div>
      `,
    );
}
