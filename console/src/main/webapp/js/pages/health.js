import { closeConnection, endCommit, pauseDispatch } from "../actions/installation.js";
import { State, stateText } from "../components/badge.js";
import { DeadOutboxEvents } from "../components/dead-outbox-events.js";
import { Who } from "../components/links.js";
import { Loaded } from "../components/loaded.js";
import { Page } from "../components/page.js";
import { Panel } from "../components/panel.js";
import { actionColumn, numberColumn, Table, textColumn, timeColumn } from "../components/table.js";
import { UserText } from "../components/user-text.js";
import { SLOWLY, useData } from "../data.js";
import { commitText, NONE } from "../format.js";
import { fill, html } from "../html.js";
import { consoleSettings } from "../session.js";
import { T } from "../text.js";
/** @import { Column } from "../components/table.js" */
/** @import { Item } from "../types.js" */

/** @type {(broker?: string) => [string, string][]} the pages of WildFly's management console */
const serverPages = (broker = "default") => [
  [T.failedAcknowledgements, `jms-queue;msg-server=${broker};name=restante.dlq.ack`],
  [
    T.timers,
    "ejb3-runtime;deployment=restante.ear;subdeployment=restante-ejb.jar;type=singleton;name=MaintenanceTimers",
  ],
  [
    T.databaseConnections,
    "runtime;path=standalone-server-column~standalone-host-localhost!rss~datasources!ds-runtime~non-xa-dsr-restanteds",
  ],
  [T.settings, "micro-profile-config"],
];

/** @type {Column[]} */
const NODE_COLUMNS = [
  textColumn(T.node, "name"),
  { label: T.state, cell: (node) => html`<${State} of=${node.status} />` },
  { label: T.checks, style: "wide", cell: checksOf },
  textColumn(T.version, "version"),
  { label: T.commit, cell: (node) => (node.commit ? commitText(node.commit) : NONE) },
  {
    label: T.schema,
    cell: (node) =>
      node.checks.find((/** @type {Item} */ check) => check.name === "schema" && check.status === "UP")?.detail ?? NONE,
  },
  timeColumn(T.started, "startedAt"),
  timeColumn(T.lastReport, "seenAt"),
  timeColumn(T.countersChecked, "checkedAt"),
];

/** @type {Column[]} */
const CONNECTION_COLUMNS = [
  { label: T.principal, cell: (connection) => html`<${Who} id=${connection.principalId} />` },
  textColumn(T.clientAddress, "address"),
  textColumn(T.transport, "transport"),
  { ...textColumn(T.client, "client"), style: "wide" },
  numberColumn(T.links, "linkCount"),
  numberColumn(T.unsettled, "unsettled"),
  timeColumn(T.opened, "openedAt"),
  actionColumn((connection) => [closeConnection(connection)]),
];

/** @type {Column[]} */
const BEAN_COLUMNS = [
  textColumn(T.application, "application"),
  { label: T.bean, cell: (bean) => html`<span title=${bean.bean}>${bean.bean.split(".").pop()}</span>` },
  { label: T.source, cell: (bean) => bean.source?.replace("/domains/", "") ?? NONE },
  { label: T.slotsInUse, cell: (bean) => `${bean.slotsInUse} / ${bean.slots}` },
  { label: T.stuckDeliveries, cell: (bean) => String(bean.stuckDeliveries ?? 0) },
  textColumn(T.lastCommit, "lastCommit"),
  { ...textColumn(T.lastError, "lastError"), style: "wide" },
  timeColumn(T.timeOfError, "lastErrorAt"),
];

/** @type {Column[]} */
const COMMIT_COLUMNS = [
  timeColumn(T.prepared, "preparedAt"),
  textColumn(T.datasource, "datasource"),
  textColumn(T.node, "node"),
  numberColumn(T.acknowledgements, "acknowledgements"),
  numberColumn(T.sends, "sends"),
  { label: T.messages, style: "wide", cell: messagesOf },
  { ...textColumn(T.reason, "reason"), style: "wide" },
  actionColumn((commit) => [endCommit(commit, "finish"), endCommit(commit, "abort")]),
];

/** @type {Column[]} */
const OUTBOX_COLUMNS = [
  { label: T.type, cell: (count) => stateText(count.type) },
  { label: T.state, style: "wide", cell: (count) => html`<${State} of=${count.state} />` },
  numberColumn(T.events, "count"),
  timeColumn(T.oldest, "oldestCreatedAt"),
];

/** @type {Column[]} */
const KEY_COLUMNS = [
  textColumn(T.key, "key"),
  { label: T.role, cell: (key) => html`<${State} of=${key.role} />` },
  { label: T.reEncryption, style: "wide", cell: reEncryptionOf },
  numberColumn(T.rowsEncryptedAgain, "encryptedAgain"),
];

export function HealthPage() {
  const dispatch = useData("/admin/dispatch").data;
  const cluster = useData("/admin/nodes");
  const port = cluster.data?.managementPort ?? 9990;
  const server = consoleSettings.value.console ?? `http://${location.hostname}:${port}/console`;
  return html`
    <${Page}
      title=${T.health}
      badges=${dispatch && html`<${State} of=${dispatch.state} />`}
      actions=${[dispatch?.state === "RUNNING" && pauseDispatch()]}
    >
      <${Panel} title=${T.nodes}>
        <${Loaded} state=${cluster}>
          ${(/** @type {Item} */ { nodes }) =>
            html`<${Table}
              label=${T.nodes}
              rows=${nodes}
              keyOf=${(/** @type {Item} */ node) => node.name}
              columns=${NODE_COLUMNS}
              empty=${T.none}
            />`}
        <//>
      <//>
      <${AmqpConnections} />
      <${Beans} />
      <${CommitsInDoubt} />
      <${Panel} title=${T.outbox} note=${T.outboxIs}>
        <${Loaded} state=${useData("/admin/outbox?includeDone=false", { every: SLOWLY / 2 })}>
          ${(/** @type {Item} */ { counts, dead }) => html`
            <${Table}
              label=${T.outbox}
              rows=${counts}
              keyOf=${(/** @type {Item} */ count) => count.type + count.state}
              columns=${OUTBOX_COLUMNS}
              empty=${T.outboxIsEmpty}
            />
            ${dead.length > 0 && html`<${DeadOutboxEvents} events=${dead} />`}
          `}
        <//>
      <//>
      <${Panel} title=${T.encryptionKeys}>
        <${Loaded} state=${useData("/admin/encryption", { every: SLOWLY / 2 })}>
          ${(/** @type {Item} */ { keys }) =>
            html`<${Table}
              label=${T.encryptionKeys}
              rows=${keys}
              keyOf=${(/** @type {Item} */ key) => key.key}
              columns=${KEY_COLUMNS}
            />`}
        <//>
      <//>
      <${Panel} title=${T.inWildFly}>
        <ul class="links">
          ${serverPages(cluster.data?.broker).map(([label, page]) => html`<li><a href=${`${server.replace(/\/$/, "")}/index.html#${page}`} target="_blank" rel="noreferrer">${label}</a></li>`)}
        </ul>
      <//>
    <//>
  `;
}

function AmqpConnections() {
  const state = useData("/admin/amqp/connections", { every: SLOWLY / 2 });
  const node = state.data?.node;
  return html`
    <${Panel} title=${T.amqpConnections} note=${node && fill(T.connectionsOfNode, { node })}>
      <${Loaded} state=${state}>
        ${(/** @type {Item} */ { enabled, connections }) =>
          html`<${Table}
            label=${T.amqpConnections}
            rows=${connections}
            keyOf=${(/** @type {Item} */ connection) => connection.connectionId}
            columns=${CONNECTION_COLUMNS}
            empty=${enabled ? T.noConnections : T.amqpIsOff}
          />`}
      <//>
    <//>
  `;
}

function Beans() {
  const state = useData("/admin/beans", { every: SLOWLY / 2 });
  const node = state.data?.node;
  return html`
    <${Panel} title=${T.beans} note=${node && fill(T.connectionsOfNode, { node })}>
      <${Loaded} state=${state}>
        ${(/** @type {Item} */ { installed, beans }) =>
          html`<${Table}
            label=${T.beans}
            rows=${beans}
            keyOf=${(/** @type {Item} */ bean) => beans.indexOf(bean)}
            columns=${BEAN_COLUMNS}
            empty=${installed ? T.noBeans : T.noAdapter}
          />`}
      <//>
    <//>
  `;
}

function CommitsInDoubt() {
  return html`
    <${Panel} title=${T.commitsInDoubt}>
      <${Loaded} state=${useData("/admin/commits", { every: SLOWLY / 2 })}>
        ${(/** @type {Item} */ { commits }) =>
          html`<${Table}
            label=${T.commitsInDoubt}
            rows=${commits}
            keyOf=${(/** @type {Item} */ commit) => commit.id}
            columns=${COMMIT_COLUMNS}
            empty=${T.noCommitsInDoubt}
          />`}
      <//>
    <//>
  `;
}

/** @param {Item} commit */
function messagesOf({ messages = [] }) {
  return messages.map(
    (/** @type {Item} */ { address, messageId }) =>
      html`<div><${UserText} text=${[address ?? NONE, messageId ?? NONE].join(" ")} /></div>`,
  );
}

/** @param {Item} node */
function checksOf({ checks }) {
  /** @type {Item[]} */
  const failed = checks.filter((/** @type {Item} */ check) => check.status !== "UP");
  if (checks.length === 0) return NONE;
  return failed.length === 0
    ? T.allPass
    : failed.map(({ name, detail }) => html`<div><b>${name}</b>${detail && `: ${detail}`}</div>`);
}

/** @param {Item} key */
function reEncryptionOf({ role, mayBeRetired, tables }) {
  if (role === "PRIMARY") return T.keyIsPrimary;
  if (mayBeRetired) return T.keyIsUnused;
  return tables.length > 0 ? fill(T.keyIsUsed, { tables: tables.join(", ") }) : NONE;
}
