import { parameter } from "../address.js";
import { AuditTable } from "../components/audit-table.js";
import { Filters, filterValues } from "../components/filters.js";
import { anyOf } from "../components/input.js";
import { usePrincipalId } from "../components/links.js";
import { Page } from "../components/page.js";
import { html } from "../html.js";
import { T } from "../text.js";
/** @import { Field } from "../types.js" */

/** @type {[string, string][]} the actions that operators ask for most. A star includes all that begin so */
const ACTIONS = [
  ["", T.any],
  ["queue.*", T.queueAny],
  ["queue.delete*", T.queueDeleted],
  ["queue.purge", T.queuePurged],
  ["queue.pause", T.queuePaused],
  ["message.*", T.messageAny],
  ["message.read", T.messageRead],
  ["dead-letter*", T.deadLettersRedriven],
  ["mailbox.*", T.mailboxAny],
  ["mailbox.delete*", T.mailboxDeleted],
  ["device.*", T.deviceAny],
  ["envelope.*", T.envelopeAny],
  ["retention-change.*", T.retentionAny],
  ["webhook.*", T.webhookAny],
  ["topic.*", T.topicAny],
  ["topic.delete*", T.topicDeleted],
  ["group.*", T.groupAny],
  ["schedule.*", T.scheduleAny],
  ["forward.*", T.forwardAny],
  ["push.*", T.pushAny],
  ["collection.*", T.collectionAny],
  ["inbox.*", T.inboxAny],
  ["principal.*", T.principalAny],
  ["principal.grants", T.grantsChanged],
  ["token.*", T.tokenAny],
  ["authenticate", T.tokenInvalid],
  ["dispatch.*", T.dispatchAny],
  ["amqp.*", T.amqpAny],
];

export function AuditPage() {
  const action = parameter("action");
  /** @type {Field[]} */
  const fields = [
    {
      name: "action",
      label: T.action,
      choices: !action || ACTIONS.some(([value]) => value === action) ? ACTIONS : [...ACTIONS, [action, action]],
    },
    { name: "principal", label: T.principal },
    { name: "domain", label: T.domain },
    { name: "resource", label: T.resourceExample },
    {
      name: "outcome",
      label: T.outcome,
      choices: [...anyOf(["DONE", "FORBIDDEN", "UNAUTHENTICATED"]), ["NOT_FOUND", T.noGrant]],
    },
    { name: "from", label: T.from, type: "time" },
    { name: "to", label: T.before, type: "time" },
  ];
  const values = filterValues(fields);
  const principal = usePrincipalId(values.principal);
  return html`
    <${Page} title=${T.audit}>
      <div class="panel">
        <${Filters} fields=${fields} />
        <${AuditTable}
          query=${(!values.principal || principal) && { ...values, principal }}
          empty=${T.nothingMatches}
        />
      </div>
    <//>
  `;
}
