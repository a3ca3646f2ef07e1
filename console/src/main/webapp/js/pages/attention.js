/** The rows of the resources that need attention. */

import { QUEUE_FIELDS, SEE_QUEUE } from "../actions/kinds.js";
import { limitLabel } from "../actions/mailboxes.js";
import { DEAD_LETTERS, MESSAGES, pauseQueue, redriveQueue } from "../actions/queues.js";
import { checkAndRepair } from "../actions/resources.js";
import { pageLink } from "../address.js";
import { Badge, stateText } from "../components/badge.js";
import { NEARLY_FULL_PERCENT } from "../components/fullness.js";
import { idleText } from "../components/idle.js";
import { Link } from "../components/links.js";
import { causeOf } from "../components/refusal.js";
import { actionColumn } from "../components/table.js";
import { Time } from "../components/time.js";
import { counted } from "../format.js";
import { fill, html, rich } from "../html.js";
import { may } from "../session.js";
import { T } from "../text.js";
import { SAGAS } from "./sagas.js";
import { maySeeDomainWebhook } from "./webhook.js";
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
  FAILING: { tone: "bad", label: T.failing, explain: explainFailure },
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
  FULL: { tone: "bad", label: T.full, explain: explainQuota },
  NEARLY_FULL: { tone: "warn", label: T.nearlyFull, explain: explainQuota },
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
      return code === "SILENT" ? T.nodeSilent : fill(T.checkFails, { check: code });
    },
  },
};

/** The red reasons. Each can cause the later ones: a full queue stops a forward, and its source then stands still. */
const CAUSES_FIRST = ["NODE", "INCONSISTENT", "FULL", "FAILING", "KEYS_BLOCKED", "NOT_RECEIVED", "DEAD_LETTERS"];

/** These findings explain dead letters, so they rank as `FAILING`. */
const FAILED_CONSUMERS = ["PUSH_FAILED", "BEAN_FAILED"];

/** @type {Record<string, string>} */
const SENDERS = { forward: T.itsForward, push: T.itsPush, webhook: T.itsWebhook };

/** The resource of the entry for the webhook of the domain. */
const ALL_MAILBOXES = "mailboxes/*";

/**
 * Returns the entries with causes above their symptoms. Full resources get the reason `FULL`, which the API lacks.
 *
 * @param {Item[]} entries
 * @returns {Item[]}
 */
export function causesFirst(entries) {
  // A size limit refuses a message before 100 % are used.
  const refusing = entries.filter(({ code }) => causeOf(code) === T.targetIsFull).map(({ target }) => target);
  /** @param {Item} entry */
  const isFull = ({ reason, resource, count, code }) =>
    reason === "NEARLY_FULL" && !code?.endsWith("PerSender") && (count >= 100 || refusing.includes(resource));
  /** @param {Item} entry */
  const rank = ({ reason }) => {
    const index = CAUSES_FIRST.indexOf(FAILED_CONSUMERS.includes(reason) ? "FAILING" : reason);
    return index < 0 ? CAUSES_FIRST.length : index;
  };
  return entries
    .map((entry) => (isFull(entry) ? { ...entry, reason: "FULL" } : entry))
    .sort((one, other) => rank(one) - rank(other));
}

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
function labelOf({ reason, code, quota }) {
  if (reason === "NEARLY_FULL" && code?.endsWith("PerSender")) return T.shareUsed;
  if (reason === "FULL" && quota?.startsWith("maxDeadLetter")) return T.deadLettersFull;
  return REASONS[reason]?.label ?? stateText(reason);
}

/**
 * @param {string} reason
 * @param {string} resource
 */
function needsRedrive(reason, resource) {
  return ["DEAD_LETTERS", "KEYS_BLOCKED"].includes(reason) && resource.startsWith("queues/");
}

/** @param {Item} entry */
function explainQuota({ count, code, quota }) {
  const limit = code ? limitLabel(code) : QUEUE_FIELDS.find(({ name }) => name === quota)?.label;
  if (limit && count < NEARLY_FULL_PERCENT) return fill(T.limitRefusesLarge, { limit, percent: count });
  return limit ? fill(T.limitUsed, { limit, percent: count }) : fill(T.quotaUsed, { percent: count });
}

/**
 * @param {Item} entry
 * @param {View} since
 */
function explainFailure({ resource, sender, target, code }, since) {
  const inThisDomain = /^\w+\//.test(target);
  const failure = rich(target ? T.failsToSend : T.senderFails, {
    sender: resource === ALL_MAILBOXES ? T.webhookOfDomain : (SENDERS[sender] ?? T.sending),
    target: inThisDomain ? html`<${Link} to=${target} />` : target,
  });
  return html`<span>${failure} ${causeOf(code)}</span>
    <small class="below">${rich(T.refusedSince, { code, since })}</small>`;
}

/** @param {Item} entry */
function linkOf({ reason, resource }) {
  if (resource.startsWith("nodes/")) return pageLink("health");
  if (resource === ALL_MAILBOXES) return pageLink(maySeeDomainWebhook() ? "webhook" : "mailboxes");
  if (reason === "TIMED_OUT") return pageLink("sagas", { state: reason });
  if (reason === "FAILING" && resource.startsWith("queues/") && !may(SEE_QUEUE, resource))
    return pageLink("forwards", { prefix: resource.split("/")[1] });
  return pageLink(resource, { show: needsRedrive(reason, resource) ? "dead" : undefined });
}
