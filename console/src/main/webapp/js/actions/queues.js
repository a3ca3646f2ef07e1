/** The actions for queues and their messages. */

import { pageLink } from "../address.js";
import { ifUnchanged } from "../api.js";
import { messagePath } from "../components/links.js";
import { counted, numberText, sumOf } from "../format.js";
import { fill, html } from "../html.js";
import { may } from "../session.js";
import { T } from "../text.js";
import { numberField } from "./kinds.js";
import { callOf, pauseOrResume } from "./resources.js";
/** @import { Action, Call, Item } from "../types.js" */

export const MESSAGES = T.messageNoun;
export const DEAD_LETTERS = T.deadLetterNoun;

/** A redrive of protected parts needs both. */
export const READ_AND_WRITE = ["protected:read", "protected:write"];

/** The greatest `max` of a redrive. */
const ALL = 1_000_000;

/**
 * Returns the number of dead letters of a queue, with those that wait for room.
 *
 * @param {Item} queue
 * @returns {number}
 */
export function deadLettersOf({ deadLetterMessages, pendingDeadLetterMessages = 0 }) {
  return deadLetterMessages + pendingDeadLetterMessages;
}

/**
 * Returns true if a route has moved a message to its queue.
 *
 * @param {Item} message
 */
export function isCopy({ messageId }) {
  return /moved-[0-9a-f-]{36}$/.test(messageId);
}

/**
 * Returns the request for a job that takes only the messages which its dry run has counted.
 *
 * @param {Call} call
 * @param {Item} count the answer to the dry run
 */
function onlyCounted(call, count) {
  const body = { ...Object(call.body), max: Math.max(1, count.redriven), through: count.through };
  return ifUnchanged({ ...call, body }, count);
}

/**
 * Returns the action that starts a job for all copies in a dead-letter queue.
 *
 * @param {string} resource
 * @returns {Action | false}
 */
export function returnCopies(resource) {
  /** @type {(fields: Item) => Call} */
  const redrive = (fields) => callOf("POST", `${resource}/dead-letters/redrive`, { toSource: true, ...fields });
  return (
    may("deadletter:redrive", resource) &&
    may("queue:consume", resource) && {
      label: T.returnToSources,
      title: fill(T.returnCopiesOf, { resource }),
      fields: [
        { ...numberField("max", T.atMost), hint: T.emptyForAll },
        { ...numberField("ratePerSecond", T.perSecond), hint: T.emptyForNoLimit },
      ],
      values: { ratePerSecond: 100 },
      ifProtected: () => [resource, ...READ_AND_WRITE],
      preview: ({ max }) => redrive({ max: max ?? ALL, dryRun: true }),
      useless: (_, count) => count.redriven === 0,
      describe: () => T.returnMeans,
      button: (_, count) => fill(T.returnCount, { count: counted(count.redriven, MESSAGES) }),
      call: ({ ratePerSecond }, count) => onlyCounted(redrive({ ratePerSecond }), count),
    }
  );
}

/**
 * @param {string} resource
 * @param {boolean} paused
 */
export function pauseQueue(resource, paused) {
  return (
    may("queue:manage", resource) &&
    pauseOrResume(resource, paused, {
      pause: T.pauseQueueMeans,
      resume: T.resumeQueueMeans,
    })
  );
}

/**
 * @param {Item} queue
 * @returns {Action | false}
 */
export function purgeQueue(queue) {
  const resource = `queues/${queue.queue}`;
  const waiting = queue.storedMessages - queue.inFlightMessages - deadLettersOf(queue);
  const most = counted(waiting, MESSAGES);
  return (
    !queue.inconsistent &&
    may("queue:manage", resource) && {
      label: T.purge,
      title: fill(T.purgeIt, { resource }),
      danger: true,
      fields: [{ name: "before", label: T.sentUntil, type: "time", hint: T.sentUntilHint }],
      seen: queue,
      useless: () => waiting === 0,
      describe: () => fill(T.purgeQueueMeans, { most }),
      button: () => fill(T.purgeUpTo, { most }),
      call: ({ before }) => callOf("POST", `${resource}/purge`, { before, through: queue.lastSequence, max: waiting }),
      again: (call, answers) =>
        answers.at(-1)?.hasMore
          ? { ...call, body: { ...Object(call.body), max: waiting - sumOf(answers, "purged") } }
          : undefined,
      result: (answers) => {
        const returned = answers.at(-1)?.returned;
        return html`<p>${fill(T.purged, { count: counted(sumOf(answers, "purged"), MESSAGES) })}</p>
          ${returned && html`<p>${fill(T.purgeHasLeft, { count: counted(returned, MESSAGES) })}</p>`}`;
      },
    }
  );
}

/**
 * Returns the action that starts a redrive job.
 *
 * @param {string} resource
 * @param {{reason?: string, noReason?: boolean, firstSeenFrom?: string, reasons?: string[]}} [first] the first filter,
 *     and the known reasons
 * @returns {Action | false}
 */
export function redriveQueue(resource, { reasons, ...filter } = {}) {
  /** @type {(values: Item, more: Item) => Call} */
  const redrive = ({ reason, noReason, orderingKey, firstSeenFrom, firstSeenBefore, max, to }, more) =>
    callOf("POST", `${resource}/dead-letters/redrive`, {
      filter: { reason: noReason ? "" : reason, orderingKey, firstSeenFrom, firstSeenBefore },
      includePending: true,
      max: max ?? ALL,
      to,
      ...more,
    });
  return (
    may("deadletter:redrive", resource) && {
      label: T.redrive,
      title: fill(T.redriveOf, { resource }),
      fields: [
        { name: "reason", label: T.reason, suggestions: reasons, hint: T.emptyForAll, shownIf: (all) => !all.noReason },
        { name: "noReason", label: T.onlyWithoutAReason, type: "flag" },
        { name: "orderingKey", label: T.orderingKey, hint: T.emptyForAll },
        { name: "firstSeenFrom", label: T.sentFrom, type: "time" },
        { name: "firstSeenBefore", label: T.sentBefore, type: "time" },
        { ...numberField("max", T.atMost), hint: T.emptyForAll },
        { ...numberField("ratePerSecond", T.perSecond), hint: T.emptyForNoLimit },
        ...(may("queue:consume", resource) ? [{ name: "to", label: T.moveToTheQueue, hint: T.emptyForOwn }] : []),
      ],
      values: { ratePerSecond: 100, ...filter },
      ifProtected: () => [resource, ...READ_AND_WRITE],
      preview: (values) => redrive(values, { dryRun: true }),
      useless: (_, count) => count.redriven === 0,
      describe: ({ reason, noReason, to }, count) => html`
        <p>
          ${
            to
              ? fill(T.willMove, { count: counted(count.redriven, MESSAGES), to })
              : fill(T.willRedrive, { count: counted(count.redriven, MESSAGES) })
          }
        </p>
        ${count.skipped > 0 && html`<p>${fill(T.expiredStay, { count: numberText(count.skipped) })}</p>`}
        ${!noReason && (reason === "IN_DOUBT" || (!reason && reasons?.includes("IN_DOUBT"))) && html`<p><strong>${T.inDoubtWarning}</strong></p>`}
      `,
      button: (_, count) => fill(T.redriveCount, { count: counted(count.redriven, MESSAGES) }),
      call: (values, count) => onlyCounted(redrive(values, { ratePerSecond: values.ratePerSecond }), count),
      next: () => pageLink(resource, { show: "dead" }),
    }
  );
}

/**
 * @param {string} resource
 * @param {Item} job
 * @returns {Action | false}
 */
export function stopRedrive(resource, job) {
  return (
    may("deadletter:redrive", resource) && {
      label: T.stop,
      title: T.stopTheRedrive,
      describe: () => T.stopRedriveMeans,
      button: () => T.stopTheRedrive,
      call: () => callOf("DELETE", `${resource}/dead-letters/redrive/${job.jobId}`),
    }
  );
}

/**
 * Returns the actions that the state of a message allows. Each is refused if the message has changed.
 *
 * @param {string} queue
 * @param {Item} message
 * @param {Item} [seen] the queue, if the operator may see it. The versions begin again in a successor
 * @returns {(Action | false)[]}
 */
export function messageActions(queue, message, seen) {
  const { messageId: id, state } = message;
  /**
   * @param {string} verb
   * @param {string} capability
   * @param {string[]} states
   * @param {Omit<Action, "call"> & {toSource?: boolean}} action
   * @returns {Action | false}
   */
  const allowed = (verb, capability, states, { toSource, ...action }) =>
    states.includes(state) &&
    may(capability, `queues/${queue}`) && {
      ...action,
      seen,
      call: () =>
        callOf("POST", `${messagePath(queue, id)}/${verb}`, {
          expectedStateVersion: message.stateVersion,
          expectedGeneration: message.generation,
          toSource,
        }),
    };
  const parked = ["DEAD_LETTERED", "PENDING_DEAD_LETTER"];
  return [
    allowed("redrive", "deadletter:redrive", parked, {
      label: T.redrive,
      title: fill(T.redriveIt, { id }),
      ifProtected: () => [`queues/${queue}`, ...READ_AND_WRITE],
      primary: true,
      describe: () => html`
        <p>${fill(T.willRedrive, { count: counted(1, MESSAGES) })}</p>
        ${message.reason === "IN_DOUBT" && html`<p><strong>${T.inDoubtWarning}</strong></p>`}
      `,
    }),
    isCopy(message) &&
      may("queue:consume", `queues/${queue}`) &&
      allowed("redrive", "deadletter:redrive", ["SCHEDULED", "READY", ...parked], {
        label: T.returnToSource,
        title: fill(T.returnIt, { id }),
        ifProtected: () => [`queues/${queue}`, ...READ_AND_WRITE],
        describe: () => T.returnMeans,
        toSource: true,
      }),
    allowed("park", "deadletter:redrive", ["PENDING_DEAD_LETTER"], {
      label: T.park,
      title: fill(T.parkIt, { id }),
      describe: () => T.parkMeans,
    }),
    allowed("cancel", "queue:cancel", ["SCHEDULED", "READY", "LEASED", ...parked], {
      label: T.cancelMessage,
      title: fill(T.cancelIt, { id }),
      danger: true,
      describe: () => T.cancelMeans,
    }),
  ];
}
