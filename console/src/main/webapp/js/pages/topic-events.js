import { inDomain, parameter } from "../address.js";
import { Content } from "../components/content.js";
import { Disclosure } from "../components/disclosure.js";
import { Filters, filterValues } from "../components/filters.js";
import { wrongNumberIn } from "../components/input.js";
import { Notice } from "../components/notice.js";
import { PagedTable } from "../components/paged-table.js";
import { Panel } from "../components/panel.js";
import { numberColumn, textColumn, timeColumn } from "../components/table.js";
import { html } from "../html.js";
import { readNumber } from "../numbers.js";
import { T } from "../text.js";
/** @import { Column } from "../components/table.js" */
/** @import { Field, Item } from "../types.js" */

const PAGE = 10;

/** A page of events has their payloads. So larger events are loaded only on request. */
const SMALL_BYTES = 32_768;

/** @type {Field} */
const AFTER = { name: "after", label: T.afterThePosition, type: "number" };

const FILTERS = [
  // The address keeps the text as it is typed.
  { ...AFTER, type: undefined },
  { name: "type", label: T.type },
  { name: "key", label: T.key },
];

/**
 * The last events of a topic, or those that the filters select.
 *
 * @param {{topic: Item}} props
 */
export function TopicEvents({ topic }) {
  const resource = `topics/${topic.topic}`;
  const { after: typed, type, key } = filterValues(FILTERS);
  const after = typed ? readNumber(AFTER, typed) : undefined;
  const refusal = wrongNumberIn([AFTER], { after });
  const newest = !type && !key && topic.storedEvents > PAGE ? topic.lastPosition - PAGE : undefined;
  // The cursor of a further page has the position.
  const start = parameter("eventCursor") ? undefined : (after ?? newest);
  const events = html`
    <${Filters} fields=${FILTERS} />
    ${refusal && html`<div role="alert"><${Notice} tone="bad">${refusal}<//></div>`}
    <${PagedTable}
      label=${T.events}
      path=${inDomain(`${resource}/events`, { after: refusal ? undefined : start, type, key })}
      field="events"
      cursor="eventCursor"
      limit=${PAGE}
      keyOf=${(/** @type {Item} */ event) => event.position}
      columns=${[
        numberColumn(T.position, "position"),
        textColumn(T.event, "eventId"),
        textColumn(T.type, "type"),
        textColumn(T.key, "key"),
        timeColumn(T.published, "publishedAt"),
        payloadColumn(resource),
      ]}
      empty=${T.noSuchEvents}
    />
  `;
  const large = topic.storedBytes > SMALL_BYTES * topic.storedEvents;
  return html`<${Panel} title=${T.events}>${large ? html`<${Disclosure} label=${T.show}>${events}<//>` : events}<//>`;
}

/**
 * Returns the column that shows the headers and the payload of the event with the position of a row.
 *
 * @param {string} topic its resource
 * @returns {Column}
 */
export function payloadColumn(topic) {
  return {
    label: T.payload,
    style: "wide",
    cell: ({ position }) => html`<${Content} path=${inDomain(`${topic}/events/${position}`)} field="payload" />`,
  };
}
