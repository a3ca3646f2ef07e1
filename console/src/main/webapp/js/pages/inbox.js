import { MESSAGES } from "../actions/queues.js";
import { callOf } from "../actions/resources.js";
import { inDomain } from "../address.js";
import { Actions } from "../components/actions.js";
import { Page } from "../components/page.js";
import { PagedTable } from "../components/paged-table.js";
import { actionColumn, numberColumn, textColumn, timeColumn } from "../components/table.js";
import { counted, numberText } from "../format.js";
import { fill, html } from "../html.js";
import { T } from "../text.js";
/** @import { Action, Item } from "../types.js" */

/**
 * The dead messages of a scope of the inbox.
 *
 * @param {{name: string}} props
 */
export function InboxPage({ name }) {
  const path = `inbox/${encodeURIComponent(name)}/dead`;
  const columns = [
    textColumn(T.message, "messageId"),
    textColumn(T.type, "type"),
    { ...textColumn(T.lastError, "lastError"), style: "wide" },
    numberColumn(T.attempts, "attempts"),
    timeColumn(T.failed, "deadAt"),
    actionColumn((message) => actionsOf(path, [message])),
  ];
  /** @param {Item} page */
  const forAll = ({ messages }) =>
    messages.length > 1 &&
    html`<div class="filters buttons">
      <span class="muted">${T.onThisPage}</span><${Actions} of=${actionsOf(path, messages)} small />
    </div>`;
  return html`
    <${Page} title=${fill(T.inboxNamed, { name })} above=${[[T.deadLetters, "dead-letters?of=inbox"]]}>
      <div class="panel">
        <${PagedTable}
          label=${T.deadMessages}
          path=${inDomain(path)}
          field="messages"
          above=${forAll}
          columns=${columns}
          keyOf=${(/** @type {Item} */ message) => message.messageId}
          empty=${T.noDeadLettersHere}
        />
      </div>
    <//>
  `;
}

/**
 * @param {string} path
 * @param {Item[]} messages
 * @returns {Action[]}
 */
function actionsOf(path, messages) {
  const count = counted(messages.length, MESSAGES);
  const body = { ids: messages.map((message) => message.messageId) };
  /** @type {(text: string) => Action["instead"]} */
  const ifFewer =
    (text) =>
    ({ ids }) =>
      ids.length < messages.length && fill(text, { done: numberText(ids.length), count });
  return [
    {
      label: T.retry,
      title: fill(T.retryCount, { count }),
      describe: () => T.retryInboxMeans,
      button: () => fill(T.retryCount, { count }),
      call: () => callOf("POST", `${path}/retry`, body),
      instead: ifFewer(T.retriedFewer),
    },
    {
      label: T.purge,
      title: fill(T.purgeCount, { count }),
      danger: true,
      describe: () => T.purgeInboxMeans,
      button: () => fill(T.purgeCount, { count }),
      call: () => callOf("POST", `${path}/purge`, body),
      instead: ifFewer(T.purgedFewer),
    },
  ];
}
