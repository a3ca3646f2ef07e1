import { SCHEDULE_FIELDS } from "../actions/kinds.js";
import { changeSchedule, replaceItem, scheduleActions, targetOf } from "../actions/schedules.js";
import { inDomain } from "../address.js";
import { Actions } from "../components/actions.js";
import { ResourceAudit } from "../components/audit-table.js";
import { State, stateText } from "../components/badge.js";
import { Content } from "../components/content.js";
import { Facts } from "../components/facts.js";
import { Link, messagePath, Who } from "../components/links.js";
import { Loaded } from "../components/loaded.js";
import { Notice } from "../components/notice.js";
import { Page } from "../components/page.js";
import { PagedTable } from "../components/paged-table.js";
import { Panel } from "../components/panel.js";
import { Refusal } from "../components/refusal.js";
import { Settings } from "../components/settings.js";
import { timeColumn } from "../components/table.js";
import { Time } from "../components/time.js";
import { UserText } from "../components/user-text.js";
import { useData } from "../data.js";
import { NONE, numberText } from "../format.js";
import { fill, html, rich } from "../html.js";
import { may } from "../session.js";
import { T } from "../text.js";
import { planOf } from "./schedules.js";
/** @import { Column } from "../components/table.js" */
/** @import { Item } from "../types.js" */

/** @param {{name: string}} props */
export function SchedulePage({ name }) {
  const resource = `schedules/${name}`;
  const state = useData(inDomain(`schedules/${encodeURIComponent(name)}`));
  return html`
    <${Page}
      title=${name}
      above=${[[T.schedules, "schedules"]]}
      badges=${state.data && html`<${State} of=${state.data.state} />`}
      actions=${state.data && [...scheduleActions(state.data), ...changeSchedule(state.data)]}
    >
      <${Loaded} state=${state}>
        ${(/** @type {Item} */ schedule) => html`
          ${
            schedule.refusal &&
            html`<${Notice} tone="bad" title=${T.cannotSend}><${Refusal} of=${schedule.refusal} /><//>`
          }
          ${
            schedule.pause &&
            html`<${Notice}
              title=${rich(T.pausedBy, { who: html`<${Who} id=${schedule.pause.by} />`, time: html`<${Time} of=${schedule.pause.since} />` })}
            >
              ${schedule.pause.note && html`<${UserText} text=${schedule.pause.note} />`}
            <//>`
          }
          <${Panel} title=${T.plan}>
            <${Facts}
              of=${[
                [T.plan, planOf(schedule)],
                [T.sendsTo, html`<${Link} to=${targetOf(schedule).resource} />`],
                [T.runsAs, html`<${Who} id=${schedule.runsAs} />`],
                [T.until, schedule.until && html`<${Time} of=${schedule.until} />`],
                [
                  T.next,
                  !["PAUSED", "ENDED"].includes(schedule.state) &&
                    schedule.next
                      .slice(0, 3)
                      .map((/** @type {Item} */ each) => html`<div><${Time} of=${each.dueAt} /></div>`),
                ],
              ]}
            />
          <//>
          <${Panel} title=${T.item}><${ItemToSend} schedule=${schedule} /><//>
          <${Occurrences} resource=${resource} queue=${schedule.send.queue} />
          <${Settings} of=${schedule} fields=${SCHEDULE_FIELDS} />
          <${ResourceAudit} resource=${resource} />
        `}
      <//>
    <//>
  `;
}

/** @param {{schedule: Item}} props */
function ItemToSend({ schedule }) {
  const { resource, toRead } = targetOf(schedule);
  if (!may(toRead, resource)) {
    return html`<div class="content">
      <div class="buttons">
        <${Actions} of=${[replaceItem(schedule)]} />
        <span class="muted">${fill(T.itemNeedsGrant, { capability: toRead, resource })}</span>
      </div>
    </div>`;
  }
  return html`<${Content}
    path=${inDomain(`schedules/${encodeURIComponent(schedule.schedule)}/item`)}
    revision=${schedule.revision}
    hint=${T.payloadIsAudited}
    actions=${(/** @type {string | undefined} */ json) => [replaceItem(schedule, json)]}
  />`;
}

/** @param {{resource: string, queue?: string}} props */
function Occurrences({ resource, queue }) {
  /** @type {Column[]} */
  const columns = [
    timeColumn(T.due, "dueAt"),
    {
      label: T.outcome,
      cell: ({ outcome, count }) =>
        html`<span class="row"
          ><${State} of=${outcome} />${count > 1 && fill(T.timesCount, { count: numberText(count) })}</span
        >`,
    },
    timeColumn(T.decided, "decidedAt"),
    { label: T.origin, cell: ({ origin }) => stateText(origin) },
    {
      label: T.message,
      style: "wide",
      cell: ({ messageId, messageState }) =>
        queue && messageState && may("queue:inspect", `queues/${queue}`)
          ? html`<${Link} to=${messagePath(queue, messageId)} text=${messageId} />`
          : html`<${UserText} text=${messageId} />`,
    },
    {
      label: T.stateOfTheMessage,
      cell: ({ messageState }) => (messageState ? html`<${State} of=${messageState} />` : NONE),
    },
  ];
  return html`
    <${Panel} title=${T.pastOccurrences}>
      <${PagedTable}
        label=${T.pastOccurrences}
        path=${inDomain(`${resource}/occurrences`)}
        field="occurrences"
        limit=${20}
        columns=${columns}
        keyOf=${(/** @type {Item} */ each) => each.dueAt + each.origin}
        empty=${T.noOccurrences}
      />
    <//>
  `;
}
