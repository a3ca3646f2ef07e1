import { SEE_MAILBOX, SEE_QUEUE } from "../actions/kinds.js";
import { inDomain, pageLink } from "../address.js";
import { Charts } from "../components/charts.js";
import { Facts } from "../components/facts.js";
import { Loaded } from "../components/loaded.js";
import { Page } from "../components/page.js";
import { Panel } from "../components/panel.js";
import { Table } from "../components/table.js";
import { useData } from "../data.js";
import { numberText } from "../format.js";
import { fill, html } from "../html.js";
import { may, maySome } from "../session.js";
import { T } from "../text.js";
import { ATTENTION_COLUMNS, causesFirst } from "./attention.js";
import { MAILBOX_CHARTS } from "./mailbox.js";
/** @import { Item, View } from "../types.js" */

/** The charts of a queue, and of all queues of a domain. */
export const QUEUE_CHARTS = [
  {
    title: T.messagesPerMinute,
    lines: [
      { field: "sent", label: T.sent, color: 1, rate: true },
      { field: "finished", label: T.finished, color: 2, rate: true },
      { field: "leased", label: T.leased, color: 4, rate: true },
    ],
  },
  {
    title: T.backlog,
    lines: [
      { field: "stored", label: T.messages, color: 1 },
      { field: "dead", label: T.deadLetters, color: 3 },
      { field: "oldestSeconds", label: T.oldest, color: 4, seconds: true },
    ],
  },
];

export function OverviewPage() {
  return html`
    <${Page} title=${T.overview}>
      <${Loaded} state=${useData(inDomain("overview"))}>
        ${(/** @type {Item} */ { attention, findings = [], totals }) => html`
          <${Totals} totals=${totals} />
          <${Panel} title=${T.needsAttention} note=${[attention.length, findings.length].includes(100) && T.firstHundred}>
            <${Table}
              label=${T.needsAttention}
              rows=${causesFirst([...attention, ...findings])}
              keyOf=${(/** @type {Item} */ entry) => entry.reason + entry.resource + entry.sender + entry.detail}
              columns=${ATTENTION_COLUMNS}
              empty=${T.allWell}
            />
          <//>
        `}
      <//>
      ${
        may(SEE_MAILBOX, "mailboxes/*") &&
        html`<${Charts}
          title=${T.historyOfMailboxes}
          path=${inDomain("samples", { of: "mailboxes/*" })}
          charts=${MAILBOX_CHARTS}
          unused=${T.noEnvelopesInRange}
        />`
      }
      ${
        may(SEE_QUEUE, "queues/*") &&
        html`<${Charts}
          title=${T.historyOfQueues}
          path=${inDomain("samples")}
          charts=${QUEUE_CHARTS}
          unused=${T.noMessagesInRange}
        />`
      }
    <//>
  `;
}

/** @param {{totals: Item}} props */
function Totals({ totals }) {
  /** @type {(field: string, list: string, sort?: string) => View} */
  const total = (field, list, sort) => html`<a href=${pageLink(list, { sort })}>${numberText(totals[field])}</a>`;
  const queues = maySome(SEE_QUEUE, "queues/");
  const groups = maySome("group:manage", "topics/");
  const mailboxes = maySome(SEE_MAILBOX, "mailboxes/");
  return html`<${Facts}
    large
    of=${[
      [T.pendingEnvelopes, mailboxes && total("pendingCount", "mailboxes", "pendingCount")],
      [T.connectedDevices, totals.connectedDevices !== undefined && numberText(totals.connectedDevices)],
      [T.messagesInQueues, queues && total("storedMessages", "queues", "storedMessages")],
      [T.inFlight, queues && total("inFlightMessages", "queues", "inFlightMessages")],
      [T.deadLetters, (queues || groups) && deadLetterTotal(totals, queues)],
      [T.consumerGroupLag, groups && total("groupLag", "topics")],
    ]}
  />`;
}

/**
 * Returns the sum of queues and groups, with a link to a kind that has dead letters.
 *
 * @param {Item} totals
 * @param {boolean} seesQueues
 */
function deadLetterTotal({ deadLetterMessages: queues, groupDeadLetters: groups = 0 }, seesQueues) {
  const kind = seesQueues && (queues > 0 || groups === 0) ? "queues" : "topics";
  const link = maySome("deadletter:read", `${kind}/`) ? pageLink("dead-letters", { of: kind }) : pageLink(kind);
  const parts = fill(T.deadLettersByKind, { queues: numberText(queues), groups: numberText(groups) });
  return html`
    <a href=${link}>${numberText(queues + groups)}</a>
    ${groups > 0 && seesQueues && html`<small>${parts}</small>`}
  `;
}
