import { html } from "../html.js";
import { T } from "../text.js";
import { fullPercent, NEARLY_FULL_PERCENT } from "./fullness.js";
/** @import { Item, View } from "../types.js" */

/** @type {Record<string, string[]>} the states of each tone. All others are neutral */
const TONES = {
  good: ["RUNNING", "ACTIVE", "UP", "OK", "DONE", "SENT", "ACKED", "ACKNOWLEDGED", "COMPLETED", "CAUGHT_UP"],
  info: ["READY", "LEASED", "SCHEDULED", "APPLYING", "OPEN"],
  warn: [
    "PAUSED",
    "NEARLY_FULL",
    "DEGRADED",
    "ERASING",
    "TIMED_OUT",
    "LATE",
    "OVERLAP",
    "EXPIRED",
    "PENDING_DEAD_LETTER",
    "RESTORED",
    "NO_CONSUMER",
    "NO_MAILBOX",
    "WINDOW_FULL",
    "TOPIC_PAUSED",
  ],
  bad: [
    "INCONSISTENT",
    "FAILING",
    "FULL",
    "DEAD_LETTERS_FULL",
    "REFUSED",
    "DEAD_LETTERED",
    "DEAD",
    "DOWN",
    "SILENT",
    "FORBIDDEN",
    "NOT_FOUND",
    "UNAUTHENTICATED",
    "DISABLED",
    "DAMAGED",
    "HISTORY_LOST",
    "ATTEMPTS_EXHAUSTED",
    "MISSING",
  ],
};

/** @type {Record<string, string>} the states whose names in the API are not the words of the page */
const WORDS = {
  ACKED: T.acknowledged,
  REFUSED: T.failing,
  DEAD_LETTER: T.deadLetterReference,
  WAITING_IN_ARTEMIS: T.waitingInArtemis,
};

/** @param {{tone?: string, children?: View}} props */
export function Badge({ tone = "", children }) {
  return html`<span class="badge ${tone}">${children}</span>`;
}

/**
 * A state of the API, in words.
 *
 * @param {{of: string}} props
 */
export function State({ of }) {
  return html`<${Badge} tone=${Object.keys(TONES).find((tone) => TONES[tone].includes(of))}>${stateText(of)}<//>`;
}

/** @param {string} state */
export function stateText(state) {
  return WORDS[state] ?? state[0] + state.slice(1).toLowerCase().replaceAll("_", " ");
}

/** @param {Item} principal a principal or a device */
export function principalState({ erasingSince, disabledAt }) {
  if (erasingSince) return "ERASING";
  return disabledAt ? "DISABLED" : "ACTIVE";
}

/**
 * Returns the state of a queue, a topic, a group or a collection.
 *
 * @param {Item} resource
 */
export function stateOf(resource) {
  if (resource.inconsistent) return "INCONSISTENT";
  if (resource.paused) return "PAUSED";
  const percent = resource.whenFull === "DROP_OLDEST" ? 0 : fullPercent(resource);
  if (percent >= 100) return "FULL";
  const { deadLetterMessages, maxDeadLetterMessages } = resource;
  if (maxDeadLetterMessages > 0 && deadLetterMessages >= maxDeadLetterMessages) return "DEAD_LETTERS_FULL";
  return percent >= NEARLY_FULL_PERCENT ? "NEARLY_FULL" : "RUNNING";
}
