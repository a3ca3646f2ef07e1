import { html, rich } from "../html.js";
import { T } from "../text.js";
import { Time } from "./time.js";
/** @import { Item } from "../types.js" */

/**
 * Since when a sender fails, and with which error.
 *
 * @param {{of: Item}} props
 */
export function Refusal({ of }) {
  const cause = causeOf(of.code);
  const error = rich(T.refusedSince, { code: of.code, since: html`<${Time} of=${of.since} />` });
  return html`<span>${cause && `${cause} `}${error}</span>`;
}

/**
 * Returns the sentence that explains the error of a sender, if there is one.
 *
 * @param {string} code
 * @returns {string | undefined}
 */
export function causeOf(code) {
  return CAUSES[code];
}

/** @type {Record<string, string>} */
const CAUSES = {
  RESOURCE_EXHAUSTED: T.targetIsFull,
  MAILBOX_FULL: T.targetIsFull,
  SHARE_EXHAUSTED: T.senderUsedShare,
  NOT_FOUND: T.targetIsGone,
  FORBIDDEN: T.senderLostGrant,
  NOT_PERMITTED: T.senderLostGrant,
  DISPATCH_PAUSED: T.targetIsPaused,
  RECOVERY_REQUIRED: T.targetNeedsRepair,
  CONNECT_FAILED: T.endpointIsAway,
  HOST_UNKNOWN: T.hostIsUnknown,
  TLS_FAILED: T.tlsFails,
  TIMEOUT: T.endpointIsLate,
  HOST_NOT_ALLOWED: T.hostIsNotAllowed,
  ADDRESS_NOT_ALLOWED: T.hostIsNotAllowed,
};
