/** The actions for the whole installation. */

import { Facts } from "../components/facts.js";
import { Who } from "../components/links.js";
import { UserText } from "../components/user-text.js";
import { numberText } from "../format.js";
import { fill, html } from "../html.js";
import { T } from "../text.js";
import { numberField } from "./kinds.js";
/** @import { Action, Item } from "../types.js" */

/** @returns {Action} */
export function pauseDispatch() {
  return {
    label: T.pauseInstallation,
    title: T.pauseInstallation,
    danger: true,
    describe: () => T.dispatchPausedMeans,
    call: () => ({ method: "POST", path: "/admin/dispatch/pause" }),
  };
}

/**
 * @param {Item} dispatch
 * @returns {Action}
 */
export function resumeDispatch({ overdue, forwards, pushes }) {
  return {
    label: T.resumeInstallation,
    title: T.resumeInstallation,
    primary: true,
    describe: () => html`
      <p>${T.resumeDispatchMeans}</p>
      <${Facts}
        of=${[
          [T.overdueSchedules, numberText(overdue.schedules)],
          [T.overdueSagas, numberText(overdue.sagas)],
          [T.forwards, numberText(forwards)],
          [T.pushes, numberText(pushes)],
        ]}
      />
    `,
    call: () => ({ method: "POST", path: "/admin/dispatch/resume" }),
  };
}

/** @returns {Action} */
export function confirmRestore() {
  return {
    label: T.confirmTheRestore,
    title: T.confirmTheRestore,
    primary: true,
    fields: [{ ...numberField("skip", T.raiseSequencesBy), required: true, hint: T.skipHint }],
    values: { skip: 1_000_000 },
    describe: () => T.restoreMeans,
    call: (body) => ({ method: "POST", path: "/admin/restored", body: { ...body, resume: false } }),
  };
}

/**
 * @param {Item} event an event of the outbox that has failed too often
 * @returns {Action}
 */
export function retryOutboxEvent({ id }) {
  return {
    label: T.retry,
    title: fill(T.retryEvent, { id }),
    describe: () => T.retryEventMeans,
    call: () => ({ method: "POST", path: `/admin/outbox/${id}/retry` }),
  };
}

/**
 * @param {Item} connection an AMQP connection of the node that answers
 * @returns {Action}
 */
export function closeConnection({ connectionId, principalId, address, container, unsettled }) {
  return {
    label: T.closeConnection,
    title: fill(T.closeConnectionFrom, { address }),
    danger: true,
    describe: () => html`
      <p>${T.closeConnectionMeans}</p>
      <${Facts}
        of=${[
          [T.principal, html`<${Who} id=${principalId} />`],
          [T.clientId, html`<${UserText} text=${container} />`],
          [T.unsettled, numberText(unsettled)],
        ]}
      />
    `,
    call: () => ({ method: "DELETE", path: `/admin/amqp/connections/${encodeURIComponent(connectionId)}` }),
  };
}

/**
 * @param {Item} commit
 * @param {"finish" | "abort"} how
 * @returns {Action}
 */
export function endCommit({ id, datasource }, how) {
  const finishes = how === "finish";
  return {
    label: finishes ? T.finish : T.abort,
    title: finishes ? T.finishCommit : T.abortCommit,
    danger: true,
    describe: () => html`
      <p>${finishes ? T.finishCommitMeans : T.abortCommitMeans}</p>
      <${Facts}
        of=${[
          [T.id, id],
          [T.datasource, html`<${UserText} text=${datasource} />`],
        ]}
      />
    `,
    call: () => ({ method: "POST", path: `/admin/commits/${encodeURIComponent(id)}/${how}?probe=true` }),
  };
}
