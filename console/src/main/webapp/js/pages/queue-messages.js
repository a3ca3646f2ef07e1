import { useState } from "preact/hooks";
import { deadLettersOf } from "../actions/queues.js";
import { inDomain, linkWith, parameter } from "../address.js";
import { State } from "../components/badge.js";
import { Filters, filterValues } from "../components/filters.js";
import { anyOf } from "../components/input.js";
import { Link, messagePath, usePrincipalId } from "../components/links.js";
import { Obstacle } from "../components/obstacle.js";
import { PagedTable } from "../components/paged-table.js";
import { Panel } from "../components/panel.js";
import { numberColumn, timeColumn } from "../components/table.js";
import { numberText, sizeText } from "../format.js";
import { fill, html } from "../html.js";
import { isAdministrator, may } from "../session.js";
import { T } from "../text.js";
import { QueueDeadLetters } from "./queue-dead-letters.js";
/** @import { Column } from "../components/table.js" */
/** @import { Field, Item } from "../types.js" */

/** @type {() => Field[]} Only administrators can look up the name of a principal. */
const filters = () => [
  { name: "id", label: T.messageId },
  { name: "key", label: T.orderingKey },
  { name: "holder", label: isAdministrator() ? T.consumer : T.consumerId },
  { name: "reason", label: T.reason },
];

/** @type {Record<string, string>} the state that each tab lists */
const STATES = { ready: "READY", leased: "LEASED", scheduled: "SCHEDULED" };

/**
 * The messages of a queue, with a tab for each state.
 *
 * @param {{queue: Item}} props
 */
export function QueueMessages({ queue }) {
  const resource = `queues/${queue.queue}`;
  const inspects = may("queue:inspect", resource);
  /** @type {[string, string, number | undefined, boolean][]} */
  const all = [
    ["ready", T.ready, queue.readyMessages, inspects],
    ["leased", T.inFlight, queue.inFlightMessages, inspects],
    ["scheduled", T.scheduled, queue.scheduledMessages, inspects],
    ["dead", T.deadLetters, deadLettersOf(queue), may("deadletter:read", resource)],
    ["search", T.searchAll, undefined, inspects],
  ];
  const tabs = all.filter((tab) => tab[3]);
  // The first tab with messages stays, also when a refresh changes the counters.
  const [first] = useState(() => (tabs.find((tab) => tab[2]) ?? tabs[0])?.[0]);
  const shown = tabs.find(([name]) => name === parameter("show"))?.[0] ?? first;
  if (!shown) return null;
  return html`
    <${Panel} title=${T.messages}>
      <nav class="tabs" aria-label=${T.statesOfMessages}>
        ${tabs.map(
          ([name, label, count]) => html`
            <a key=${name} href=${linkWith("show", [name])} aria-current=${name === shown ? "true" : undefined}>
              ${label}${count !== undefined && html`<b>${numberText(count)}</b>`}
            </a>
          `,
        )}
      </nav>
      ${shown === "dead" && html`<${QueueDeadLetters} name=${queue.queue} queue=${queue} />`}
      ${shown === "search" && html`<${Search} queue=${queue} />`}
      ${shown in STATES && html`<${MessageTable} key=${shown} queue=${queue} query=${{ state: STATES[shown] }} />`}
    <//>
  `;
}

/** @param {{queue: Item}} props */
function Search({ queue }) {
  const states = [
    "READY",
    "LEASED",
    "SCHEDULED",
    "DEAD_LETTERED",
    "PENDING_DEAD_LETTER",
    "ACKED",
    "CANCELLED",
    "EXPIRED",
  ];
  const fields = [...filters(), { name: "state", label: T.state, choices: anyOf(states) }];
  const { id, holder, ...query } = filterValues(fields);
  const holderId = usePrincipalId(holder);
  return html`
    <${Filters} fields=${fields} />
    ${
      id
        ? html`<p class="empty"><${Link} to=${messagePath(queue.queue, id)} text=${fill(T.openMessage, { id })} /></p>`
        : html`<${MessageTable} queue=${queue} query=${(!holder || holderId) && { ...query, holder: holderId }} />`
    }
  `;
}

/** @param {{queue: Item, query?: Item}} props */
function MessageTable({ queue, query }) {
  const name = queue.queue;
  /** @type {Column[]} */
  const columns = [
    {
      label: T.message,
      cell: ({ messageId }) => html`<${Link} to=${messagePath(name, messageId)} text=${messageId} />`,
    },
    { label: T.state, cell: (message) => html`<${State} of=${message.state} />` },
    {
      label: T.whyItIsNotDelivered,
      style: "wide",
      cell: (message) => html`<${Obstacle} queue=${name} message=${message} failing=${queue.failingSenders} />`,
    },
    {
      label: T.attempts,
      style: "number",
      cell: (message) => fill(T.attemptsOf, { attempts: message.attempts, most: queue.maxAttempts }),
    },
    timeColumn(T.sent, "enqueuedAt"),
    numberColumn(T.size, "bytes", { format: sizeText }),
  ];
  return html`
    <${PagedTable}
      label=${T.messages}
      path=${query && inDomain(`queues/${name}/messages`, { ...query, explain: true })}
      field="messages"
      limit=${20}
      keyOf=${(/** @type {Item} */ message) => message.messageId}
      columns=${columns}
      empty=${T.noSuchMessages}
    />
  `;
}
