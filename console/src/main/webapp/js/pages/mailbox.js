import { ofDeviceMailbox, SEE_DEVICE } from "../actions/devices.js";
import { MAILBOX_FIELDS } from "../actions/kinds.js";
import { setMailboxForward } from "../actions/mailbox-forwards.js";
import {
  discardEnvelope,
  ENVELOPES,
  limitLabel,
  quarantineActions,
  quarantineEnvelope,
  shortenRetention,
} from "../actions/mailboxes.js";
import { deleteResource, editResource } from "../actions/resources.js";
import { submitEnvelope } from "../actions/sending.js";
import { inDomain, parameter } from "../address.js";
import { ResourceAccess } from "../components/access.js";
import { ResourceAudit } from "../components/audit-table.js";
import { Badge } from "../components/badge.js";
import { Charts } from "../components/charts.js";
import { Facts } from "../components/facts.js";
import { Fullness } from "../components/fullness.js";
import { Inconsistent } from "../components/inconsistent.js";
import { Link, Who } from "../components/links.js";
import { Loaded } from "../components/loaded.js";
import { Notice } from "../components/notice.js";
import { Page } from "../components/page.js";
import { PagedTable } from "../components/paged-table.js";
import { Panel } from "../components/panel.js";
import { Refusal } from "../components/refusal.js";
import { Settings } from "../components/settings.js";
import { actionColumn, numberColumn, textColumn, timeColumn } from "../components/table.js";
import { SLOWLY, useData } from "../data.js";
import { counted, durationText, numberText, sizeText } from "../format.js";
import { fill, html } from "../html.js";
import { exactSizeText } from "../numbers.js";
import { may } from "../session.js";
import { T } from "../text.js";
import { MailboxForwardNotice, useMailboxForward } from "./mailbox-forwards.js";
import { Senders, useSenderPath } from "./mailbox-senders.js";
/** @import { Column } from "../components/table.js" */
/** @import { Action, Item } from "../types.js" */

/** The charts of a mailbox, and of all mailboxes of a domain. */
export const MAILBOX_CHARTS = [
  {
    title: T.envelopesPerMinute,
    lines: [
      { field: "sent", label: T.accepted, color: 1, rate: true },
      { field: "finished", label: T.finalized, color: 2, rate: true },
      { field: "expired", label: T.expiredItems, color: 3, rate: true },
    ],
  },
  { title: T.backlog, lines: [{ field: "stored", label: T.envelopes, color: 1 }] },
];

/** @type {Column[]} */
const ENVELOPE_COLUMNS = [
  numberColumn(T.sequence, "sequence"),
  { ...textColumn(T.message, "messageId"), style: "wide" },
  { label: T.sender, cell: (envelope) => html`<${Who} id=${envelope.sender} />` },
  timeColumn(T.accepted, "acceptedAt"),
  timeColumn(T.expires, "expiresAt"),
  numberColumn(T.size, "bodyBytes", { format: sizeText }),
];

/** @param {{name: string}} props */
export function MailboxPage({ name }) {
  const resource = `mailboxes/${name}`;
  const state = useData(inDomain(`mailboxes/${encodeURIComponent(name)}`));
  const listed = useData(state.data && inDomain("mailboxes", { prefix: name, limit: 1 })).data?.mailboxes[0];
  const seesDevice = listed?.enrolled && may(SEE_DEVICE, resource);
  const device = useData(seesDevice && inDomain(`devices/${encodeURIComponent(name)}`));
  // The deletion waits for these answers, because it says whether it cuts off a device.
  const knowsOwner = listed?.mailbox === name && (!seesDevice || device.data || device.problem);
  const deletion = state.data && knowsOwner && deletionOf(state.data, listed, device.data);
  const canForward = state.data?.retention === "UNTIL_FINALIZED" && may("mailbox:manage", resource);
  const forward = useMailboxForward(canForward && name);
  const setForward = forward === null && listed?.mailbox === name && !listed.enrolled && setMailboxForward(name, null);
  return html`
    <${Page}
      title=${name}
      above=${[[T.mailboxes, "mailboxes"]]}
      actions=${state.data && [...actionsOf(resource, state.data, setForward), deletion]}
    >
      <${Loaded} state=${state}>
        ${(/** @type {Item} */ mailbox) => html`
          <${Trouble} name=${name} listed=${listed} />
          ${forward && html`<${MailboxForwardNotice} forward=${forward} />`}
          <${Facts}
            large
            of=${[
              [T.envelopes, numberText(mailbox.pendingCount)],
              [T.size, sizeText(mailbox.pendingBytes)],
              [T.expiredItems, numberText(mailbox.expiredCount)],
              [T.receiverSeen, mailbox.receiverSeenAt ? ageOf(mailbox.receiverSeenAt) : T.neverSeen],
              [T.quarantined, numberText(mailbox.quarantinedCount)],
              [
                T.quotaUsedText,
                html`<${Fullness}
                  percent=${Math.floor(100 * Math.max(mailbox.pendingCount / mailbox.maxPendingCount, mailbox.pendingBytes / mailbox.maxPendingBytes))}
                />`,
              ],
            ]}
          />
          <${Charts} path=${inDomain(`${resource}/samples`)} charts=${MAILBOX_CHARTS} />
          <${Senders} resource=${resource} mailbox=${mailbox} />
          <${Pending} resource=${resource} mailbox=${mailbox} />
          ${
            mailbox.quarantinedCount > 0 &&
            may("admin", resource) &&
            html`<${Quarantined} resource=${resource} mailbox=${mailbox} />`
          }
          <${ResourceAccess} resource=${resource} />
          <${Settings} of=${mailbox} fields=${MAILBOX_FIELDS} />
        `}
      <//>
      ${(state.data || state.problem) && html`<${ResourceAudit} resource=${resource} />`}
    <//>
  `;
}

/**
 * @param {string} resource
 * @param {Item} mailbox
 * @param {Action | false} setForward
 */
function actionsOf(resource, mailbox, setForward) {
  return [
    submitEnvelope(resource, mailbox),
    may("mailbox:manage", resource) && editResource(resource, mailbox, MAILBOX_FIELDS),
    setForward,
    shortenRetention(mailbox),
  ];
}

/**
 * @param {Item} mailbox
 * @param {Item} listed only the list says whether a device owns the mailbox
 * @param {Item} [device]
 */
function deletionOf(mailbox, { mailbox: name, enrolled }, device) {
  const envelopes = mailbox.pendingCount + mailbox.quarantinedCount;
  const content = envelopes > 0 && counted(envelopes, ENVELOPES);
  const deletion = deleteResource(`mailboxes/${name}`, "mailbox:manage", mailbox, content);
  return deletion && enrolled ? ofDeviceMailbox(deletion, name, device) : deletion;
}

/**
 * Says that a device owns the mailbox, a limit is reached, the counters are inconsistent, or the webhook fails.
 * Only the list shows this.
 *
 * @param {{name: string, listed?: Item}} props
 */
function Trouble({ name, listed }) {
  const resource = `mailboxes/${name}`;
  const marked = useData(inDomain("mailboxes", { prefix: name, limit: 1, state: "INCONSISTENT" })).data?.mailboxes[0];
  const fails = listed?.mailbox === name && listed.webhook === "FAILING";
  const webhook = useData(fails && may("mailbox:receive", resource) && inDomain(`${resource}/webhook`), {
    every: SLOWLY,
  }).data;
  return html`
    ${
      listed?.mailbox === name &&
      listed.enrolled &&
      html`<p class="lead">
        ${T.belongsToDevice}${" "}
        ${may(SEE_DEVICE, resource) && html`<${Link} to=${`devices/${name}`} text=${fill(T.openDevice, { name })} />`}
      </p>`
    }
    ${listed?.mailbox === name && listed.nearLimit && html`<${NearLimit} mailbox=${listed} />`}
    ${marked?.mailbox === name && html`<${Inconsistent} resource=${resource} />`}
    ${
      fails &&
      html`<${Notice} tone="bad" title=${T.theWebhookFails}>
        ${webhook && html`<${Refusal} of=${{ code: webhook.lastError, since: webhook.failingSince }} />`}
      <//>`
    }
  `;
}

/** @param {string} time */
function ageOf(time) {
  const age = durationText(Math.max(0, Math.round((Date.now() - Date.parse(time)) / 1_000)));
  return html`<time datetime=${time} title=${time}>${fill(T.receiverSeenAgo, { age })}</time>`;
}

/** @param {{mailbox: Item}} props */
function NearLimit({ mailbox }) {
  const setting = mailbox.nearLimit;
  const isSize = setting.includes("Bytes");
  const value = (isSize ? exactSizeText : numberText)(mailbox[setting]);
  const isShare = setting.endsWith("PerSender");
  const text = mailbox.fullPercent >= 100 ? T.limitIsReached : isSize ? T.sizeIsNear : T.limitIsNear;
  const title = fill(text, { limit: limitLabel(setting), value });
  return html`<${Notice} tone=${isShare ? "warn" : "bad"} title=${title}>${isShare ? T.shareMeans : T.quotaMeans}<//>`;
}

/** @param {{resource: string, mailbox: Item}} props */
function Pending({ resource, mailbox }) {
  const path = useSenderPath(`${resource}/envelopes`, { content: false });
  const columns = [
    ...ENVELOPE_COLUMNS,
    {
      label: T.body,
      cell: (/** @type {Item} */ { damaged }) =>
        damaged ? html`<${Badge} tone="bad">${T.cannotBeDecrypted}<//>` : T.intact,
    },
    actionColumn((envelope) => [
      quarantineEnvelope(resource, mailbox, envelope),
      discardEnvelope(resource, mailbox, envelope),
    ]),
  ];
  const lookUp =
    may("mailbox:inspect", resource) &&
    html`<${Link} to="envelope" query=${{ mailbox: mailbox.mailbox }} text=${T.lookUpEnvelope} />`;
  return html`
    <${Panel} title=${T.pendingEnvelopes} note=${T.withoutTheirContent} tools=${lookUp}>
      <${PagedTable}
        label=${T.pendingEnvelopes}
        path=${path}
        field="envelopes"
        limit=${20}
        keyOf=${(/** @type {Item} */ envelope) => envelope.sequence}
        columns=${columns}
        empty=${parameter("sender") ? T.senderHasNone : T.mailboxIsEmpty}
      />
    <//>
  `;
}

/** @param {{resource: string, mailbox: Item}} props */
function Quarantined({ resource, mailbox }) {
  return html`
    <${Panel} title=${T.quarantined}>
      <${PagedTable}
        label=${T.quarantined}
        path=${inDomain(`${resource}/quarantine`)}
        field="envelopes"
        cursor="quarantineCursor"
        limit=${20}
        keyOf=${(/** @type {Item} */ envelope) => envelope.sequence}
        empty=${T.none}
        columns=${[...ENVELOPE_COLUMNS, actionColumn((envelope) => quarantineActions(resource, mailbox, envelope))]}
      />
    <//>
  `;
}
