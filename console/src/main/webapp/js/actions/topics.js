/** The actions for topics and their groups. */

import { counted, numberText, sumOf } from "../format.js";
import { fill, html } from "../html.js";
import { may } from "../session.js";
import { T } from "../text.js";
import { numberField } from "./kinds.js";
import { DEAD_LETTERS, READ_AND_WRITE } from "./queues.js";
import { callOf, pauseOrResume } from "./resources.js";
/** @import { Action, Field, Item } from "../types.js" */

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
          through,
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
      { ...numberField("after", T.position), hint: fill(T.checkpointIs, { position: numberText(group.checkpoint) }) },
      { name: "time", label: T.time, type: "time" },
      { name: "resume", label: T.deliverAtOnce, type: "flag" },
    ],
    values: { to: "after", after: group.checkpoint },
    useless: (values) => ["after", "time"].includes(values.to) && values[values.to] === undefined,
    describe: ({ to, resume }) => html`
      <p>${to === "END" ? fill(T.seekEndMeans, { lag: counted(group.lag.events, EVENTS) }) : T.seekMeans}</p>
      <p>${resume ? T.leasesEnd : T.leasesEndAndPause}</p>
    `,
    call: (values) =>
      callOf("POST", `${resource}/seek`, {
        to: placeOf(values),
        expectedGeneration: group.generation,
        resume: values.resume,
      }),
  };
}

/**
 * @param {string} resource
 * @returns {Action}
 */
function replayGroup(resource) {
  /** @type {(text?: string) => (number | string)[] | undefined} */
  const positionsOf = (text) =>
    text
      ?.split(/[\s,;]+/)
      .filter(Boolean)
      .map((part) => Number(part) || part);
  return {
    label: T.replay,
    title: fill(T.replayIt, { resource }),
    fields: [
      { name: "positions", label: T.positions, hint: T.positionsHint },
      { name: "key", label: T.orAllEventsOfTheKey },
    ],
    useless: ({ positions, key }) => Boolean(positions) === Boolean(key),
    describe: ({ positions }) =>
      positions
        ? fill(T.replayCountMeans, { count: counted(positionsOf(positions)?.length ?? 0, EVENTS) })
        : T.replayMeans,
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
