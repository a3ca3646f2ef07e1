import { SEE_MAILBOX } from "../actions/kinds.js";
import { parameter } from "../address.js";
import { State, stateText } from "../components/badge.js";
import { Facts } from "../components/facts.js";
import { Filters } from "../components/filters.js";
import { Link, Who } from "../components/links.js";
import { Loaded } from "../components/loaded.js";
import { Notice } from "../components/notice.js";
import { Page } from "../components/page.js";
import { Time } from "../components/time.js";
import { useData } from "../data.js";
import { html } from "../html.js";
import { may } from "../session.js";
import { T } from "../text.js";
import { senderField, useSenderPath } from "./mailbox-senders.js";
/** @import { Item, View } from "../types.js" */

/** Shows what became of an envelope. The address has its mailbox, its id and its sender. */
export function EnvelopePage() {
  const mailbox = parameter("mailbox")?.replace(/^mailboxes\//, "") ?? "";
  const messageId = parameter("messageId");
  const resource = `mailboxes/${encodeURIComponent(mailbox)}`;
  const path = useSenderPath(`${resource}/envelopes/status`, { messageId });
  const state = useData(mailbox && messageId && path);
  const fields = [
    { name: "mailbox", label: T.mailbox },
    { name: "messageId", label: T.messageId },
    { ...senderField(), hint: T.senderIsYou },
  ];
  const link = may(SEE_MAILBOX, `mailboxes/${mailbox}`) ? html`<${Link} to=${resource} text=${mailbox} />` : mailbox;
  let found;
  if (!mailbox || !messageId) {
    found = html`<p class="empty">${T.typeEnvelope}</p>`;
  } else if (state.problem?.code === "NOT_FOUND") {
    found = html`<p class="empty">${T.noSuchEnvelope}</p>`;
  } else {
    // The status of the envelope that was typed before must not show as that of this one.
    found = html`<${Loaded} state=${state.outdated ? {} : state}>
      ${(/** @type {Item} */ status) => html`<${Status} of=${status} mailbox=${link} />`}
    <//>`;
  }
  return html`
    <${Page} title=${T.lookUpEnvelope} above=${[[T.mailboxes, "mailboxes"]]}>
      <div class="panel"><${Filters} fields=${fields} />${found}</div>
    <//>
  `;
}

/** @param {{of: Item, mailbox: View}} props */
function Status({ of: status, mailbox }) {
  const { state, outcome, outcomeVisible, reason, sender, acceptedAt, expiresAt, finalizedAt } = status;
  /** @type {(time?: string) => View} */
  const timeOf = (time) => time && html`<${Time} of=${time} />`;
  return html`
    <${Facts}
      of=${[
        [T.state, html`<${State} of=${state} />`],
        [T.outcome, outcome && html`<${State} of=${outcome} />`],
        [T.reason, reason && stateText(reason)],
        [T.mailbox, mailbox],
        [T.sender, html`<${Who} id=${sender} />`],
        [T.accepted, timeOf(acceptedAt)],
        [T.expires, timeOf(expiresAt)],
        [T.finalized, timeOf(finalizedAt)],
      ]}
    />
    ${state === "FINALIZED" && !outcomeVisible && html`<${Notice}>${T.outcomeIsHidden}<//>`}
    ${["REPLACED", "EXPIRED"].includes(outcome) && html`<${Notice}>${T.mayHaveBeenPulled}<//>`}
  `;
}
