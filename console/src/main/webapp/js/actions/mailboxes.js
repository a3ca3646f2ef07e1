/** The actions for mailboxes and their envelopes. */

import { Who } from "../components/links.js";
import { UserText } from "../components/user-text.js";
import { counted, numberText, sizeText } from "../format.js";
import { fill, html, rich } from "../html.js";
import { isAdministrator, may } from "../session.js";
import { T } from "../text.js";
import { MAILBOX_FIELDS, numberField } from "./kinds.js";
import { callOf, editResource } from "./resources.js";
/** @import { Action, Item } from "../types.js" */

export const ENVELOPES = T.envelopeNoun;

/**
 * Returns the label of a quota or a share.
 *
 * @param {string} setting
 */
export function limitLabel(setting) {
  return MAILBOX_FIELDS.find(({ name }) => name === setting)?.label ?? setting;
}

/**
 * @param {string} resource
 * @param {Item} mailbox
 * @returns {Action | false}
 */
export function limitSenders(resource, mailbox) {
  const shares = MAILBOX_FIELDS.filter(({ name }) => name.endsWith("PerSender"));
  const fields = shares.map((field) => ({ ...field, hint: T.limitSendersHint }));
  return may("mailbox:manage", resource) && { ...editResource(resource, mailbox, fields), label: T.limitSenders };
}

/**
 * @param {string} resource
 * @param {Item} mailbox
 * @param {Item} envelope
 * @returns {Action | false}
 */
export function discardEnvelope(resource, mailbox, { sender, sequence, messageId }) {
  const selection = { sender, afterSequence: sequence - 1, throughSequence: sequence };
  return (
    may("admin", resource) && {
      label: T.discard,
      title: fill(T.discardEnvelope, { sequence }),
      seen: mailbox,
      danger: true,
      describe: () =>
        rich(T.discardEnvelopeMeans, {
          id: html`<${UserText} text=${messageId} />`,
          sender: html`<${Who} id=${sender} />`,
        }),
      call: () => callOf("POST", `${resource}/senders/discard`, selection),
      result: discardResult,
    }
  );
}

/**
 * Returns the action that discards the envelopes which its preview has counted.
 *
 * @param {string} resource
 * @param {Item} mailbox
 * @param {Item} row
 * @returns {Action | false}
 */
export function discardSender(resource, mailbox, { sender, name = sender }) {
  return (
    may("admin", resource) && {
      label: T.discardAllOfSender,
      title: fill(T.discardSender, { name }),
      seen: mailbox,
      danger: true,
      preview: () => callOf("GET", `${resource}/senders?sender=${encodeURIComponent(sender)}`),
      useless: (_, { senders }) => senders.length === 0,
      describe: (_, { senders: [sums] }) =>
        sums
          ? fill(T.discardSenderMeans, {
              count: counted(sums.pendingCount, ENVELOPES),
              size: sizeText(sums.pendingBytes),
            })
          : T.senderHasNone,
      button: (_, { senders: [sums] }) => fill(T.discardCount, { count: counted(sums?.pendingCount ?? 0, ENVELOPES) }),
      call: (_, { senders: [sums] }) =>
        callOf("POST", `${resource}/senders/discard`, { sender, throughSequence: sums?.lastSequence, max: sums?.pendingCount }),
      again: (call, answers) => {
        const { nextAfterSequence: afterSequence, discarded } = Object(answers.at(-1));
        const body = Object(call.body);
        return afterSequence ? { ...call, body: { ...body, afterSequence, max: body.max - discarded } } : undefined;
      },
      result: discardResult,
    }
  );
}

/** @param {Item[]} answers */
function discardResult(answers) {
  const discarded = answers.reduce((sum, answer) => sum + answer.discarded, 0);
  return fill(T.discardedEnvelopes, { count: counted(discarded, ENVELOPES) });
}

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
 * @param {Item} mailbox
 * @param {Item} envelope
 * @returns {Action | false}
 */
export function quarantineEnvelope(resource, mailbox, { sequence, damaged }) {
  return (
    damaged &&
    may("admin", resource) && {
      label: T.quarantine,
      title: fill(T.quarantineIt, { sequence }),
      seen: mailbox,
      describe: () => T.quarantineMeans,
      call: () => callOf("POST", `${resource}/envelopes/${sequence}/quarantine`),
    }
  );
}

/**
 * @param {string} resource
 * @param {Item} mailbox
 * @param {Item} envelope
 * @returns {Action[]}
 */
export function quarantineActions(resource, mailbox, { sequence }) {
  return [
    {
      label: T.release,
      title: fill(T.releaseIt, { sequence }),
      seen: mailbox,
      describe: () => T.releaseMeans,
      call: () => callOf("POST", `${resource}/quarantine/${sequence}/release`),
    },
    {
      label: T.delete,
      title: fill(T.deleteEnvelope, { sequence }),
      seen: mailbox,
      danger: true,
      describe: () => T.deleteEnvelopeMeans,
      call: () => callOf("DELETE", `${resource}/quarantine/${sequence}`),
    },
  ];
}
