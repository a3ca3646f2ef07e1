import { GROUP_FIELDS } from "../actions/kinds.js";
import { setPush } from "../actions/pushes.js";
import { DEAD_LETTERS } from "../actions/queues.js";
import { callOf } from "../actions/resources.js";
import { deadEventActions, editGroup, EVENTS, groupActions, managesGroup, topicOf } from "../actions/topics.js";
import { inDomain, pageLink } from "../address.js";
import { withQuery } from "../api.js";
import { ResourceAccess } from "../components/access.js";
import { ResourceAudit } from "../components/audit-table.js";
import { State, stateOf } from "../components/badge.js";
import { Charts } from "../components/charts.js";
import { Consumers } from "../components/consumers.js";
import { Facts } from "../components/facts.js";
import { idleText } from "../components/idle.js";
import { Inconsistent } from "../components/inconsistent.js";
import { Loaded } from "../components/loaded.js";
import { Notice } from "../components/notice.js";
import { Page } from "../components/page.js";
import { PagedTable } from "../components/paged-table.js";
import { Panel } from "../components/panel.js";
import { PushNotice, usePush } from "../components/push-notice.js";
import { ReasonTable } from "../components/reason-table.js";
import { Settings } from "../components/settings.js";
import { actionColumn, numberColumn, textColumn, timeColumn } from "../components/table.js";
import { UserText } from "../components/user-text.js";
import { useData } from "../data.js";
import { counted, durationText, NONE, numberText } from "../format.js";
import { fill, html } from "../html.js";
import { may } from "../session.js";
import { T } from "../text.js";
import { payloadColumn } from "./topic-events.js";
/** @import { Action, Item } from "../types.js" */

const CHARTS = [
  {
    title: T.eventsPerMinute,
    lines: [
      { field: "leased", label: T.leased, color: 1, rate: true },
      { field: "finished", label: T.finished, color: 2, rate: true },
      { field: "parked", label: T.parked, color: 3, rate: true },
    ],
  },
  {
    title: T.backlog,
    lines: [
      { field: "stored", label: T.lag, color: 1 },
      { field: "dead", label: T.deadLetters, color: 3 },
    ],
  },
];

/** @param {{name: string, part: string}} props the topic, and the group */
export function GroupPage({ name, part }) {
  const resource = `topics/${name}/groups/${part}`;
  const readsDeadLetters = may("deadletter:read", resource);
  const onlyDeadLetters = readsDeadLetters && !managesGroup(resource);
  const state = useData(
    !onlyDeadLetters && inDomain(`topics/${encodeURIComponent(name)}/groups/${encodeURIComponent(part)}`),
  );
  const push = usePush(!onlyDeadLetters && resource);
  const deadLetters = readsDeadLetters && html`<${DeadEvents} resource=${resource} />`;
  return html`
    <${Page}
      title=${part}
      above=${[
        [T.topics, "topics"],
        [name, `topics/${name}`],
      ]}
      badges=${state.data && html`<${State} of=${stateOf(state.data)} />`}
      actions=${state.data && actionsOf(resource, state.data, push)}
    >
      ${
        onlyDeadLetters
          ? deadLetters
          : html`<${Loaded} state=${state}>
              ${(/** @type {Item} */ group) => html`
                <${WhyIdle} resource=${resource} group=${group} />
                ${push && html`<${PushNotice} push=${push} />`}
                <${Facts}
                  large
                  of=${[
                    [T.lag, numberText(group.lag.events)],
                    [T.oldest, group.lag.events > 0 ? durationText(group.lag.seconds) : NONE],
                    [T.unfinished, numberText(group.unfinished)],
                    [T.deadLetters, numberText(group.deadLetters)],
                    [T.checkpoint, numberText(group.checkpoint)],
                  ]}
                />
                <${Charts} path=${inDomain(`${resource}/samples`)} charts=${CHARTS} />
                ${deadLetters}
                <${Consumers} resource=${resource} />
                <${ResourceAccess} resource=${resource} />
                <${Settings} of=${group} fields=${GROUP_FIELDS} more=${filterRows(group.filter)} />
                <${ResourceAudit} resource=${resource} />
              `}
            <//>`
      }
    <//>
  `;
}

/** @param {{resource: string, group: Item}} props */
function WhyIdle({ resource, group: { inconsistent, idle } }) {
  if (inconsistent) return html`<${Inconsistent} resource=${resource} />`;
  return idle && idle.why !== "CAUGHT_UP" && html`<${Notice} title=${T.whyItReceivesNothing}>${idleText(idle)}<//>`;
}

/**
 * @param {Item} filter
 * @returns {[string, unknown][]}
 */
function filterRows({ selector, ...patterns }) {
  if (!selector) return [[T.filter, filterText(patterns) ?? T.allEvents]];
  return [
    [T.filter, filterText(patterns) ?? T.onlyTheSelector],
    [T.selector, html`<${UserText} text=${selector} />`],
  ];
}

/** @param {Item} filter */
function filterText(filter) {
  const parts = Object.entries(filter).filter(([, value]) => Object.keys(value).length > 0);
  return parts.length === 0 ? null : html`<${UserText} text=${JSON.stringify(Object.fromEntries(parts))} />`;
}

/**
 * @param {string} resource
 * @param {Item} group
 * @param {Item | null} [push]
 * @returns {(Action | false)[]}
 */
function actionsOf(resource, group, push) {
  const content = fill(T.lagAndDead, {
    lag: counted(group.lag.events, EVENTS),
    dead: counted(group.deadLetters, DEAD_LETTERS),
  });
  const limits = { maxLostEvents: group.lag.events, maxLostDeadLetters: group.deadLetters };
  return [
    ...groupActions(group),
    editGroup(group),
    push === null && setPush(resource),
    {
      label: T.delete,
      title: fill(T.deleteIt, { resource }),
      danger: true,
      confirmName: group.group,
      seen: group,
      fields: [{ name: "alsoNew", label: T.alsoNew, type: "flag" }],
      describe: ({ alsoNew }) =>
        fill(T.deletesWith, { name: group.group, content: alsoNew ? fill(T.andNewer, { content }) : content }),
      call: ({ alsoNew }) => callOf("DELETE", withQuery(resource, alsoNew ? {} : limits)),
      next: () => pageLink(`topics/${group.topic}`),
    },
  ];
}

/** @param {{resource: string}} props */
function DeadEvents({ resource }) {
  const columns = [
    numberColumn(T.position, "position"),
    textColumn(T.event, "eventId"),
    textColumn(T.reason, "reason"),
    { ...textColumn(T.detail, "detail"), style: "wide" },
    timeColumn(T.failed, "lastSeen"),
    {
      label: T.state,
      cell: (/** @type {Item} */ event) => html`<${State} of=${event.redriven ? "REDRIVEN" : "DEAD_LETTERED"} />`,
    },
    ...(may("topic:read", topicOf(resource)) ? [payloadColumn(topicOf(resource))] : []),
    actionColumn(({ position, lastSeen }) => deadEventActions(resource, { count: 1, positions: [position], lastSeen })),
  ];
  return html`
    <${Panel} title=${T.deadLetters}>
      <${ReasonTable} of=${resource} compact />
      <${PagedTable}
        label=${T.deadLetters}
        path=${inDomain(`${resource}/dead-letters`)}
        field="deadLetters"
        limit=${20}
        columns=${columns}
        keyOf=${(/** @type {Item} */ event) => event.position}
        empty=${T.noDeadLettersHere}
      />
    <//>
  `;
}
