import { QUEUE_FIELDS } from "../actions/kinds.js";
import { createResource } from "../actions/resources.js";
import { Badge, State, stateOf } from "../components/badge.js";
import { usePushBadge } from "../components/push-notice.js";
import { ResourceList } from "../components/resource-list.js";
import { numberColumn } from "../components/table.js";
import { durationText, numberText } from "../format.js";
import { html } from "../html.js";
import { maySome } from "../session.js";
import { T } from "../text.js";
import { STILL_SECONDS } from "./queue.js";
/** @import { Column } from "../components/table.js" */
/** @import { Item, View } from "../types.js" */

const DEAD = numberColumn(T.deadLetters, "deadLetterMessages", { sorts: true });

/** @type {(pushBadge: (resource: string) => View) => Column[]} */
const columnsWith = (pushBadge) => [
  {
    label: T.state,
    cell: (queue) => html`
      <span class="row">
        <${QueueState} queue=${queue} />
        ${queue.forward && html`<${Badge} tone=${queue.forward === "OK" ? "info" : "bad"}>${queue.forward === "OK" ? T.forwarded : T.forwardFails}<//>`}
        ${pushBadge(`queues/${queue.queue}`)}
      </span>
    `,
  },
  numberColumn(T.messages, "storedMessages", { sorts: true }),
  numberColumn(T.inFlight, "inFlightMessages", { sorts: true }),
  {
    ...DEAD,
    // The list is sorted by the first number.
    cell: (queue) => {
      const pending = queue.pendingDeadLetterMessages;
      return html`${DEAD.cell(queue)}${pending && ` + ${numberText(pending)}`}`;
    },
  },
  numberColumn(T.oldestReady, "oldestSeconds", { sorts: true, format: durationText }),
  numberColumn(T.sentPerMinute, "sentPerMinute", { sorts: true }),
  numberColumn(T.finishedPerMinute, "finishedPerMinute", { sorts: true }),
];

export function QueuesPage() {
  const pushBadge = usePushBadge(maySome("queue:manage", "queues/") && "queues/");
  return html`
    <${ResourceList}
      title=${T.queues}
      kind="queues"
      nameOf=${(/** @type {Item} */ queue) => queue.queue}
      noun=${T.queueNoun}
      states=${["RUNNING", "PAUSED", "INCONSISTENT"]}
      columns=${columnsWith(pushBadge)}
      create=${maySome("queue:manage", "queues/") && createResource(T.createQueue, "queues", QUEUE_FIELDS)}
      empty=${T.noQueues}
      note=${T.sampledNote}
    />
  `;
}

/**
 * The state of a queue. One that runs shows if its messages wait for long.
 *
 * @param {{queue: Item}} props
 */
function QueueState({ queue }) {
  const state = stateOf(queue);
  const waits = !queue.paused && !queue.inconsistent && queue.oldestSeconds >= STILL_SECONDS;
  const still = queue.finishedPerMinute + queue.inFlightMessages === 0;
  return html`
    ${(state !== "RUNNING" || !waits) && html`<${State} of=${state} />`}
    ${waits && html`<${Badge} tone=${still ? "bad" : "warn"}>${still ? T.standsStill : T.fallsBehind}<//>`}
  `;
}
