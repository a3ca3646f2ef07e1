/** The actions for topics and their groups. */

import { counted, numberText, sumOf } from "../format.js";
import { fill, html } from "../html.js";
import { readWholeNumbers } from "../numbers.js";
import { may } from "../session.js";
import { T } from "../text.js";
import { GROUP_FIELDS, numberField, TOPIC_FIELDS } from "./kinds.js";
import { DEAD_LETTERS, READ_AND_WRITE } from "./queues.js";
import { callOf, changesOf, editResource, pauseOrResume } from "./resources.js";
/** @import { Action, Call, Field, Item } from "../types.js" */

export const EVENTS = T.eventNoun;

/** The most dead letters of a group that one request changes. */
const BATCH = 1_000;

/** @param {string} resource the path of a group */
export function managesGroup(resource) {
  return may("group:manage", resource) && may("topic:read", topicOf(resource));
}

/**
 * Returns the topic of a group. Any other resource stays as it is.
 *
 * @param {string} resource
 */
export function topicOf(resource) {
  return resource.split("/").slice(0, 2).join("/");
}

/**
 * @param {Item} topic
 * @returns {Action}
 */
export function editTopic(topic) {
  /** @param {Item} changes */
  const endsLatest = (changes) => changes.latestPerKey === false;
  return {
    ...editResource(`topics/${topic.topic}`, topic, TOPIC_FIELDS, (changes) =>
      endsLatest(changes) ? { maxLostEvents: topic.latestEvents } : {},
    ),
    losses: (values) => {
      const changes = changesOf(TOPIC_FIELDS, values, topic);
      return [
        ...loss(T.deletesLatest, endsLatest(changes) ? topic.latestEvents : 0, T.latestEventNoun),
        ...loss(T.mayRemoveEvents, keepsFewer(topic, { ...topic, ...changes }) ? topic.storedEvents : 0, EVENTS),
      ];
    },
  };
}

/**
 * Returns true if other settings let a topic remove some of its events earlier.
 *
 * @param {Item} before
 * @param {Item} after
 */
function keepsFewer(before, after) {
  /** @param {string} field a time, where 0 is no limit */
  const isShorter = (field) => (after[field] || Infinity) < (before[field] || Infinity);
  const drops = after.whenFull !== "REFUSE";
  const isOverfull = after.maxEvents <= before.storedEvents || after.maxBytes <= before.storedBytes;
  const hasOtherLimits = ["whenFull", "maxEvents", "maxBytes"].some((field) => after[field] !== before[field]);
  return (
    isShorter("retainSeconds") ||
    (isShorter("pinSeconds") && before.groups > 0 && (drops || after.retainSeconds > 0)) ||
    (drops && isOverfull && hasOtherLimits)
  );
}

/**
 * @param {Item} group
 * @returns {Action}
 */
export function editGroup(group) {
  const resource = `topics/${group.topic}/groups/${group.group}`;
  return {
    ...editResource(resource, group, GROUP_FIELDS, () => ({ expectedGeneration: group.generation })),
    losses: ({ ordering }) => loss(T.restartsGroup, ordering === group.ordering ? 0 : group.deadLetters, DEAD_LETTERS),
  };
}

/** @type {(text: string, count: number, noun: string[]) => string[]} */
const loss = (text, count, noun) => (count > 0 ? [fill(text, { count: counted(count, noun) })] : []);

/**
 * @param {Item} topic
 * @returns {Action | false}
 */
export function purgeTopic(topic) {
  const resource = `topics/${topic.topic}`;
  /** @param {Item} values */
  const most = ({ through }) =>
    counted(Math.max(0, Math.min(topic.storedEvents, through - topic.firstPosition + 1 || 0)), EVENTS);
  /** @type {Field[]} */
  const force = [{ name: "force", label: T.alsoEventsThatGroupsNeed, type: "flag" }];
  return (
    topic.storedEvents > 0 &&
    may("topic:manage", resource) &&
    may("topic:read", resource) && {
      label: T.purge,
      title: fill(T.purgeIt, { resource }),
      danger: true,
      fields: [
        { ...numberField("through", T.upToThePosition), required: true },
        ...(may("admin", resource) ? force : []),
      ],
      values: { through: topic.lastPosition },
      describe: (values) =>
        values.force
          ? fill(T.purgeForcedMeans, { most: most(values) })
          : fill(T.purgeTopicMeans, { most: most(values) }),
      button: (values) => fill(T.purgeUpTo, { most: most(values) }),
      call: ({ through, force }) =>
        callOf("POST", `${resource}/purge`, {
          through: Math.min(through, topic.lastPosition),
          expectedGeneration: topic.generation,
          [force ? "force" : "upToNeeded"]: true,
        }),
      // A forced purge may raise the generation itself.
      again: (call, answers) =>
        answers.at(-1)?.hasMore
          ? { ...call, body: { ...Object(call.body), expectedGeneration: undefined } }
          : undefined,
      result: (answers) => fill(T.purged, { count: counted(sumOf(answers, "events"), EVENTS) }),
    }
  );
}

/**
 * Returns the actions of a group that the operator manages.
 *
 * @param {Item} group
 * @returns {Action[]}
 */
export function groupActions(group) {
  const resource = `topics/${group.topic}/groups/${group.group}`;
  const pause = pauseOrResume(resource, group.paused, {
    pause: T.pauseGroupMeans,
    resume: fill(T.resumeGroupMeans, { lag: counted(group.lag.events, EVENTS) }),
  });
  const moves = [seekGroup(resource, group), replayGroup(resource)].map((action) => ({ ...action, seen: group }));
  return group.inconsistent ? [] : [pause, ...moves];
}

/**
 * @param {string} resource
 * @param {Item} group
 * @returns {Action}
 */
function seekGroup(resource, group) {
  /** @param {Item} values */
  const placeOf = ({ to, after, time }) => (to === "after" ? { after } : to === "time" ? { time } : to);
  /** @type {(fields: Item) => Call} */
  const seek = (fields) => callOf("POST", `${resource}/seek`, { expectedGeneration: group.generation, ...fields });
  return {
    label: T.seek,
    title: fill(T.seekIt, { resource }),
    danger: true,
    fields: [
      {
        name: "to",
        label: T.to,
        choices: [
          ["after", T.afterAPosition],
          ["time", T.aTime],
          ["BEGINNING", T.theBeginning],
          ["END", T.theEnd],
        ],
      },
      {
        ...numberField("after", T.position),
        hint: fill(T.checkpointIs, { position: numberText(group.checkpoint) }),
        required: true,
        shownIf: ({ to }) => to === "after",
      },
      { name: "time", label: T.time, type: "time", required: true, shownIf: ({ to }) => to === "time" },
      { name: "resume", label: T.deliverAtOnce, type: "flag" },
    ],
    values: { to: "after", after: group.checkpoint },
    preview: (values) => seek({ to: placeOf(values), dryRun: true }),
    describe: ({ resume }, preview) => html`
      ${effectOf(preview.seek)}
      <p>${resume ? T.leasesEnd : T.leasesEndAndPause}</p>
    `,
    // The end moves with each new event, so the request names the position that was shown.
    call: ({ to, resume }, { seek: shown }) =>
      seek({
        to: to === "BEGINNING" ? to : { after: shown.after },
        resume,
        maxLostEvents: shown.skippedEvents,
        maxLostDeadLetters: shown.deletedDeadLetters,
      }),
    result: ([moved]) => html`
      <p>${T.groupHasMoved}</p>
      ${effectOf(moved.seek)}
    `,
  };
}

/** @param {Item} seek the effect of a seek */
function effectOf({ after, skippedEvents, remainingEvents, deletedDeadLetters, exact }) {
  /** @param {number} count */
  const events = (count) =>
    exact || count === 0 ? counted(count, EVENTS) : fill(T.upToCount, { count: counted(count, EVENTS) });
  return html`
    <p>${fill(T.seekSkips, { position: numberText(after), skipped: events(skippedEvents) })}</p>
    <p>${fill(T.seekDelivers, { remaining: events(remainingEvents) })}</p>
    ${
      deletedDeadLetters > 0 &&
      html`<p><strong>${fill(T.seekDeletes, { dead: counted(deletedDeadLetters, DEAD_LETTERS) })}</strong></p>`
    }
  `;
}

/**
 * @param {string} resource
 * @returns {Action}
 */
function replayGroup(resource) {
  /** @type {(text?: string) => number[] | undefined} */
  const positionsOf = (text) => (text ? readWholeNumbers(text) : undefined);
  return {
    label: T.replay,
    title: fill(T.replayIt, { resource }),
    fields: [
      { name: "positions", label: T.positions, hint: T.positionsHint },
      { name: "key", label: T.orAllEventsOfTheKey },
    ],
    useless: ({ positions, key }) => Boolean(positions) === Boolean(key),
    refusal: ({ positions }) => positionsOf(positions)?.some(Number.isNaN) && T.positionsRule,
    describe: ({ positions }) => {
      const list = positionsOf(positions);
      return list
        ? fill(T.replayCountMeans, { count: counted(list.length, EVENTS), positions: list.join(", ") })
        : T.replayMeans;
    },
    call: ({ positions, key }) => callOf("POST", `${resource}/replay`, { positions: positionsOf(positions), key }),
    again: (call, answers) =>
      answers.at(-1)?.hasMore ? { ...call, body: { ...Object(call.body), after: answers.at(-1)?.through } } : undefined,
    result: (answers) => fill(T.replayed, { count: counted(sumOf(answers, "replayed"), EVENTS) }),
  };
}

/**
 * Returns Redrive and Discard for dead letters of a group.
 *
 * @param {string} resource
 * @param {{count: number, reason?: string, positions?: number[], lastSeen: string}} selection
 * @returns {Action[]}
 */
export function deadEventActions(resource, { count, reason, positions, lastSeen }) {
  const most = counted(count, DEAD_LETTERS);
  /** @type {(verb: string, field: string) => Pick<Action, "call" | "again" | "result">} */
  const repeated = (verb, field) => {
    /** @param {number} left */
    const call = (left) =>
      callOf("POST", `${resource}/dead-letters/${verb}`, {
        ...(positions ? { positions } : { max: Math.min(BATCH, left), reason }),
        lastSeenThrough: lastSeen,
      });
    return {
      call: () => call(count),
      // Events that fail again become dead letters again, so the action ends at the number that was shown.
      again: (_, answers) =>
        answers.at(-1)?.hasMore && sumOf(answers, field) < count ? call(count - sumOf(answers, field)) : undefined,
      result: (answers) => fill(T.doneCount, { count: counted(sumOf(answers, field), DEAD_LETTERS) }),
    };
  };
  const which = reason ? fill(T.withReason, { most, reason }) : most;
  /** @type {Action[]} */
  const actions = [
    {
      label: T.redrive,
      title: fill(T.redriveOf, { resource }),
      ifProtected: () => [topicOf(resource), ...READ_AND_WRITE],
      describe: () => fill(T.redriveEventsMeans, { which }),
      button: () => fill(T.redriveCount, { count: most }),
      ...repeated("redrive", "redriven"),
    },
    {
      label: T.discard,
      title: fill(T.discardOf, { resource }),
      danger: true,
      describe: () => fill(T.discardEventsMeans, { which }),
      button: () => fill(T.discardCount, { count: most }),
      ...repeated("discard", "discarded"),
    },
  ];
  return count > 0 && may("deadletter:redrive", resource) ? actions : [];
}
