import { enrolDevice } from "../actions/devices.js";
import { inDomain } from "../address.js";
import { withQuery } from "../api.js";
import { principalState, State } from "../components/badge.js";
import { Filters, filterValues } from "../components/filters.js";
import { DeviceLink, Link, Who } from "../components/links.js";
import { Page } from "../components/page.js";
import { PagedTable } from "../components/paged-table.js";
import { numberColumn, textColumn, timeColumn } from "../components/table.js";
import { fill, html } from "../html.js";
import { isAdministrator, maySome } from "../session.js";
import { T } from "../text.js";
import { DomainWebhookLink } from "./webhook.js";
/** @import { Column } from "../components/table.js" */
/** @import { Field, Item } from "../types.js" */

/** @type {Column[]} */
const OF_DEVICE = [
  { label: T.device, style: "wide", cell: ({ name }) => html`<${Link} to=${`devices/${name}`} text=${name} />` },
  { label: T.state, cell: ({ state }) => html`<${State} of=${state} />` },
  numberColumn(T.envelopes, "pendingCount"),
  timeColumn(T.lastSeenDevice, "receiverSeenAt"),
  timeColumn(T.enrolled, "createdAt"),
];

/** @type {Column[]} */
const OF_PRINCIPAL = [
  {
    label: T.device,
    style: "wide",
    cell: ({ device }) => (device ? html`<${DeviceLink} of=${device} />` : T.notEnrolled),
  },
  { label: T.state, cell: (principal) => html`<${State} of=${principalState(principal)} />` },
  { label: T.principal, cell: ({ principalId }) => html`<${Who} id=${principalId} />` },
  textColumn(T.subject, "subject"),
];

export function DevicesPage() {
  const lists = maySome("mailbox:manage", "mailboxes/");
  /** @type {Field[]} */
  const fields = [{ name: "prefix", label: lists ? T.nameStartsWith : T.name }];
  if (lists) fields.push({ name: "seenBefore", label: T.notSeenSince, type: "time" });
  if (isAdministrator()) fields.push({ name: "subject", label: T.wholeSubject });
  const { prefix, seenBefore, subject } = filterValues(fields);
  // This link also reaches a device whose mailbox the operator may not manage.
  const byName =
    prefix &&
    html`<${Link} to=${`devices/${encodeURIComponent(prefix)}`} text=${fill(T.openDevice, { name: prefix })} />`;
  let found;
  if (subject) {
    found = html`<${PagedTable}
      label=${T.devices}
      path=${withQuery("/principals", { subject })}
      field="principals"
      keyOf=${(/** @type {Item} */ principal) => principal.principalId}
      columns=${OF_PRINCIPAL}
      empty=${T.nothingMatches}
    />`;
  } else if (lists) {
    found = html`<${PagedTable}
      label=${T.devices}
      path=${inDomain("devices", { prefix, seenBefore })}
      field="devices"
      keyOf=${(/** @type {Item} */ device) => device.name}
      columns=${OF_DEVICE}
      empty=${html`${T.noDevices} ${byName}`}
    />`;
  } else {
    found = html`<p class="empty">${byName ?? T.typeDeviceName}</p>`;
  }
  return html`
    <${Page} title=${T.devices} actions=${[enrolDevice()]}>
      <p class="lead">${T.devicesAre} <${DomainWebhookLink} /></p>
      <div class="panel"><${Filters} fields=${fields} />${found}</div>
      ${subject && html`<p class="small muted">${T.subjectSearchMeans}</p>`}
    <//>
  `;
}
