import {
  disablePrincipal,
  editGrants,
  erasePrincipal,
  issueToken,
  removeGrant,
  revokeToken,
  setSubject,
} from "../actions/principals.js";
import { pageLink } from "../address.js";
import { withQuery } from "../api.js";
import { Actions } from "../components/actions.js";
import { AuditTable } from "../components/audit-table.js";
import { principalState, State, stateText } from "../components/badge.js";
import { Facts } from "../components/facts.js";
import { DeviceLink } from "../components/links.js";
import { Loaded } from "../components/loaded.js";
import { Notice } from "../components/notice.js";
import { Page } from "../components/page.js";
import { Panel } from "../components/panel.js";
import { actionColumn, Table, textColumn, timeColumn } from "../components/table.js";
import { Time } from "../components/time.js";
import { UserText } from "../components/user-text.js";
import { useData } from "../data.js";
import { NONE, numberText } from "../format.js";
import { fill, html } from "../html.js";
import { T } from "../text.js";
/** @import { Column } from "../components/table.js" */
/** @import { Item } from "../types.js" */

/** @param {{name: string}} props the id of the principal */
export function PrincipalPage({ name: id }) {
  const path = `/principals/${encodeURIComponent(id)}`;
  const state = useData(path);
  const found = state.data;
  return html`
    <${Page}
      title=${found?.name ?? T.principal}
      above=${[[T.access, "principals"]]}
      badges=${found && html`<${State} of=${principalState(found)} />`}
      actions=${found && [!found.disabledAt && setSubject(found), disablePrincipal(found), erasePrincipal(found)]}
    >
      <${Loaded} state=${state}>
        ${(/** @type {Item} */ principal) => html`
          <${Panel} title=${T.principal}>
            <${Facts}
              of=${[
                [T.id, html`<span class="id">${principal.principalId}</span>`],
                [T.kind, stateText(principal.kind)],
                [T.device, principal.device && html`<${DeviceLink} of=${principal.device} />`],
                [T.subject, html`<${UserText} text=${principal.subject} />`],
                [T.policyEpoch, numberText(principal.policyEpoch)],
                [T.created, html`<${Time} of=${principal.createdAt} />`],
                [T.disabled, principal.disabledAt && html`<${Time} of=${principal.disabledAt} />`],
              ]}
            />
          <//>
          <${Grants} principal=${principal} path=${path} />
          <${Tokens} principal=${principal} path=${path} />
          <${Panel} title=${T.whatItHasDone}>
            <${AuditTable} query=${{ principal: id }} limit=${5} hide=${[T.principal]} empty=${T.noRecordsOfIt} />
          <//>
        `}
      <//>
    <//>
  `;
}

/** @param {{principal: Item, path: string}} props */
function Grants({ principal, path }) {
  const state = useData(`${path}/grants`);
  /** @type {Column[]} */
  const columns = [
    textColumn(T.domain, "domain"),
    { label: T.capability, cell: (grant) => html`<code>${grant.capability}</code>` },
    textColumn(T.resource, "resource"),
    { label: T.matches, style: "wide", cell: (grant) => html`<${Matches} grant=${grant} />` },
    actionColumn((grant) => [state.data && !principal.disabledAt && removeGrant(principal, state.data, grant)]),
  ];
  return html`
    <${Panel}
      title=${T.grants}
      tools=${html`<${Actions} of=${[state.data && !principal.disabledAt && editGrants(principal, state.data)]} />`}
    >
      ${state.data?.warnings?.map((/** @type {string} */ warning) => html`<${Notice} tone="warn" title=${warning} />`)}
      <${Loaded} state=${state}>
        ${(/** @type {Item} */ { grants }) =>
          html`<${Table}
            label=${T.grants}
            rows=${grants}
            keyOf=${JSON.stringify}
            columns=${columns}
            empty=${T.noGrants}
          />`}
      <//>
    <//>
  `;
}

/**
 * How many resources a prefix in a grant matches.
 *
 * @param {{grant: Item}} props
 */
function Matches({ grant: { domain, resource } }) {
  const [, list, prefix] = /^(queues|topics|mailboxes|collections|schedules)\/([^/]*)\*$/.exec(resource) ?? [];
  const path = list && domain !== "*" && withQuery(`/domains/${domain}/${list}`, { prefix, limit: 1 });
  const page = useData(path, { every: Infinity, ofPage: false }).data;
  return page
    ? html`<a href=${pageLink(list, { prefix }, domain)}
        >${fill(T.matchesIn, { count: numberText(page.total), list })}</a
      >`
    : html`<span class="muted">${T.notCounted}</span>`;
}

/** @param {{principal: Item, path: string}} props */
function Tokens({ principal, path }) {
  /** @type {Column[]} */
  const columns = [
    { ...textColumn(T.label, "label"), style: "wide" },
    { label: T.state, cell: (token) => html`<${State} of=${tokenState(principal, token)} />` },
    timeColumn(T.issued, "createdAt"),
    timeColumn(T.expires, "expiresAt"),
    { label: T.lastUsed, cell: ({ lastUsedAt }) => dayText(lastUsedAt) },
    actionColumn((token) => [!principal.disabledAt && revokeToken(principal, token)]),
  ];
  return html`
    <${Panel} title=${T.tokens} tools=${html`<${Actions} of=${[!principal.disabledAt && issueToken(principal)]} />`}>
      <${Loaded} state=${useData(`${path}/tokens`)}>
        ${(/** @type {Item} */ { tokens }) =>
          html`<${Table}
            label=${T.tokens}
            rows=${[...tokens].reverse()}
            keyOf=${(/** @type {Item} */ token) => token.tokenId}
            columns=${columns}
            empty=${T.noTokens}
          />`}
      <//>
    <//>
  `;
}

/**
 * @param {Item} principal
 * @param {Item} token
 */
function tokenState(principal, token) {
  if (token.revokedAt) return "REVOKED";
  if (principal.disabledAt) return "DISABLED";
  return Date.parse(token.expiresAt) < Date.now() ? "EXPIRED" : "ACTIVE";
}

/** @param {string} [start] the start of a day in UTC */
function dayText(start) {
  if (!start) return NONE;
  return Date.now() - Date.parse(start) < 86_400_000
    ? T.today
    : new Date(start).toLocaleDateString("en-GB", { dateStyle: "medium", timeZone: "UTC" });
}
