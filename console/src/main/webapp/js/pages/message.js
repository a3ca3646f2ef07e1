import { messageActions } from "../actions/queues.js";
import { inDomain } from "../address.js";
import { ResourceAudit } from "../components/audit-table.js";
import { State } from "../components/badge.js";
import { Content } from "../components/content.js";
import { Facts } from "../components/facts.js";
import { Link, messagePath } from "../components/links.js";
import { Loaded } from "../components/loaded.js";
import { Notice } from "../components/notice.js";
import { Obstacle } from "../components/obstacle.js";
import { Page } from "../components/page.js";
import { Panel } from "../components/panel.js";
import { Time } from "../components/time.js";
import { UserText } from "../components/user-text.js";
import { useData } from "../data.js";
import { numberText, sizeText } from "../format.js";
import { html } from "../html.js";
import { may } from "../session.js";
import { T } from "../text.js";
/** @import { Item } from "../types.js" */

/** @param {{name: string, part: string}} props the queue, and the id of the message */
export function MessagePage({ name, part: id }) {
  const resource = `queues/${name}`;
  const state = useData(inDomain(messagePath(encodeURIComponent(name), id)));
  const message = state.data;
  const queue = useData(inDomain(`queues/${encodeURIComponent(name)}`));
  const failing = queue.data?.failingSenders;
  return html`
    <${Page}
      title=${id}
      above=${[
        [T.queues, "queues"],
        [name, resource],
      ]}
      badges=${message && html`<${State} of=${message.state} />`}
      actions=${message && !state.problem && (queue.data || queue.problem) && messageActions(name, message, queue.data)}
    >
      <${Loaded} state=${state}>
        ${(/** @type {Item} */ loaded) => html`
          ${
            !loaded.finishedAt &&
            (queue.data || queue.problem) &&
            html`<${Notice}
              tone=${loaded.notDeliverable?.why === "PARKED" || failing ? "bad" : "info"}
              title=${T.whyItIsNotDelivered}
            >
              <${Obstacle} queue=${name} message=${loaded} failing=${failing} looksAtHead />
            <//>`
          }
          <${Panel} title=${T.message}><${Facts} of=${factsOf(name, loaded)} /><//>
          ${
            loaded.detail &&
            html`<${Panel} title=${T.detailOfTheFailure}>
              <pre class="code inset" tabindex="0"><${UserText} text=${loaded.detail} /></pre>
            <//>`
          }
          <${Panel} title=${T.headersAndPayload}><${Payload} queue=${name} message=${loaded} /><//>
          <${ResourceAudit} resource=${resource} messageId=${id} />
        `}
      <//>
    <//>
  `;
}

/** @param {{queue: string, message: Item}} props */
function Payload({ queue, message }) {
  if (message.finishedAt) return html`<p class="empty">${T.payloadIsGone}</p>`;
  if (!may("queue:read", `queues/${queue}`)) return html`<p class="empty">${T.payloadNeedsGrant}</p>`;
  return html`<${Content}
    path=${inDomain(`${messagePath(queue, message.messageId)}/payload`)}
    field="payload"
    hint=${T.payloadIsAudited}
  />`;
}

/**
 * @param {string} queue
 * @param {Item} message
 */
function factsOf(queue, message) {
  const key = message.orderingKey;
  return [
    [T.sent, html`<${Time} of=${message.enqueuedAt} />`],
    [T.sentBy, senderOf(message.messageId)],
    [T.size, sizeText(message.bytes)],
    [T.attempts, numberText(message.attempts)],
    [T.redrives, numberText(message.generation - 1)],
    [T.orderingKey, key && html`<${Link} to=${`queues/${queue}`} query=${{ show: "search", key }} text=${key} />`],
    [T.priority, message.priority === undefined ? undefined : numberText(message.priority)],
    [T.fairnessKey, message.fairnessKey],
    [T.replaceKey, message.replaceKey],
    [T.lastFailure, message.reason],
    [T.expires, message.expiresAt && html`<${Time} of=${message.expiresAt} />`],
    [T.finished, message.finishedAt && html`<${Time} of=${message.finishedAt} />`],
    [T.version, numberText(message.stateVersion)],
  ];
}

/**
 * Returns a link to the schedule or the saga that has made an id.
 *
 * @param {string} id
 */
function senderOf(id) {
  const [, schedule] = /^([\w.:@+~-]+)@\d{4}-\d\d-\d\dT[\d:.]+Z$/.exec(id) ?? [];
  const [, saga] = /^([\w.:@+~-]+)@(?:undo|deadline)-\d+$/.exec(id) ?? [];
  if (schedule && may("schedule:manage", `schedules/${schedule}`))
    return html`<${Link} to=${`schedules/${schedule}`} />`;
  return saga && may("saga:manage", `sagas/${saga}`) && html`<${Link} to=${`sagas/${saga}`} />`;
}
