/** The actions that send a message, an event or an envelope, such as one for a test. */

import { pageLink } from "../address.js";
import { stateText } from "../components/badge.js";
import { messagePath } from "../components/links.js";
import { Time } from "../components/time.js";
import { numberText, randomText } from "../format.js";
import { fill, html, rich } from "../html.js";
import { syntaxErrorIn } from "../json.js";
import { may } from "../session.js";
import { T } from "../text.js";
import { headersOf, wrongHeaderIn } from "./headers.js";
import { callOf } from "./resources.js";
/** @import { Action, Field, Item } from "../types.js" */

/** @type {Field} */
const PAYLOAD = { name: "payload", label: T.payload, type: "lines", required: true, verbatim: true };

/** @type {Field} */
const FORMAT = {
  name: "contentType",
  label: T.format,
  choices: [
    ["", T.json],
    ["text/plain", T.text],
  ],
};

/** @type {Field} */
const HEADERS = { name: "headers", label: T.headers, type: "lines", hint: T.headersHint };

/** @type {Record<string, string>} */
const ENDED_DUPLICATES = { EXPIRED: T.duplicateOfExpired, REPLACED: T.duplicateOfReplaced };

/**
 * @param {Item} queue
 * @returns {Action | false}
 */
export function sendMessage(queue) {
  const resource = `queues/${queue.queue}`;
  const key = { name: "orderingKey", label: T.orderingKey, required: !queue.messageGroups };
  const keys = queue.ordering === "STRICT_PER_KEY" ? [key] : [];
  return (
    may("queue:enqueue", resource) && {
      ...sending(resource, queue, "messages", T.sendMeans),
      label: T.sendMessage,
      title: fill(T.sendTo, { resource }),
      fields: [
        PAYLOAD,
        FORMAT,
        ...keys,
        { name: "messageId", label: T.messageId, required: true },
        { name: "replaceKey", label: T.replaceKey },
        HEADERS,
      ],
      values: { messageId: newId() },
      instead: ({ duplicate, enqueuedAt, state }) =>
        duplicate && rich(T.duplicateMessage, { time: html`<${Time} of=${enqueuedAt} />`, state: stateText(state) }),
      next: may("queue:inspect", resource)
        ? (values) => pageLink(messagePath(queue.queue, values.messageId))
        : undefined,
    }
  );
}

/**
 * @param {Item} topic
 * @returns {Action | false}
 */
export function publishEvent(topic) {
  const resource = `topics/${topic.topic}`;
  return (
    may("topic:publish", resource) && {
      ...sending(resource, topic, "events", T.publishMeans),
      label: T.publishEvent,
      title: fill(T.publishTo, { resource }),
      fields: [
        PAYLOAD,
        FORMAT,
        { name: "type", label: T.type, required: true },
        { name: "key", label: T.key },
        { name: "eventId", label: T.eventId, required: true },
        HEADERS,
      ],
      values: { eventId: newId() },
      instead: ({ duplicate, publishedAt, position }) =>
        duplicate &&
        rich(T.duplicateEvent, { time: html`<${Time} of=${publishedAt} />`, position: numberText(position) }),
    }
  );
}

/**
 * @param {string} resource
 * @param {Item} mailbox
 * @returns {Action | false}
 */
export function submitEnvelope(resource, mailbox) {
  const marks = mailbox.acknowledgements === "OUTCOME";
  const replaces = marks && mailbox.retention === "TIMED";
  return (
    may("mailbox:submit", resource) && {
      label: T.submitEnvelope,
      title: fill(T.submitTo, { resource }),
      fields: [
        { ...PAYLOAD, label: T.body },
        { name: "messageId", label: T.messageId, required: true },
        ...(marks ? [{ name: "reportTo", label: T.reportTo, hint: T.reportToHint }] : []),
        ...(replaces ? [{ name: "replaceKey", label: T.replaceKey, hint: T.replaceEnvelopeHint }] : []),
      ],
      values: { messageId: newId() },
      describe: () => T.submitMeans,
      instead: ({ duplicate, acceptedAt, state }) =>
        duplicate && rich(ENDED_DUPLICATES[state] ?? T.duplicateEnvelope, { time: html`<${Time} of=${acceptedAt} />` }),
      call: ({ payload, messageId, reportTo, replaceKey }) =>
        callOf("POST", `${resource}/envelopes`, {
          messageId,
          reportTo: reportTo?.replace(/^queues\//, ""),
          replaceKey,
          contentType: "text/plain; charset=utf-8",
          body: btoa(Array.from(new TextEncoder().encode(payload), (byte) => String.fromCharCode(byte)).join("")),
        }),
    }
  );
}

/**
 * @param {string} resource
 * @param {Item} settings
 * @param {string} route
 * @param {string} effect
 * @returns {Pick<Action, "refusal" | "describe" | "call">}
 */
function sending(resource, settings, route, effect) {
  const lacksGrant = settings.protected && !may("protected:write", resource);
  return {
    refusal: (values) => (!values.contentType && wrongJson(values.payload)) || wrongHeaderIn(values),
    describe: () =>
      html`<p>${effect}</p>
        ${lacksGrant && html`<p><strong>${T.protectedNeedsWrite}</strong></p>`}`,
    call: ({ payload, headers, ...others }) => {
      const fields = JSON.stringify({ ...others, headers: headersOf(headers) }).slice(0, -1);
      // The payload goes as it was typed, so its numbers keep their digits.
      const json = others.contentType ? JSON.stringify(payload) : payload;
      return callOf("POST", `${resource}/${route}`, `${fields},"payload":${json}}`);
    },
  };
}

/** @param {string} text */
function wrongJson(text) {
  const cause = syntaxErrorIn(text);
  return cause && fill(T.payloadIsNotJson, { cause });
}

function newId() {
  return `test-${randomText().slice(0, 12)}`;
}
