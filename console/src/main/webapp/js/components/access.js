import { removeGrant } from "../actions/principals.js";
import { address } from "../address.js";
import { withQuery } from "../api.js";
import { SLOWLY, useData } from "../data.js";
import { html } from "../html.js";
import { isAdministrator, isHere, matches } from "../session.js";
import { T } from "../text.js";
import { Actions } from "./actions.js";
import { stateText } from "./badge.js";
import { Link } from "./links.js";
import { PagedTable } from "./paged-table.js";
import { Panel } from "./panel.js";
/** @import { Column } from "./table.js" */
/** @import { Item } from "../types.js" */

/**
 * Who may use a resource, for administrators.
 *
 * @param {{resource: string}} props
 */
export function ResourceAccess({ resource }) {
  /** @type {Column[]} */
  const columns = [
    {
      label: T.principal,
      cell: ({ principalId, name }) => html`<${Link} to=${`principals/${principalId}`} text=${name} />`,
    },
    { label: T.kind, cell: (principal) => stateText(principal.kind) },
    {
      label: T.grants,
      style: "wide",
      cell: (principal) => html`<${GrantsOn} principal=${principal} resource=${resource} />`,
    },
  ];
  return (
    isAdministrator() &&
    html`
      <${Panel} title=${T.whoHasAccess}>
        <${PagedTable}
          label=${T.whoHasAccess}
          path=${withQuery("/principals", { domain: address.value.domain, resource })}
          field="principals"
          cursor="accessCursor"
          limit=${10}
          every=${SLOWLY}
          keyOf=${(/** @type {Item} */ principal) => principal.principalId}
          columns=${columns}
        />
      <//>
    `
  );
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
