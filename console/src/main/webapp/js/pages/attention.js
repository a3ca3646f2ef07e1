/** The rows of the resources that need attention. */

import { SEE_QUEUE } from "../actions/kinds.js";
import { limitLabel } from "../actions/mailboxes.js";
import { DEAD_LETTERS, MESSAGES, pauseQueue, redriveQueue } from "../actions/queues.js";
import { checkAndRepair } from "../actions/resources.js";
import { pageLink } from "../address.js";
import { Badge, stateText } from "../components/badge.js";
import { idleText } from "../components/idle.js";
import { actionColumn } from "../components/table.js";
import { Time } from "../components/time.js";
import { counted } from "../format.js";
import { fill, html, rich } from "../html.js";
import { may } from "../session.js";
import { T } from "../text.js";
import { SAGAS } from "./sagas.js";
/** @import { Column } from "../components/table.js" */
/** @import { Item, View } from "../types.js" */

/** @type {Record<string, {tone: string, label: string, explain: (entry: Item, since: View) => View}>} */
const REASONS = {
  DEAD_LETTERS: {
    tone: "bad",
    label: T.deadLetters,
    explain: ({ count }) => fill(T.newDeadLetters, { count: counted(count, DEAD_LETTERS) }),
  },
  NOT_RECEIVED: {
    tone: "bad",
    label: T.standsStill,
    explain: ({ count }, since) => rich(T.notReceived, { count: counted(count, MESSAGES), since }),
  },
  KEYS_BLOCKED: {
    tone: "bad",
    label: T.keysBlocked,
    explain: ({ count }, since) => rich(T.keysBlockedSince, { count: counted(count, T.keyNoun), since }),
  },
  INCONSISTENT: {
    tone: "bad",
    label: T.inconsistent,
    explain: (_, since) => rich(T.inconsistentSince, { since }),
  },
  FAILING: {
    tone: "bad",
    label: T.failing,
    explain: ({ resource, code }, since) => rich(T.failsSince, { what: senderOf(resource), since, code }),
  },
  GROUP_IDLE: { tone: "warn", label: T.standsStill, explain: ({ code }) => idleText({ why: code }) },
  PIN_EXPIRING: {
    tone: "warn",
    label: T.mayLoseEvents,
    explain: (_, since) => rich(T.pinExpiring, { since }),
  },
  TIMED_OUT: {
    tone: "warn",
    label: T.timedOut,
    explain: ({ count }) => fill(T.sagasWait, { count: counted(count, SAGAS) }),
  },
  NEARLY_FULL: {
    tone: "warn",
    label: T.nearlyFull,
    explain: ({ count, code }) =>
      code ? fill(T.limitUsed, { limit: limitLabel(code), percent: count }) : fill(T.quotaUsed, { percent: count }),
  },
  PAUSED: {
    tone: "warn",
    label: T.paused,
    explain: ({ count }, since) => rich(T.pausedWaiting, { count: counted(count, MESSAGES), since }),
  },
  NODE: {
    tone: "bad",
    label: T.node,
    explain: ({ code, count }) => {
      if (code === "COMMITS_IN_DOUBT") return fill(T.commitsAreInDoubt, { count });
      if (code === "TWO_PHASES") return T.twoPhases;
      return code === "SILENT" ? T.nodeSilent : fill(T.checkFails, { check: code });
    },
  },
};

/** @type {Column[]} */
export const ATTENTION_COLUMNS = [
  {
    label: T.reason,
    cell: (entry) => html`<${Badge} tone=${REASONS[entry.reason]?.tone ?? "warn"}>${labelOf(entry)}<//>`,
  },
  { label: T.resource, cell: (entry) => html`<a class="name" href=${linkOf(entry)}>${entry.resource}</a>` },
  {
    label: T.whatHappens,
    style: "wide",
    cell: (entry) => REASONS[entry.reason]?.explain(entry, html`<${Time} of=${entry.since} />`) ?? entry.detail,
  },
  actionColumn(({ reason, resource }) => {
    if (reason === "INCONSISTENT") return checkAndRepair(resource);
    if (reason === "PAUSED") return [pauseQueue(resource, true)];
    return [needsRedrive(reason, resource) && redriveQueue(resource)];
  }),
];

/** @param {Item} entry */
function labelOf({ reason, count, code }) {
  if (reason === "NEARLY_FULL" && code?.endsWith("PerSender")) return T.shareUsed;
  return reason === "NEARLY_FULL" && count >= 100 ? T.full : (REASONS[reason]?.label ?? stateText(reason));
}

/**
 * @param {string} reason
 * @param {string} resource
 */
function needsRedrive(reason, resource) {
  return ["DEAD_LETTERS", "KEYS_BLOCKED"].includes(reason) && resource.startsWith("queues/");
}

/** @param {string} resource */
function senderOf(resource) {
  if (resource.startsWith("queues/")) return T.itsForward;
  if (resource.startsWith("topics/")) return T.itsPush;
  return resource.startsWith("mailboxes/") ? T.itsWebhook : T.sending;
}

/** @param {Item} entry */
function linkOf({ reason, resource }) {
  if (resource.startsWith("nodes/")) return pageLink("health");
  if (reason === "TIMED_OUT") return pageLink("sagas", { state: reason });
  if (reason === "FAILING" && resource.startsWith("queues/") && !may(SEE_QUEUE, resource))
    return pageLink("forwards", { prefix: resource.split("/")[1] });
  return pageLink(resource, { show: needsRedrive(reason, resource) ? "dead" : undefined });
}
