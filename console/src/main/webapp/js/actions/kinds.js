/** The settings of each kind of resource, as the fields of its `PUT`. */

import { choicesOf } from "../components/input.js";
import { fill } from "../html.js";
import { T } from "../text.js";
/** @import { Field } from "../types.js" */

/** Each of these capabilities allows to see a resource. */
export const SEE_MAILBOX = ["mailbox:manage", "mailbox:inspect"];
export const SEE_QUEUE = ["queue:manage", "queue:inspect"];
export const SEE_TOPIC = ["topic:manage", "topic:read"];

const KIB = 1_024;
const MIB = 1_024 * KIB;
const GIB = 1_024 * MIB;

/**
 * The name of a size has its unit.
 *
 * @param {string} name
 * @param {string} label
 * @param {number | null} [usual]
 * @returns {Field}
 */
export function numberField(name, label, usual) {
  return { name, label, usual, type: name.includes("Bytes") ? "size" : "number" };
}

/**
 * @param {string} name
 * @param {string} label
 * @param {string[]} values the first one is the default
 * @returns {Field}
 */
export function choiceField(name, label, values) {
  const choices = choicesOf(values);
  return { name, label, usual: values[0], choices: [["", fill(T.defaultIs, { value: choices[0][1] })], ...choices] };
}

/** @type {Field[]} */
const DELIVERY = [
  numberField("maxAttempts", T.attempts, 5),
  choiceField("ordering", T.ordering, ["COMPETING", "STRICT_PER_KEY"]),
  numberField("maxLeaseSeconds", T.longestLease, 300),
  numberField("retryBaseMillis", T.firstRetry, 1_000),
  numberField("retryMaxMillis", T.longestRetry, 300_000),
  { name: "retryFactor", label: T.retryFactor, type: "decimal", usual: 2 },
  choiceField("retryJitter", T.retryJitter, ["NONE", "FULL"]),
];

/** @type {Field[]} */
export const QUEUE_FIELDS = [
  ...DELIVERY,
  choiceField("parkedHead", T.afterADeadLetter, ["CONTINUE", "BLOCK"]),
  { name: "messageGroups", label: T.messageGroups, type: "flag" },
  numberField("maxStoredMessages", T.messageLimit, 100_000),
  numberField("maxStoredBytes", T.sizeLimit, GIB),
  numberField("maxInFlightMessages", T.inFlightLimit, 1_000),
  numberField("maxInFlightBytes", T.inFlightSizeLimit, 64 * MIB),
  numberField("maxInFlightPerKey", T.inFlightLimitPerKey, 0),
  { name: "maxLeasesPerSecond", label: T.leaseRateLimit, type: "decimal", usual: 0 },
  numberField("maxDeadLetterMessages", T.deadLetterLimit, null),
  numberField("maxDeadLetterBytes", T.deadLetterSizeLimit, null),
  numberField("payloadLimitBytes", T.largestPayload, 256 * KIB),
  numberField("defaultTtlSeconds", T.timeToLive, 0),
  choiceField("onExpiry", T.onExpiry, ["DELETE", "PARK"]),
  { name: "deadLetterQueue", label: T.deadLetterQueue, removable: true },
  { name: "expiryQueue", label: T.expiryQueue, removable: true },
  numberField("maxMoves", T.mostMoves, 0),
  numberField("maxReplaceDelaySeconds", T.longestDebounce, 0),
  { name: "lastValue", label: T.lastValue, type: "flag" },
];

export const GROUP_FIELDS = [
  ...DELIVERY,
  choiceField("parkedHead", T.afterADeadLetter, ["CONTINUE", "BLOCK", "PAUSE"]),
  numberField("maxWindow", T.windowSize, 10_000),
  numberField("maxDeadLetters", T.deadLetterLimit, 1_000),
  { name: "deadLetterQueue", label: T.deadLetterQueue, removable: true },
];

/** @type {Field[]} */
export const TOPIC_FIELDS = [
  numberField("maxEvents", T.eventLimit, 100_000),
  numberField("maxBytes", T.sizeLimit, GIB),
  numberField("payloadLimitBytes", T.largestPayload, 256 * KIB),
  choiceField("whenFull", T.whenFull, ["REFUSE", "DROP_OLDEST", "DROP_FINISHED"]),
  numberField("retainSeconds", T.retainFor, null),
  numberField("pinSeconds", T.pinFor, null),
  numberField("maxGroups", T.groupLimit, 1_000),
  { name: "latestPerKey", label: T.keepTheLatestEventOfEachKey, type: "flag" },
];

/** @type {Field[]} */
export const MAILBOX_FIELDS = [
  choiceField("retention", T.retention, ["TIMED", "UNTIL_FINALIZED"]),
  numberField("defaultTtlSeconds", T.timeToLive, 604_800),
  numberField("maxPendingCount", T.envelopeLimit, 1_000),
  numberField("maxPendingBytes", T.sizeLimit, 64 * MIB),
  numberField("maxPendingCountPerSender", T.envelopeLimitPerSender, 0),
  numberField("maxPendingBytesPerSender", T.sizeLimitPerSender, 0),
  numberField("maxEnvelopeBytes", T.largestEnvelope, 256 * KIB),
  choiceField("acknowledgements", T.acknowledgements, ["NONE", "FINALIZED", "OUTCOME"]),
  { name: "encrypted", label: T.encryptBodies, type: "flag" },
];

export const COLLECTION_FIELDS = [
  numberField("maxRecords", T.recordLimit, 100_000),
  numberField("maxBytes", T.sizeLimit, 256 * MIB),
  numberField("maxRecordBytes", T.largestRecord, 64 * KIB),
  numberField("ttlSeconds", T.timeToLive, null),
];

export const SCHEDULE_FIELDS = [
  numberField("catchUp", T.lateOccurrencesToSend, 1),
  numberField("graceSeconds", T.lateAfter, 60),
  numberField("ttlSeconds", T.timeToLive, null),
  numberField("spreadSeconds", T.spreadOver, 0),
  choiceField("overlap", T.overlap, ["ALLOW", "SKIP", "REPLACE"]),
];
