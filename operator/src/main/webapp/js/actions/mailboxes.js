/** The actions for mailboxes and their envelopes. */

import { counted, numberText } from "../format.js";
import { fill } from "../html.js";
import { isAdministrator, may } from "../session.js";
import { T } from "../text.js";
import { numberField } from "./kinds.js";
import { callOf } from "./resources.js";
/** @import { Action, Item } from "../types.js" */

export const ENVELOPES = T.envelopeNoun;

/**
 * @param {Item} mailbox
 * @returns {Action | false}
 */
export function shortenRetention(mailbox) {
  return (
    isAdministrator() &&
    mailbox.retention === "TIMED" &&
    mailbox.pendingCount > 0 && {
      label: T.shortenRetention,
      title: fill(T.shortenIt, { name: mailbox.mailbox }),
      danger: true,
      fields: [{ ...numberField("ttlSeconds", T.timeToLive), required: true, hint: T.ttlHint }],
      previewOnClick: true,
      preview: ({ ttlSeconds }) => ({
        method: "POST",
        path: "/admin/retention-changes",
        body: { domain: mailbox.domain, mailboxPattern: mailbox.mailbox, ttlSeconds },
      }),
      useless: (_, change) => change.remove.count + change.shorten.count === 0,
      describe: (_, change) =>
        fill(T.shortenMeans, {
          remove: counted(change.remove.count, ENVELOPES),
          shorten: counted(change.shorten.count, ENVELOPES),
        }),
      button: (_, change) =>
        fill(T.shortenCount, { remove: numberText(change.remove.count), shorten: numberText(change.shorten.count) }),
      call: (_, { id, confirmationToken }) => ({
        method: "POST",
        path: `/admin/retention-changes/${id}/apply`,
        body: { confirmationToken },
      }),
    }
  );
}

/**
 * @param {string} resource
 * @param {Item} envelope
 * @returns {Action | false}
 */
export function quarantineEnvelope(resource, { sequence, damaged }) {
  return (
    damaged &&
    may("admin", resource) && {
      label: T.quarantine,
      title: fill(T.quarantineIt, { sequence }),
      describe: () => T.quarantineMeans,
      call: () => callOf("POST", `${resource}/envelopes/${sequence}/quarantine`),
    }
  );
}

/**
 * @param {string} resource
 * @param {Item} envelope
 * @returns {Action[]}
 */
export function quarantineActions(resource, { sequence }) {
  return [
    {
      label: T.release,
      title: fill(T.releaseIt, { sequence }),
      describe: () => T.releaseMeans,
      call: () => callOf("POST", `${resource}/quarantine/${sequence}/release`),
    },
    {
      label: T.delete,
      title: fill(T.deleteEnvelope, { sequence }),
      danger: true,
      describe: () => T.deleteEnvelopeMeans,
      call: () => callOf("DELETE", `${resource}/quarantine/${sequence}`),
    },
  ];
}
