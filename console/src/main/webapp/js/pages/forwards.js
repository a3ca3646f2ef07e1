import { createForward, forwardActions } from "../actions/forwards.js";
import { State } from "../components/badge.js";
import { Who } from "../components/links.js";
import { Notice } from "../components/notice.js";
import { Refusal } from "../components/refusal.js";
import { ResourceList } from "../components/resource-list.js";
import { actionColumn, numberColumn } from "../components/table.js";
import { Time } from "../components/time.js";
import { html, rich } from "../html.js";
import { T } from "../text.js";
/** @import { Column } from "../components/table.js" */
/** @import { Item } from "../types.js" */

/** @type {Column[]} */
const COLUMNS = [
  { label: T.target, cell: (forward) => html`<span class="name">${forwardTarget(forward)}</span>` },
  numberColumn(T.waiting, "waitingMessages"),
  { label: T.state, style: "wide", cell: stateOfForward },
  { label: T.runsAs, cell: (forward) => html`<${Who} id=${forward.runsAs} />` },
  actionColumn(forwardActions),
];

export function ForwardsPage() {
  return html`
    <${ResourceList}
      title=${T.forwards}
      kind="forwards"
      linksTo="queues"
      nameOf=${(/** @type {Item} */ forward) => forward.source}
      noun=${T.forwardNoun}
      columns=${COLUMNS}
      sorts=${false}
      create=${createForward()}
      empty=${T.noForwards}
    />
  `;
}

/** @param {Item} forward */
export function forwardTarget({ peer, domain, queue }) {
  return `${peer ? `${peer}: ` : ""}${domain}/${queue}`;
}

/** @param {Item} forward */
export function stateOfForward({ failing, lastAcceptedAt, warnings }) {
  const accepted = lastAcceptedAt && rich(T.lastAcceptedAt, { time: html`<${Time} of=${lastAcceptedAt} />` });
  return html`
    <${State} of=${failing ? "FAILING" : "RUNNING"} />
    <small class="below">${failing ? html`<${Refusal} of=${failing} />` : accepted}</small>
    ${warnings && html`<${Notice}>${warnings.join(" ")}<//>`}
  `;
}
