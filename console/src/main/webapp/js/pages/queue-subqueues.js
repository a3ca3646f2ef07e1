import { inDomain } from "../address.js";
import { Panel } from "../components/panel.js";
import { Table } from "../components/table.js";
import { UserText } from "../components/user-text.js";
import { useData } from "../data.js";
import { numberText } from "../format.js";
import { fill, html } from "../html.js";
import { T } from "../text.js";
/** @import { Column } from "../components/table.js" */
/** @import { Item } from "../types.js" */

/**
 * The largest subqueues of a queue. Shows nothing if all its messages are plain.
 *
 * @param {{queue: Item}} props
 */
export function Subqueues({ queue }) {
  const list = useData(inDomain(`queues/${encodeURIComponent(queue.queue)}/subqueues`)).data;
  if (!list?.total) return null;
  /** @type {Item[]} */
  const rows = list.subqueues;
  /** @param {string} [key] */
  const isAtLimit = (key) =>
    key !== undefined &&
    queue.maxInFlightPerKey > 0 &&
    rows.filter((row) => row.fairnessKey === key).reduce((sum, row) => sum + row.inFlight, 0) >=
      queue.maxInFlightPerKey;
  /** @type {Column[]} */
  const columns = [
    {
      label: T.fairnessKey,
      style: "wide",
      cell: ({ fairnessKey }) => fairnessKey && html`<${UserText} text=${fairnessKey} />`,
    },
    { label: T.priority, style: "number", cell: ({ priority }) => numberText(priority) },
    { label: T.ready, style: "number", cell: ({ ready }) => numberText(ready) },
    {
      label: T.inFlight,
      style: "number",
      cell: ({ fairnessKey, inFlight }) =>
        isAtLimit(fairnessKey) ? fill(T.atItsLimit, { count: numberText(inFlight) }) : numberText(inFlight),
    },
  ];
  const counts = { count: numberText(rows.length), total: numberText(list.total) };
  return html`
    <${Panel} title=${T.subqueues}>
      <${Table}
        label=${T.subqueues}
        columns=${columns}
        rows=${rows}
        keyOf=${(/** @type {Item} */ row) => `${row.priority} ${row.fairnessKey ?? ""}`}
      />
      ${list.total > rows.length && html`<p>${fill(T.largestSubqueues, counts)}</p>`}
    <//>
  `;
}
