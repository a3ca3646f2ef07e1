import { forwardActions } from "../actions/forwards.js";
import { QUEUE_FIELDS, SEE_QUEUE } from "../actions/kinds.js";
import { protect } from "../actions/protection.js";
import { setPush } from "../actions/pushes.js";
import { MESSAGES, deadLettersOf, isCopy, pauseQueue, purgeQueue, returnCopies } from "../actions/queues.js";
import { deleteResource, editResource } from "../actions/resources.js";
import { sendMessage } from "../actions/sending.js";
import { inDomain } from "../address.js";
import { ResourceAccess } from "../components/access.js";
import { ResourceAudit } from "../components/audit-table.js";
import { Badge, State, stateOf } from "../components/badge.js";
import { Charts } from "../components/charts.js";
import { Consumers } from "../components/consumers.js";
import { Facts } from "../components/facts.js";
import { Fullness, fullPercent } from "../components/fullness.js";
import { Inconsistent } from "../components/inconsistent.js";
import { Loaded } from "../components/loaded.js";
import { Notice } from "../components/notice.js";
import { Obstacle } from "../components/obstacle.js";
import { Page } from "../components/page.js";
import { Panel } from "../components/panel.js";
import { PushNotice, usePush } from "../components/push-notice.js";
import { Refusal } from "../components/refusal.js";
import { Settings } from "../components/settings.js";
import { SLOWLY, useData } from "../data.js";
import { counted, durationText, numberText } from "../format.js";
import { fill, html } from "../html.js";
import { may } from "../session.js";
import { T } from "../text.js";
import { forwardTarget } from "./forwards.js";
import { QUEUE_CHARTS } from "./overview.js";
import { QueueDeadLetters } from "./queue-dead-letters.js";
import { QueueMessages } from "./queue-messages.js";
import { Redrives } from "./queue-redrives.js";
import { Subqueues } from "./queue-subqueues.js";
/** @import { Item } from "../types.js" */

/** After this time without a receive, a queue stands still. */
export const STILL_SECONDS = 300;

const [RATES, BACKLOG] = QUEUE_CHARTS;
const WITH_EXPIRED = [
  { ...RATES, lines: [...RATES.lines, { field: "expired", label: T.expiredItems, color: 3, rate: true }] },
  BACKLOG,
];

/** If the oldest message has waited for this time, the page says why. */
const EXPLAINED_SECONDS = 60;

/** @param {{name: string}} props */
export function QueuePage({ name }) {
  const resource = `queues/${encodeURIComponent(name)}`;
  const onlyDeadLetters = !may(SEE_QUEUE, `queues/${name}`) && may("deadletter:read", `queues/${name}`);
  const state = useData(!onlyDeadLetters && inDomain(resource));
  const queue = state.data;
  const push = usePush(may("queue:manage", `queues/${name}`) && `queues/${name}`);
  const returns = queue?.readyMessages > 0 && may("queue:inspect", `queues/${name}`) && returnCopies(`queues/${name}`);
  const first = useData(returns && inDomain(`${resource}/messages`, { state: "READY", limit: 20 }), { every: SLOWLY });
  return html`
    <${Page}
      title=${name}
      above=${[[T.queues, "queues"]]}
      badges=${queue && badgeOf(queue)}
      actions=${queue && [first.data?.messages.some(isCopy) && returns, ...actionsOf(queue, push)]}
    >
      ${may(["deadletter:read", "deadletter:redrive"], `queues/${name}`) && state.problem?.code !== "NOT_FOUND" && html`<${Redrives} resource=${resource} />`}
      ${
        onlyDeadLetters
          ? html`<${Panel} title=${T.deadLetters}><${QueueDeadLetters} name=${name} /><//>`
          : html`<${Loaded} state=${state}
              >${(/** @type {Item} */ loaded) => html`<${QueueBody} queue=${loaded} push=${push} />`}<//
            >`
      }
    <//>
  `;
}

/**
 * Returns the state of a queue. It is not green while its forward or push fails, or its messages wait for long.
 *
 * @param {Item} queue
 */
function badgeOf(queue) {
  const state = stateOf(queue);
  if (state !== "RUNNING") return html`<${State} of=${state} />`;
  if (queue.failingSenders) {
    return html`<${Badge} tone="bad">${failingOf(queue, "forward") ? T.forwardFails : T.pushIsFailing}<//>`;
  }
  const waits = queue.oldestSeconds >= STILL_SECONDS;
  return waits ? html`<${Badge} tone="warn">${T.fallsBehind}<//>` : html`<${State} of=${state} />`;
}

/**
 * @param {Item} queue
 * @param {Item | null} [push]
 */
function actionsOf(queue, push) {
  const resource = `queues/${queue.queue}`;
  return [
    sendMessage(queue),
    pauseQueue(resource, queue.paused),
    may("queue:manage", resource) && editResource(resource, queue, QUEUE_FIELDS),
    push === null && setPush(resource),
    may("queue:manage", resource) && protect(resource, queue),
    purgeQueue(queue),
    deleteResource(
      resource,
      "queue:manage",
      queue,
      queue.storedMessages > 0 && counted(queue.storedMessages, MESSAGES),
    ),
  ];
}

/** @param {{queue: Item, push?: Item | null}} props */
function QueueBody({ queue, push }) {
  const resource = `queues/${queue.queue}`;
  const percent = fullPercent(queue);
  return html`
    ${percent >= 100 && html`<${Notice} tone="bad" title=${T.queueIsFull}>${T.queueFullMeans}<//>`}
    ${
      queue.pendingDeadLetterMessages &&
      html`<${Notice} title=${fill(T.beyondTheLimit, { count: counted(queue.pendingDeadLetterMessages, T.deadLetterNoun) })}>
        ${T.beyondTheLimitMeans}
      <//>`
    }
    <${Standstill} queue=${queue} />
    <${may("transfer:operate", resource) ? ForwardNotice : ListedForwardNotice}
      name=${queue.queue}
      failing=${failingOf(queue, "forward")}
    />
    ${push ? html`<${PushNotice} push=${push} />` : html`<${FailingPush} of=${failingOf(queue, "push")} />`}
    <${Facts}
      large
      of=${[
        [T.ready, numberText(queue.readyMessages)],
        [T.oldestReady, durationText(queue.oldestSeconds)],
        [T.inFlight, numberText(queue.inFlightMessages)],
        [T.scheduled, numberText(queue.scheduledMessages)],
        [T.deadLetters, numberText(deadLettersOf(queue))],
        [T.expiredItems, queue.expiredMessages > 0 ? numberText(queue.expiredMessages) : undefined],
        [T.quotaUsedText, html`<${Fullness} percent=${percent} />`],
      ]}
    />
    <${Charts} path=${inDomain(`${resource}/samples`)} charts=${queue.expiredMessages ? WITH_EXPIRED : QUEUE_CHARTS} />
    ${may("queue:inspect", resource) && html`<${Subqueues} queue=${queue} />`}
    <${QueueMessages} queue=${queue} />
    <${Consumers} resource=${resource} />
    <${ResourceAccess} resource=${resource} />
    <${Settings} of=${queue} fields=${QUEUE_FIELDS} />
    <${ResourceAudit} resource=${resource} />
  `;
}

/**
 * Says why a queue delivers nothing.
 *
 * @param {{queue: Item}} props
 */
function Standstill({ queue }) {
  const resource = `queues/${queue.queue}`;
  const waits = queue.oldestSeconds >= EXPLAINED_SECONDS && !queue.paused && !queue.inconsistent;
  const query = { state: "READY", explain: true, limit: 1 };
  const first = useData(waits && may("queue:inspect", resource) && inDomain(`${resource}/messages`, query)).data
    ?.messages[0];
  const samples = useData(waits && inDomain(`${resource}/samples`), { every: SLOWLY / 2 }).data;
  const age = durationText(queue.oldestSeconds);
  if (queue.inconsistent) return html`<${Inconsistent} resource=${resource} />`;
  if (queue.paused) {
    return html`<${Notice} title=${T.queueIsPaused}>${T.queuePausedMeans}<//>`;
  }
  if (first?.notDeliverable) {
    return html`
      <${Notice} title=${fill(T.oldestWaits, { age })}>
        <${Obstacle} queue=${queue.queue} message=${first} failing=${queue.failingSenders} looksAtHead />
      <//>
    `;
  }
  const received = samples?.leased.slice(-STILL_SECONDS / 60).some(Boolean) ?? true;
  return (
    waits &&
    !received &&
    !queue.failingSenders &&
    queue.inFlightMessages === 0 &&
    html` <${Notice} title=${T.noConsumer}> ${fill(T.noConsumerMeans, { age })} <//> `
  );
}

/** @param {{name: string}} props */
function ForwardNotice({ name }) {
  const forward = useData(inDomain("forwards", { prefix: name, limit: 1 })).data?.forwards[0];
  return (
    forward?.source === name &&
    html`
      <${Notice}
        tone=${forward.failing ? "bad" : forward.warnings ? "warn" : "info"}
        title=${fill(forward.failing ? T.forwardToFails : T.forwardTo, { target: forwardTarget(forward) })}
        actions=${forwardActions(forward).slice(0, 1)}
      >
        ${forward.failing && html`<${Refusal} of=${forward.failing} />`}
        ${forward.warnings && html`<p>${forward.warnings.join(" ")}</p>`}
      <//>
    `
  );
}

/**
 * Says as much of a forward as the list of queues shows, to an operator who may not read the forward.
 *
 * @param {{name: string, failing?: Item}} props
 */
function ListedForwardNotice({ name, failing }) {
  const listed = useData(inDomain("queues", { prefix: name, limit: 1 })).data?.queues[0];
  const fails = listed?.forward === "FAILING";
  return (
    listed?.queue === name &&
    listed.forward &&
    html`<${Notice} tone=${fails ? "bad" : "info"} title=${fails ? T.forwardFails : T.forwarded}>
      ${failing && html`<p><${Refusal} of=${failing} /></p>`}${T.forwardNeedsGrant}
    <//>`
  );
}

/**
 * Shows that the push fails, to an operator who may not read the push.
 *
 * @param {{of?: Item}} props
 */
function FailingPush({ of }) {
  return of && html`<${Notice} tone="bad" title=${T.pushFails}><${Refusal} of=${of} /><//>`;
}

/**
 * @param {Item} queue
 * @param {string} kind
 */
function failingOf(queue, kind) {
  return queue.failingSenders?.find((/** @type {Item} */ sender) => sender.kind === kind);
}
