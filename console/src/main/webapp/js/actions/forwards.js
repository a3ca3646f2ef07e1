/** The actions for forwards. Each `PUT` makes the operator the principal that the forward runs as. */

import { address } from "../address.js";
import { counted } from "../format.js";
import { fill, html } from "../html.js";
import { may, maySome } from "../session.js";
import { T } from "../text.js";
import { MESSAGES } from "./queues.js";
import { callOf } from "./resources.js";
/** @import { Action, Call, Field, Item } from "../types.js" */

/** @type {Field[]} */
const TARGET = [
  { name: "domain", label: T.targetDomain, required: true },
  { name: "queue", label: T.targetQueue, required: true },
  { name: "peer", label: T.peer, hint: T.emptyForHere },
  { name: "prefix", label: T.prefixOfMessageIds },
];

/**
 * @param {Item} values
 * @returns {Call}
 */
function putForward({ source, peer, domain, queue, prefix }) {
  return callOf("PUT", `queues/${encodeURIComponent(source)}/forward`, { peer, domain, queue, prefix });
}

/** Returns the warning that the operator's grants count from now on. */
export function runsAsYou() {
  return html`<p><strong>${T.runsAsYou}</strong></p>`;
}

/** @returns {Action | false} */
export function createForward() {
  return (
    maySome("transfer:operate", "queues/") && {
      label: T.createForward,
      title: T.createForward,
      primary: true,
      fields: [{ name: "source", label: T.sourceQueue, required: true }, ...TARGET],
      firstFields: 3,
      ifProtected: ({ source }) => source && [`queues/${source}`, "protected:read"],
      values: { domain: address.value.domain },
      seen: null,
      describe: () =>
        html`<p>${T.forwardMeans}</p>
          ${runsAsYou()}`,
      call: putForward,
    }
  );
}

/**
 * @param {Item} forward
 * @returns {(Action | false)[]}
 */
export function forwardActions(forward) {
  const source = `queues/${forward.source}`;
  const waiting = counted(forward.waitingMessages, MESSAGES);
  const mayPut = may("queue:consume", source);
  return [
    mayPut &&
      Boolean(forward.failing) && {
        label: T.retryNow,
        title: fill(T.retryForward, { source }),
        ifProtected: () => [source, "protected:read"],
        describe: () =>
          html`<p>${fill(T.retryForwardMeans, { waiting })}</p>
            ${runsAsYou()}`,
        seen: forward,
        call: () => putForward(forward),
      },
    mayPut && {
      label: T.edit,
      title: fill(T.editForward, { source }),
      fields: TARGET,
      values: forward,
      seen: forward,
      ifProtected: () => [source, "protected:read"],
      describe: runsAsYou,
      button: () => T.save,
      call: putForward,
    },
    {
      label: T.delete,
      title: fill(T.deleteForward, { source }),
      danger: true,
      describe: () => fill(T.deleteForwardMeans, { waiting }),
      seen: forward,
      call: () => callOf("DELETE", `${source}/forward`),
    },
  ];
}
