/** The actions for the push of a queue or a group. Each `PUT` makes the operator the principal that it runs as. */

import { Secret } from "../components/secret.js";
import { fill, html } from "../html.js";
import { may } from "../session.js";
import { T } from "../text.js";
import { runsAsYou } from "./forwards.js";
import { headersOf, wrongHeaderIn } from "./headers.js";
import { choiceField, numberField } from "./kinds.js";
import { callOf } from "./resources.js";
import { topicOf } from "./topics.js";
/** @import { Action, Field, Item } from "../types.js" */

/** @type {Field[]} */
const SETTINGS = [
  { name: "url", label: T.url, type: "url", required: true, hint: T.urlHint },
  choiceField("body", T.body, ["DELIVERY", "PAYLOAD"]),
  numberField("timeoutSeconds", T.timeLimit, 30),
  numberField("concurrency", T.callsAtOnce, 8),
  { name: "headers", label: T.httpHeaders, type: "lines", hint: T.httpHeadersHint },
];

/** @type {Field[]} */
const OF_AN_EDIT = [
  { name: "withoutHeaders", label: T.removeTheStoredHeaders, type: "flag" },
  { name: "newSecret", label: T.createAnotherSecret, type: "flag" },
];

/**
 * Returns the action that creates a push, or changes the present one.
 *
 * @param {string} resource
 * @param {Item} [push]
 * @returns {Action | false}
 */
export function setPush(resource, push) {
  /** @param {Item} values stored headers go only to the URL for which they were set */
  const replacesHeaders = (values) => values.headers || values.withoutHeaders || values.url !== push?.url;
  return (
    mayPut(resource) && {
      label: push ? T.editPush : T.setPush,
      title: fill(T.setPushOf, { resource }),
      fields: push ? [...SETTINGS, ...OF_AN_EDIT] : SETTINGS,
      firstFields: 3,
      values: settingsOf(push ?? {}),
      seen: push ?? null,
      ifProtected: () => [topicOf(resource), "protected:read"],
      refusal: wrongHeaderIn,
      describe: (values) => html`
        <p>${T.pushMeans}</p>
        ${push?.headerNames?.length > 0 && html`<p>${fill(replacesHeaders(values) ? T.headersEnd : T.headersStay, { names: push?.headerNames.join(", ") })}</p>`}
        ${runsAsYou()}
      `,
      button: () => T.save,
      call: (values) =>
        callOf("PUT", `${resource}/push`, {
          ...settingsOf(values),
          headers: replacesHeaders(values) ? headersOf(values.headers) : undefined,
          newSecret: values.newSecret,
        }),
      secret: { field: "secret", ifLost: T.lostSecret },
      result: ([{ secret }]) =>
        secret
          ? html`<p>${T.copySecret}</p>
              <${Secret} text=${secret} />`
          : T.pushIsSet,
    }
  );
}

/**
 * @param {Item} push
 * @returns {(Action | false)[]}
 */
export function pushActions(push) {
  const { resource } = push;
  return [
    mayPut(resource) &&
      Boolean(push.failing && push.url) && {
        label: T.retryNow,
        title: fill(T.retryPush, { resource }),
        ifProtected: () => [topicOf(resource), "protected:read"],
        describe: runsAsYou,
        seen: push,
        call: () => callOf("PUT", `${resource}/push`, settingsOf(push)),
      },
    setPush(resource, push),
    {
      label: T.deletePush,
      title: fill(T.deletePushOf, { resource }),
      danger: true,
      describe: () => T.deletePushMeans,
      seen: push,
      call: () => callOf("DELETE", `${resource}/push`),
    },
  ];
}

/** @param {string} resource */
function mayPut(resource) {
  return may(resource.startsWith("queues/") ? "queue:consume" : "group:consume", resource);
}

/** @param {Item} push */
function settingsOf({ url, body, timeoutSeconds, concurrency }) {
  return { url, body, timeoutSeconds, concurrency };
}
