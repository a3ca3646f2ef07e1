import { runsAsYou } from "../actions/forwards.js";
import { callOf } from "../actions/resources.js";
import { inDomain } from "../address.js";
import { useData } from "../data.js";
import { fill, html } from "../html.js";
import { may } from "../session.js";
import { T } from "../text.js";
import { Facts } from "./facts.js";
import { Who } from "./links.js";
import { Notice } from "./notice.js";
import { Refusal } from "./refusal.js";
import { Time } from "./time.js";
/** @import { Action, Item } from "../types.js" */

/**
 * Shows the push of a queue or a group, if it has one. The list of pushes answers without an error if it has none.
 *
 * @param {{resource: string, consume: string}} props the source, and the capability to receive from it
 */
export function PushNotice({ resource, consume }) {
  const push = useData(inDomain("pushes", { prefix: resource })).data?.pushes[0];
  return (
    push?.resource === resource &&
    html`
      <${Notice}
        tone=${push.failing ? "bad" : "info"}
        title=${fill(T.pushedTo, { host: push.url ? new URL(push.url).origin : T.damagedUrl })}
        actions=${actionsOf(push, may(consume, resource))}
      >
        ${push.failing && html`<${Refusal} of=${push.failing} />`}
        <${Facts}
          of=${[
            [T.lastAcceptedCall, html`<${Time} of=${push.lastAcceptedAt} />`],
            [T.runsAs, html`<${Who} id=${push.runsAs} />`],
          ]}
        />
      <//>
    `
  );
}

/**
 * @param {Item} push
 * @param {boolean} mayPut
 * @returns {(Action | false)[]}
 */
function actionsOf({ resource, url, body, timeoutSeconds, concurrency, failing }, mayPut) {
  return [
    mayPut &&
      Boolean(failing && url) && {
        label: T.retryNow,
        title: fill(T.retryPush, { resource }),
        describe: runsAsYou,
        call: () => callOf("PUT", `${resource}/push`, { url, body, timeoutSeconds, concurrency }),
      },
    {
      label: T.deletePush,
      title: fill(T.deletePushOf, { resource }),
      danger: true,
      describe: () => T.deletePushMeans,
      call: () => callOf("DELETE", `${resource}/push`),
    },
  ];
}
