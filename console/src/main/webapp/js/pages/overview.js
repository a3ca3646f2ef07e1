import { SEE_QUEUE } from "../actions/kinds.js";
import { inDomain, pageLink } from "../address.js";
import { Charts } from "../components/charts.js";
import { Facts } from "../components/facts.js";
import { Loaded } from "../components/loaded.js";
import { Page } from "../components/page.js";
import { Panel } from "../components/panel.js";
import { Table } from "../components/table.js";
import { useData } from "../data.js";
import { numberText } from "../format.js";
import { html } from "../html.js";
import { may, maySome } from "../session.js";
import { T } from "../text.js";
import { ATTENTION_COLUMNS } from "./attention.js";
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
              rows=${[...attention, ...findings]}
              keyOf=${(/** @type {Item} */ entry) => entry.reason + entry.resource + entry.detail}
              columns=${ATTENTION_COLUMNS}
              empty=${T.allWell}
            />
          <//>
        `}
      <//>
      ${may(SEE_QUEUE, "queues/*") && html`<${Charts} path=${inDomain("samples")} charts=${QUEUE_CHARTS} />`}
    <//>
  `;
}

/** @param {{totals: Item}} props */
function Totals({ totals }) {
  /** @type {(field: string, list: string, sort?: string) => View} */
  const total = (field, list, sort) => html`<a href=${pageLink(list, { sort })}>${numberText(totals[field])}</a>`;
  const queues = maySome(SEE_QUEUE, "queues/");
  return html`<${Facts}
    large
    of=${[
      [T.storedMessages, queues && total("storedMessages", "queues", "storedMessages")],
      [T.inFlight, queues && total("inFlightMessages", "queues", "inFlightMessages")],
      [
        T.deadLetters,
        queues && total("deadLetterMessages", maySome("deadletter:read", "queues/") ? "dead-letters" : "queues"),
      ],
      [T.envelopes, maySome("mailbox:manage", "mailboxes/") && total("pendingCount", "mailboxes", "pendingCount")],
      [T.consumerGroupLag, maySome("group:manage", "topics/") && total("groupLag", "topics")],
    ]}
  />`;
}
