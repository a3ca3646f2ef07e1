import { inDomain } from "../address.js";
import { useData } from "../data.js";
import { fill, html, rich } from "../html.js";
import { installationIsStopped } from "../session.js";
import { T } from "../text.js";
import { stateText } from "./badge.js";
import { Link, messagePath, Who } from "./links.js";
import { Refusal } from "./refusal.js";
import { Time } from "./time.js";
/** @import { Item } from "../types.js" */

/** In these states, a message waits for a sender that fails. */
const FOR_A_SENDER = [undefined, "NOT_BEFORE", "LEASED"];

/**
 * Says why a message is not delivered.
 *
 * @param {{queue: string, message: Item, failing?: Item[], looksAtHead?: boolean}} props `failing` has the push and the
 *     forward of the queue while they fail. With `looksAtHead`, it also loads the message that comes first
 */
export function Obstacle(props) {
  const why = props.message.notDeliverable?.why;
  const senders = FOR_A_SENDER.includes(why) ? (props.failing ?? []) : [];
  return html`
    ${(why || senders.length === 0) && html`<${InTheQueue} ...${props} />`}
    ${why === "NOT_BEFORE" && props.message.reason && html`<p>${rich(T.lastAttemptFailed, { reason: props.message.reason })}</p>`}
    ${senders.map(
      (sender) => html`<p>${sender.kind === "push" ? T.pushFails : T.itsForwardFails}: <${Refusal} of=${sender} /></p>`,
    )}
  `;
}

/** @param {{queue: string, message: Item, failing?: Item[], looksAtHead?: boolean}} props */
function InTheQueue({ queue, message, failing, looksAtHead }) {
  const { why, until, head, limit } = message.notDeliverable ?? {};
  const first = useData(looksAtHead && head && inDomain(messagePath(queue, head))).data;
  const stopped = installationIsStopped.use();
  const time = html`<${Time} of=${until} />`;
  switch (why) {
    case undefined:
      return stopped ? T.waitsForInstallation : T.nothingBlocks;
    case "NOT_BEFORE":
      return message.attempts > 0 ? rich(T.retriedAt, { time }) : rich(T.delayedUntil, { time });
    case "LEASED":
      return rich(T.leasedBy, { holder: html`<${Who} id=${message.holder} />`, time });
    case "BEHIND_HEAD":
      return html`
        <p>
          ${rich(T.behindHead, { head: html`<${Link} to=${messagePath(queue, head)} text=${head} />`, key: html`<code>${message.orderingKey}</code>` })}
        </p>
        ${first && html`<p>${T.aboutHead}<${Obstacle} queue=${queue} message=${first} failing=${failing} /></p>`}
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
