/** The actions for schedules. */

import { pageLink } from "../address.js";
import { ifUnchanged } from "../api.js";
import { Time } from "../components/time.js";
import { counted, secondsAgo, sumOf } from "../format.js";
import { fill, html } from "../html.js";
import { syntaxErrorIn, wholeText } from "../json.js";
import { may, maySome } from "../session.js";
import { T } from "../text.js";
import { runsAsYou } from "./forwards.js";
import { SCHEDULE_FIELDS } from "./kinds.js";
import { callOf, changesOf, editResource, pauseOrResume } from "./resources.js";
/** @import { Action, Call, Field, Item } from "../types.js" */

const OCCURRENCES = T.occurrenceNoun;

/** @type {Record<string, [string, string, string]>} the list of each kind, and the capabilities to send and read */
const TARGETS = {
  queue: ["queues", "queue:enqueue", "queue:read"],
  topic: ["topics", "topic:publish", "topic:read"],
  mailbox: ["mailboxes", "mailbox:submit", "mailbox:receive"],
};

/** @type {Field} */
const ITEM = { name: "send", label: T.itemToSend, type: "lines", required: true, hint: T.itemHint };

/** @type {Field[]} */
const PLAN = [
  { name: "cron", label: T.cron, hint: T.cronHint },
  { name: "every", label: T.orEvery, hint: T.everyHint },
  { name: "timeZone", label: T.timeZone, suggestions: Intl.supportedValuesOf("timeZone") },
];

/**
 * Returns the resource to which a schedule sends, the capability that this needs, and the one to read the item.
 *
 * @param {Item} schedule
 */
export function targetOf({ send: item }) {
  const kind = Object.keys(TARGETS).find((each) => each in item) ?? "queue";
  const [list, capability, toRead] = TARGETS[kind];
  return { resource: `${list}/${item[kind]}`, capability, toRead };
}

/** @param {Item} schedule the answer to a dry run */
function describePlan(schedule) {
  return html`
    <p>${schedule.state === "PAUSED" ? T.occurrencesIfResumed : T.nextOccurrences}</p>
    <ul>
      ${schedule.next.map((/** @type {Item} */ each) => html`<li><${Time} of=${each.dueAt} /></li>`)}
    </ul>
    ${runsAsYou()}
  `;
}

/** @returns {Action | false} */
export function createSchedule() {
  /** @type {(values: Item, query: string) => Call} */
  const put = (values, query) => {
    const plan = JSON.stringify(changesOf(PLAN, values, {})).slice(1, -1);
    const body = `{${plan}${plan && ","}"send":${values.send}}`;
    return ifUnchanged(callOf("PUT", `schedules/${encodeURIComponent(values.name)}${query}`, body), null);
  };
  return (
    maySome("schedule:manage", "schedules/") && {
      label: T.createSchedule,
      title: T.createSchedule,
      primary: true,
      fields: [{ name: "name", label: T.name, required: true }, PLAN[0], ITEM, ...PLAN.slice(1)],
      firstFields: 3,
      values: { timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone },
      previewOnClick: true,
      preview: (values) => put(values, "?dryRun=true"),
      describe: (_, schedule) => describePlan(schedule),
      call: (values) => put(values, ""),
      next: (values) => pageLink(`schedules/${values.name}`),
    }
  );
}

/**
 * Returns the action that replaces the item of a schedule.
 *
 * @param {Item} schedule
 * @param {string} [json] the present item, if the page shows it
 * @returns {Action}
 */
export function replaceItem(schedule, json) {
  const resource = `schedules/${schedule.schedule}`;
  const present = json && wholeText(json);
  return {
    label: json ? T.editItem : T.replaceItem,
    title: fill(T.replaceItemOf, { resource }),
    fields: [ITEM],
    values: { send: present },
    seen: schedule,
    refusal: ({ send }) => {
      const cause = syntaxErrorIn(send);
      return cause && fill(T.itemIsNotJson, { cause });
    },
    useless: ({ send }) => send === present,
    describe: () =>
      html`<p>${T.replaceItemMeans}</p>
        ${runsAsYou()}`,
    button: () => T.save,
    call: ({ send }) => callOf("PUT", resource, `{"send":${send}}`),
  };
}

/**
 * @param {Item} schedule
 * @returns {(Action | false)[]}
 */
export function scheduleActions(schedule) {
  const resource = `schedules/${schedule.schedule}`;
  const target = targetOf(schedule);
  const maySend = may(target.capability, target.resource);
  /** @type {(values: Item, dryRun?: boolean) => Call} */
  const backfill = ({ from, to }, dryRun) => callOf("POST", `${resource}/backfill`, { from, to, dryRun });
  return [
    maySend && {
      label: T.runNow,
      title: fill(T.runIt, { resource }),
      seen: schedule,
      describe: () => fill(T.runMeans, { target: target.resource }),
      call: () => callOf("POST", `${resource}/run`),
    },
    maySend && {
      label: T.backfill,
      title: fill(T.backfillIt, { resource }),
      fields: [
        { name: "from", label: T.from, type: "time", required: true },
        { name: "to", label: T.before, type: "time", required: true },
      ],
      values: { from: secondsAgo(86_460), to: secondsAgo(60) },
      seen: schedule,
      preview: (values) => backfill(values, true),
      useless: (_, count) => count.sent === 0,
      describe: (_, count) =>
        count.hasMore
          ? fill(T.backfillMoreMeans, { count: counted(count.sent, OCCURRENCES), target: target.resource })
          : fill(T.backfillMeans, { count: counted(count.sent, OCCURRENCES), target: target.resource }),
      button: (_, count) =>
        fill(T.sendCount, { count: counted(count.sent, OCCURRENCES) + (count.hasMore ? T.andMore : "") }),
      call: (values) => backfill(values),
      again: (call, answers) =>
        answers.at(-1)?.hasMore
          ? { ...call, body: { ...Object(call.body), from: answers.at(-1)?.nextFrom } }
          : undefined,
      result: (answers) => fill(T.sentCount, { count: counted(sumOf(answers, "sent"), OCCURRENCES) }),
    },
    schedule.state !== "ENDED" && pauseSchedule(resource, schedule.state === "PAUSED"),
  ];
}

/**
 * @param {string} resource
 * @param {boolean} paused
 * @returns {Action}
 */
function pauseSchedule(resource, paused) {
  const action = pauseOrResume(resource, paused, {
    pause: T.pauseScheduleMeans,
    resume: T.resumeScheduleMeans,
  });
  return paused
    ? action
    : {
        ...action,
        fields: [{ name: "note", label: T.note }],
        call: ({ note }) => callOf("POST", `${resource}/pause`, { note }),
      };
}

/**
 * @param {Item} schedule
 * @returns {(Action | false)[]}
 */
export function changeSchedule(schedule) {
  const resource = `schedules/${schedule.schedule}`;
  const target = targetOf(schedule);
  const fields = [...PLAN, ...SCHEDULE_FIELDS];
  /** @type {(values: Item, query: string) => Call} */
  const put = (values, query) =>
    ifUnchanged(callOf("PUT", resource + query, changesOf(fields, values, schedule)), schedule);
  return [
    may(target.capability, target.resource) && {
      ...editResource(resource, schedule, fields),
      useless: undefined,
      previewOnClick: true,
      preview: (values) => put(values, "?dryRun=true"),
      describe: (_, changed) => describePlan(changed),
      call: (values) => put(values, ""),
    },
    {
      label: T.delete,
      title: fill(T.deleteIt, { resource }),
      danger: true,
      confirmName: schedule.schedule,
      seen: schedule,
      describe: () => T.deleteScheduleMeans,
      call: () => callOf("DELETE", resource),
      next: () => pageLink("schedules"),
    },
  ];
}
