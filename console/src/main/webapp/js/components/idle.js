import { numberText } from "../format.js";
import { fill, html, rich } from "../html.js";
import { T } from "../text.js";
import { stateText } from "./badge.js";
import { Who } from "./links.js";
import { Time } from "./time.js";
/** @import { Item } from "../types.js" */

/** @type {Record<string, string>} */
const IDLE = {
  INCONSISTENT: T.idleInconsistent,
  HISTORY_LOST: T.idleHistoryLost,
  TOPIC_PAUSED: T.idleTopicPaused,
  PAUSED: T.idlePaused,
  ATTEMPTS_EXHAUSTED: T.idleExhausted,
  NO_CONSUMER: T.idleNoConsumer,
  WINDOW_FULL: T.idleWindowFull,
  SCHEDULED: T.idleScheduled,
  KEYS_BUSY: T.idleKeysBusy,
  CAUGHT_UP: T.idleCaughtUp,
};

/**
 * Returns why a group delivers nothing, and the event that causes it.
 *
 * @param {Item} idle
 */
export function idleText({ why, position, holder, until }) {
  const event = numberText(position);
  const cause = holder
    ? rich(T.eventLeased, { holder: html`<${Who} id=${holder} />`, event, until: html`<${Time} of=${until} />` })
    : position && fill(T.eventIs, { event });
  return [IDLE[why] ?? stateText(why), cause];
}
