/** The actions for the forward of a mailbox. Each `PUT` makes the operator the principal that it runs as. */

import { fill, html } from "../html.js";
import { may } from "../session.js";
import { T } from "../text.js";
import { runsAsYou } from "./forwards.js";
import { callOf } from "./resources.js";
/** @import { Action, Field, Item } from "../types.js" */

/** @type {Field[]} */
const FIELDS = [
  { name: "queue", label: T.targetQueue, required: true },
  { name: "deviceNames", label: T.deviceNames, type: "flag", hint: T.deviceNamesMean },
];

/**
 * @param {string} mailbox
 * @param {Item | null} forward null if the mailbox has none
 * @returns {Action | false}
 */
export function setMailboxForward(mailbox, forward) {
  const source = `mailboxes/${mailbox}`;
  return (
    may("mailbox:manage", source) &&
    may("mailbox:receive", source) && {
      label: forward ? T.editItsForward : T.setForward,
      title: fill(forward ? T.editForward : T.setForwardOf, { source }),
      fields: FIELDS,
      values: forward ?? {},
      seen: forward,
      refusal: ({ deviceNames }) => deviceNames && !may("admin", source) && fill(T.deviceNamesNeedAdmin, { source }),
      describe: () =>
        html`<p>${T.mailboxForwardMeans}</p>
          ${runsAsYou()}`,
      button: () => (forward ? T.save : T.setForward),
      call: ({ queue, deviceNames = false }) =>
        callOf("PUT", pathOf(mailbox), { queue: queue.replace(/^queues\//, ""), deviceNames }),
    }
  );
}

/**
 * @param {Item} forward
 * @returns {(Action | false)[]}
 */
export function mailboxForwardActions(forward) {
  const source = `mailboxes/${forward.mailbox}`;
  return [
    setMailboxForward(forward.mailbox, forward),
    may("mailbox:manage", source) && {
      label: T.deleteItsForward,
      title: fill(T.deleteForward, { source }),
      danger: true,
      describe: () => T.deleteMailboxForwardMeans,
      seen: forward,
      call: () => callOf("DELETE", pathOf(forward.mailbox)),
    },
  ];
}

/** @param {string} mailbox */
function pathOf(mailbox) {
  return `mailboxes/${encodeURIComponent(mailbox)}/forward`;
}
