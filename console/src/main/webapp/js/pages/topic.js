import { TOPIC_FIELDS } from "../actions/kinds.js";
import { createGroup } from "../actions/new-group.js";
import { protect } from "../actions/protection.js";
import { deleteResource, pauseOrResume } from "../actions/resources.js";
import { publishEvent } from "../actions/sending.js";
import { editTopic, EVENTS, groupActions, purgeTopic } from "../actions/topics.js";
import { inDomain } from "../address.js";
import { ResourceAccess } from "../components/access.js";
import { Actions } from "../components/actions.js";
import { ResourceAudit } from "../components/audit-table.js";
import { Badge, State, stateOf } from "../components/badge.js";
import { Charts } from "../components/charts.js";
import { Facts } from "../components/facts.js";
import { Fullness } from "../components/fullness.js";
import { idleText } from "../components/idle.js";
import { Inconsistent } from "../components/inconsistent.js";
import { Link } from "../components/links.js";
import { Loaded } from "../components/loaded.js";
import { Page } from "../components/page.js";
import { PagedTable } from "../components/paged-table.js";
import { Panel } from "../components/panel.js";
import { usePushBadge } from "../components/push-notice.js";
import { Settings } from "../components/settings.js";
import { actionColumn, numberColumn } from "../components/table.js";
import { useData } from "../data.js";
import { counted, NONE, numberText, sizeText } from "../format.js";
import { fill, html } from "../html.js";
import { may, maySome } from "../session.js";
import { T } from "../text.js";
import { TopicEvents } from "./topic-events.js";
/** @import { Column } from "../components/table.js" */
/** @import { Item } from "../types.js" */

const GROUPS = T.groupNoun;

const CHARTS = [
  {
    title: T.eventsPerMinute,
    lines: [
      { field: "sent", label: T.published, color: 1, rate: true },
      { field: "finished", label: T.removed, color: 2, rate: true },
    ],
  },
  { title: T.retained, lines: [{ field: "stored", label: T.events, color: 1 }] },
];

/** @param {{name: string}} props */
export function TopicPage({ name }) {
  const resource = `topics/${name}`;
  const state = useData(inDomain(`topics/${encodeURIComponent(name)}`));
  return html`
    <${Page}
      title=${name}
      above=${[[T.topics, "topics"]]}
      badges=${state.data && html`<${State} of=${stateOf(state.data)} />`}
      actions=${state.data && actionsOf(resource, state.data)}
    >
      <${Loaded} state=${state}>
        ${(/** @type {Item} */ topic) => html`
          ${topic.inconsistent && html`<${Inconsistent} resource=${resource} />`}
          <${Facts}
            large
            of=${[
              [T.events, numberText(topic.storedEvents)],
              [T.size, sizeText(topic.storedBytes)],
              [T.firstPosition, topic.storedEvents > 0 ? numberText(topic.firstPosition) : NONE],
              [T.lastPosition, numberText(topic.lastPosition)],
              [T.quotaUsedText, html`<${Fullness} percent=${topic.fullPercent} whenFull=${topic.whenFull} />`],
            ]}
          />
          ${may("topic:read", resource) && maySome("group:manage", `${resource}/groups/`) && html`<${Groups} resource=${resource} />`}
          <${Charts} path=${inDomain(`${resource}/samples`)} charts=${CHARTS} />
          ${may("topic:read", resource) && html`<${TopicEvents} topic=${topic} />`}
          <${ResourceAccess} resource=${resource} />
          <${Settings} of=${topic} fields=${TOPIC_FIELDS} />
          <${ResourceAudit} resource=${resource} />
        `}
      <//>
    <//>
  `;
}

/**
 * @param {string} resource
 * @param {Item} topic
 */
function actionsOf(resource, topic) {
  const manages = may("topic:manage", resource);
  const events = topic.storedEvents + topic.latestEvents;
  const content = fill(T.eventsAndGroups, { events: counted(events, EVENTS), groups: counted(topic.groups, GROUPS) });
  return [
    publishEvent(topic),
    manages &&
      pauseOrResume(resource, topic.paused, {
        pause: T.pauseTopicMeans,
        resume: T.resumeTopicMeans,
      }),
    manages && editTopic(topic),
    manages && protect(resource, topic),
    purgeTopic(topic),
    deleteResource(resource, "topic:manage", topic, events + topic.groups > 0 && content),
  ];
}

/** @param {{resource: string}} props */
function Groups({ resource }) {
  const pushBadge = usePushBadge(`${resource}/groups/`);
  /** @type {Column[]} */
  const columns = [
    { label: T.group, cell: ({ group }) => html`<${Link} to=${`${resource}/groups/${group}`} text=${group} />` },
    numberColumn(T.lag, "lag", { format: (lag) => numberText(lag.events) }),
    numberColumn(T.unfinished, "unfinished"),
    numberColumn(T.deadLetters, "deadLetters"),
    {
      label: T.whyItReceivesNothing,
      style: "wide",
      cell: ({ idle, group }) =>
        pushBadge(`${resource}/groups/${group}`) ||
        (idle ? idleText(idle) : html`<${Badge} tone="good">${T.delivers}<//>`),
    },
    actionColumn(groupActions),
  ];
  return html`
    <${Panel} title=${T.consumerGroups} tools=${html`<${Actions} of=${[createGroup(resource)]} />`}>
      <${PagedTable}
        label=${T.consumerGroups}
        path=${inDomain(`${resource}/groups`)}
        field="groups"
        columns=${columns}
        keyOf=${(/** @type {Item} */ group) => group.group}
        empty=${T.noGroups}
      />
    <//>
  `;
}
