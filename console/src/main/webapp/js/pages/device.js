import { eraseDevice } from "../actions/devices.js";
import { SEE_MAILBOX } from "../actions/kinds.js";
import { inDomain } from "../address.js";
import { ResourceAudit } from "../components/audit-table.js";
import { principalState, State } from "../components/badge.js";
import { Facts } from "../components/facts.js";
import { Link, Who } from "../components/links.js";
import { Loaded } from "../components/loaded.js";
import { Notice } from "../components/notice.js";
import { Page } from "../components/page.js";
import { Panel } from "../components/panel.js";
import { Time } from "../components/time.js";
import { UserText } from "../components/user-text.js";
import { useData } from "../data.js";
import { NONE, numberText } from "../format.js";
import { html } from "../html.js";
import { may } from "../session.js";
import { T } from "../text.js";
/** @import { Item } from "../types.js" */

/** @param {{name: string}} props */
export function DevicePage({ name }) {
  const state = useData(inDomain(`devices/${encodeURIComponent(name)}`));
  // Other pages keep their last data after a refusal. Those of an erased device must go.
  const gone = state.problem?.code === "NOT_FOUND";
  const found = gone ? undefined : state.data;
  return html`
    <${Page}
      title=${name}
      above=${[[T.devices, "devices"]]}
      badges=${found && html`<${State} of=${deviceState(found)} />`}
      actions=${found && [eraseDevice(found)]}
    >
      ${found?.erasingSince && html`<${Notice}>${T.erasureRuns}<//>`}
      ${gone ? html`<p class="empty">${T.noSuchDevice}</p>` : html`<${Loaded} state=${state}>${factsOf}<//>`}
      ${(found || gone) && html`<${ResourceAudit} resource=${`mailboxes/${name}`} />`}
    <//>
  `;
}

/** @param {Item} device */
function deviceState(device) {
  return device.mailbox || device.disabledAt ? principalState(device) : "NO_MAILBOX";
}

/** @param {Item} device */
function factsOf({ name, principalId, subject, submitTo, mailbox, createdAt }) {
  const resource = `mailboxes/${name}`;
  const seen = mailbox?.receiverSeenAt ? html`<${Time} of=${mailbox.receiverSeenAt} />` : T.neverSeen;
  const link = may(SEE_MAILBOX, resource) ? html`<${Link} to=${resource} />` : resource;
  return html`
    <${Panel} title=${T.device}>
      <${Facts}
        of=${[
          [T.principal, html`<${Who} id=${principalId} />`],
          [T.subject, html`<${UserText} text=${subject} />`],
          [T.maySubmitTo, submitTo.join(", ") || NONE],
          [T.mailboxOfDevice, mailbox ? link : T.mailboxIsDeleted],
          [T.envelopes, mailbox && numberText(mailbox.pendingCount)],
          [T.lastSeenDevice, mailbox && seen],
          [T.enrolled, html`<${Time} of=${createdAt} />`],
        ]}
      />
    <//>
  `;
}
