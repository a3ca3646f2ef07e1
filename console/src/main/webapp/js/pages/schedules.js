import { createSchedule, scheduleActions } from "../actions/schedules.js";
import { inDomain } from "../address.js";
import { State, stateText } from "../components/badge.js";
import { Refusal } from "../components/refusal.js";
import { ResourceList } from "../components/resource-list.js";
import { actionColumn } from "../components/table.js";
import { Time } from "../components/time.js";
import { SLOWLY, useData } from "../data.js";
import { fill, html, rich } from "../html.js";
import { T } from "../text.js";
/** @import { Column } from "../components/table.js" */
/** @import { Item } from "../types.js" */

/** @type {Column[]} */
const COLUMNS = [
  { label: T.state, cell: (schedule) => html`<${State} of=${schedule.state} />` },
  { label: T.plan, cell: planOf },
  { label: T.lastOccurrence, cell: (schedule) => html`<${LastOccurrence} schedule=${schedule} />` },
  {
    label: T.next,
    cell: (schedule) => html`<${Time} of=${schedule.state === "ACTIVE" ? schedule.next[0]?.dueAt : undefined} />`,
  },
  actionColumn((schedule) => scheduleActions(schedule).filter((action) => action && action.label !== T.backfill)),
];

export function SchedulesPage() {
  return html`
    <${ResourceList}
      title=${T.schedules}
      kind="schedules"
      nameOf=${(/** @type {Item} */ schedule) => schedule.schedule}
      noun=${T.scheduleNoun}
      states=${["ACTIVE", "REFUSED", "PAUSED", "ENDED"]}
      columns=${COLUMNS}
      sorts=${false}
      create=${createSchedule()}
      empty=${T.noSchedules}
    />
  `;
}

/** @param {Item} schedule */
export function planOf({ cron, every, at, timeZone }) {
  if (at) return rich(T.onceAt, { time: html`<${Time} of=${at} />` });
  return html`${cron ? html`<code>${cron}</code>` : fill(T.everyPeriod, { period: periodText(every) })}<small
      class="below"
      >${timeZone}</small
    >`;
}

/** @param {string} period as ISO 8601 writes it. Only one with a single unit of time is put into words */
function periodText(period) {
  const [, number, unit] = /^PT(\d+)([HMS])$/.exec(period) ?? [];
  return number ? `${number} ${{ H: T.hoursUnit, M: T.minutesUnit, S: T.secondsUnit }[unit]}` : period;
}

/** @param {{schedule: Item}} props */
function LastOccurrence({ schedule }) {
  const path = !schedule.refusal && inDomain(`schedules/${schedule.schedule}/occurrences`, { limit: 1 });
  const page = useData(path, { every: SLOWLY, ofPage: false }).data;
  const last = page?.occurrences[0];
  if (schedule.refusal) return html`<${Refusal} of=${schedule.refusal} />`;
  if (!last) return page && html`<span class="muted">${T.noneYet}</span>`;
  return html`
    <span class="row"><${State} of=${last.outcome} /><${Time} of=${last.lastDueAt} /></span>
    ${last.origin === "BACKFILL" && html`<small class="below">${rich(T.backfilledAt, { time: html`<${Time} of=${last.decidedAt} />` })}</small>`}
    ${last.origin === "RUN" && html`<small class="below">${T.runAt}</small>`}
    ${last.messageState && html`<small class="below">${fill(T.messageIs, { state: stateText(last.messageState).toLowerCase() })}</small>`}
  `;
}
