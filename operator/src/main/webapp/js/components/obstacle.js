import { inDomain } from "../address.js";
import { useData } from "../data.js";
import { fill, html, rich } from "../html.js";
import { T } from "../text.js";
import { stateText } from "./badge.js";
import { Link, messagePath, Who } from "./links.js";
import { Time } from "./time.js";
/** @import { Item } from "../types.js" */

/**
 * Says why a message is not delivered.
 *
 * @param {{queue: string, message: Item, looksAtHead?: boolean}} props with `looksAtHead`, it also loads the message
 *     that comes first
 */
export function Obstacle({ queue, message, looksAtHead }) {
  const { why, until, head, limit } = message.notDeliverable ?? {};
  const first = useData(looksAtHead && head && inDomain(messagePath(queue, head))).data;
  const time = html`<${Time} of=${until} />`;
  switch (why) {
    case undefined:
      return T.nothingBlocks;
    case "NOT_BEFORE":
      return message.attempts > 0 ? rich(T.retriedAt, { time }) : rich(T.delayedUntil, { time });
    case "LEASED":
      return rich(T.leasedBy, { holder: html`<${Who} id=${message.holder} />`, time });
    case "BEHIND_HEAD":
      return html`
        <p>
          ${rich(T.behindHead, { head: html`<${Link} to=${messagePath(queue, head)} text=${head} />`, key: html`<code>${message.orderingKey}</code>` })}
        </p>
        ${first && html`<p>${T.aboutHead}<${Obstacle} queue=${queue} message=${first} /></p>`}
      `;
    case "OVER_LIMIT":
      return fill(T.overLimit, { limit });
    case "PARKED":
      return limit ? fill(T.waitsToPark, { limit }) : fill(T.isDeadLetter, { reason: message.reason ?? T.noReason });
    case "PAUSED":
      return `${T.queueIsPaused}.`;
    case "INCONSISTENT":
      return T.waitsForRepair;
    case "OVERDUE":
      return T.hasExpired;
    case "FINISHED":
      return rich(T.finishedAt, { time: html`<${Time} of=${message.finishedAt} />` });
    default:
      return stateText(why);
  }
}
