/** The actions for devices. A device is a mailbox with its principal. */

import { inDomain } from "../address.js";
import { Actions } from "../components/actions.js";
import { Notice } from "../components/notice.js";
import { counted } from "../format.js";
import { fill, html } from "../html.js";
import { may, maySome } from "../session.js";
import { T } from "../text.js";
import { MAILBOX_FIELDS } from "./kinds.js";
import { ENVELOPES } from "./mailboxes.js";
import { newToken } from "./principals.js";
import { callOf, changesOf } from "./resources.js";
/** @import { Action, Field, Item } from "../types.js" */

/** Each of these capabilities shows a device. */
export const SEE_DEVICE = ["device:enrol", "device:erase"];

const DEFAULTS = { issueToken: true, encrypted: true };

/**
 * Returns the action that enrols a device. The preview looks for the name if the operator may list mailboxes.
 *
 * @returns {Action | false}
 */
export function enrolDevice() {
  /** @type {Field[]} */
  const fields = [
    { name: "name", label: T.name, required: true, hint: T.deviceNameHint },
    { name: "submitTo", label: T.maySubmitTo, hint: T.submitToHint },
    ...(maySome("device:bind", "mailboxes/") ? [{ name: "subject", label: T.subject, hint: T.deviceSubjectHint }] : []),
    { name: "issueToken", label: T.issueToken, type: "flag" },
  ];
  /** @type {(values: Item, found: Item) => boolean} */
  const exists = ({ name }, { mailboxes }) => mailboxes?.length > 0 && mailboxes[0].mailbox === name;
  return (
    maySome("device:enrol", "mailboxes/") && {
      label: T.enrolDevice,
      title: T.enrolDevice,
      primary: true,
      fields: [...fields, ...MAILBOX_FIELDS],
      firstFields: fields.length,
      values: DEFAULTS,
      seen: null,
      preview: maySome("mailbox:manage", "mailboxes/")
        ? ({ name }) => ({ method: "GET", path: inDomain("mailboxes", { prefix: name, limit: 1 }) })
        : undefined,
      useless: exists,
      describe: (values, found) => (exists(values, found) ? fill(T.nameTaken, { name: values.name }) : T.enrolMeans),
      call: (values) =>
        callOf("PUT", `devices/${encodeURIComponent(values.name)}`, {
          subject: values.subject,
          submitTo: values.submitTo?.split(/[,;\s]+/).filter(Boolean),
          issueToken: values.issueToken,
          mailbox: changesOf(MAILBOX_FIELDS, values, DEFAULTS),
        }),
      secret: { field: "token", ifLost: T.lostDeviceToken },
      result: ([{ name, token, tokenId, warnings = [] }]) => html`
        <p>${fill(T.isEnrolled, { name })}</p>
        ${warnings.map((/** @type {string} */ warning) => html`<${Notice}>${warning}<//>`)} ${token && newToken(token)}
        ${tokenId && !token && html`<p>${T.lostDeviceToken}</p>`}
      `,
    }
  );
}

/**
 * Returns the deletion of a mailbox that belongs to a device. It says what the device loses, and offers the erasure.
 *
 * @param {Action} deletion
 * @param {string} name
 * @param {Item} [device] absent unless the operator may see it
 * @returns {Action}
 */
export function ofDeviceMailbox(deletion, name, device) {
  const erasure = device && eraseDevice(device);
  return {
    ...deletion,
    confirmName: name,
    describe: (values, found) => html`
      ${deletion.describe(values, found)}
      <p><strong>${T.deletionCutsOff}</strong></p>
      <${Actions} of=${[erasure && { ...erasure, label: T.eraseInstead }]} />
    `,
  };
}

/**
 * @param {Item} device
 * @returns {Action | false}
 */
export function eraseDevice(device) {
  const { name, mailbox, erasingSince } = device;
  const envelopes = counted(mailbox ? mailbox.pendingCount + mailbox.quarantinedCount : 0, ENVELOPES);
  return (
    !erasingSince &&
    may("device:erase", `mailboxes/${name}`) && {
      label: T.erase,
      title: fill(T.eraseIt, { name }),
      danger: true,
      confirmName: name,
      seen: device,
      describe: () => html`
        <p>${fill(T.eraseDeviceMeans, { envelopes })}</p>
        <p>${T.erasureLeaves}</p>
      `,
      call: () => callOf("DELETE", `devices/${encodeURIComponent(name)}`),
    }
  );
}
