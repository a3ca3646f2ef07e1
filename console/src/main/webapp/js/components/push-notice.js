import { pushActions } from "../actions/pushes.js";
import { inDomain } from "../address.js";
import { SLOWLY, useData } from "../data.js";
import { fill, html } from "../html.js";
import { T } from "../text.js";
import { Badge } from "./badge.js";
import { Facts } from "./facts.js";
import { Who } from "./links.js";
import { Notice } from "./notice.js";
import { Refusal } from "./refusal.js";
import { Time } from "./time.js";
/** @import { Item, View } from "../types.js" */

/**
 * Loads the push of a queue or a group. The list of pushes answers without an error if it has none.
 *
 * @param {string | false} resource nothing is loaded without one
 * @returns {Item | null | undefined} null if it has none, and undefined until this is known
 */
export function usePush(resource) {
  const pushes = useData(resource && inDomain("pushes", { prefix: resource })).data?.pushes;
  return pushes && (pushes[0]?.resource === resource ? pushes[0] : null);
}

/** @param {Item} push */
function fails(push) {
  return push.failing || push.lastCallFailed;
}

/**
 * Loads the pushes of a list. Returns a function that marks a resource whose push fails.
 *
 * @param {string | false} prefix nothing is loaded without one
 * @returns {(resource: string) => View}
 */
export function usePushBadge(prefix) {
  /** @type {Item[]} */
  const pushes = useData(prefix && inDomain("pushes", { prefix }), { every: SLOWLY, ofPage: false }).data?.pushes ?? [];
  return (resource) =>
    pushes.some((push) => push.resource === resource && fails(push)) && html`<${Badge} tone="bad">${T.pushIsFailing}<//>`;
}

/** @param {{push: Item}} props */
export function PushNotice({ push }) {
  const host = push.url ? new URL(push.url).origin : T.damagedUrl;
  return html`
    <${Notice}
      tone=${fails(push) ? "bad" : "info"}
      title=${fill(fails(push) ? T.pushToFails : T.pushTo, { host })}
      actions=${pushActions(push)}
    >
      ${push.failing && html`<${Refusal} of=${push.failing} />`}
      <${Facts}
        of=${[
          [T.lastAcceptedCall, push.lastAcceptedAt ? html`<${Time} of=${push.lastAcceptedAt} />` : T.noneYet],
          [T.lastFailedCall, push.lastFailure && html`${push.lastFailure.code}, <${Time} of=${push.lastFailure.at} />`],
          [T.runsAs, html`<${Who} id=${push.runsAs} />`],
        ]}
      />
    <//>
  `;
}
