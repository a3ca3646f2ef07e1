/** The pages, and the grants for which the navigation shows them. */

import { SEE_DEVICE } from "./actions/devices.js";
import { SEE_MAILBOX, SEE_QUEUE, SEE_TOPIC } from "./actions/kinds.js";
import { Page } from "./components/page.js";
import { html } from "./html.js";
import { AuditPage } from "./pages/audit.js";
import { CollectionPage } from "./pages/collection.js";
import { CollectionsPage } from "./pages/collections.js";
import { deadLetterKinds, DeadLettersPage } from "./pages/dead-letters.js";
import { DevicePage } from "./pages/device.js";
import { DevicesPage } from "./pages/devices.js";
import { EnvelopePage } from "./pages/envelope.js";
import { ForwardsPage } from "./pages/forwards.js";
import { GroupPage } from "./pages/group.js";
import { HealthPage } from "./pages/health.js";
import { InboxPage } from "./pages/inbox.js";
import { MailboxForwardsPage } from "./pages/mailbox-forwards.js";
import { MailboxPage } from "./pages/mailbox.js";
import { MailboxesPage } from "./pages/mailboxes.js";
import { MessagePage } from "./pages/message.js";
import { OverviewPage } from "./pages/overview.js";
import { PendingEnvelopesPage } from "./pages/pending-envelopes.js";
import { PrincipalPage } from "./pages/principal.js";
import { PrincipalsPage } from "./pages/principals.js";
import { QueuePage } from "./pages/queue.js";
import { QueuesPage } from "./pages/queues.js";
import { SagaPage } from "./pages/saga.js";
import { SagasPage } from "./pages/sagas.js";
import { SchedulePage } from "./pages/schedule.js";
import { SchedulesPage } from "./pages/schedules.js";
import { TopicPage } from "./pages/topic.js";
import { TopicsPage } from "./pages/topics.js";
import { WebhookPage } from "./pages/webhook.js";
import { hasGrantHere, isAdministrator, maySome } from "./session.js";
import { T } from "./text.js";

/**
 * @typedef {object} Section
 * @property {string} path
 * @property {string} label
 * @property {() => boolean} shown
 */

/** @type {Section[]} */
export const OF_DOMAIN = [
  { path: "overview", label: T.overview, shown: () => true },
  { path: "mailboxes", label: T.mailboxes, shown: () => maySome(SEE_MAILBOX, "mailboxes/") },
  { path: "devices", label: T.devices, shown: () => maySome(SEE_DEVICE, "mailboxes/") },
  { path: "queues", label: T.queues, shown: () => maySome(SEE_QUEUE, "queues/") },
  { path: "dead-letters", label: T.deadLetters, shown: () => deadLetterKinds().length > 0 },
  { path: "topics", label: T.topics, shown: () => maySome(SEE_TOPIC, "topics/") },
  { path: "schedules", label: T.schedules, shown: () => maySome("schedule:manage", "schedules/") },
  { path: "sagas", label: T.sagas, shown: () => maySome("saga:manage", "sagas/") },
  { path: "forwards", label: T.forwards, shown: () => maySome("transfer:operate", "queues/") },
  { path: "collections", label: T.collections, shown: () => maySome("record:manage", "collections/") },
];

/** @type {Section[]} */
export const OF_INSTALLATION = [
  { path: "principals", label: T.access, shown: isAdministrator },
  { path: "audit", label: T.audit, shown: isAdministrator },
  { path: "health", label: T.health, shown: isAdministrator },
];

/** @type {Record<string, import("preact").ComponentType<any>>} a star stands for a name */
const PAGES = {
  overview: OverviewPage,
  queues: QueuesPage,
  "queues/*": QueuePage,
  "queues/*/messages/*": MessagePage,
  "dead-letters": DeadLettersPage,
  "inbox/*": InboxPage,
  topics: TopicsPage,
  "topics/*": TopicPage,
  "topics/*/groups/*": GroupPage,
  mailboxes: MailboxesPage,
  "mailboxes/*": MailboxPage,
  "mailbox-forwards": MailboxForwardsPage,
  envelope: EnvelopePage,
  "pending-envelopes": PendingEnvelopesPage,
  devices: DevicesPage,
  "devices/*": DevicePage,
  webhook: WebhookPage,
  schedules: SchedulesPage,
  "schedules/*": SchedulePage,
  sagas: SagasPage,
  "sagas/*": SagaPage,
  forwards: ForwardsPage,
  collections: CollectionsPage,
  "collections/*": CollectionPage,
  principals: PrincipalsPage,
  "principals/*": PrincipalPage,
  audit: AuditPage,
  health: HealthPage,
};

/**
 * Returns the page of a path. It gets the names in the path as `name` and `part`.
 *
 * @param {string[]} parts
 */
export function pageOf(parts) {
  const pattern = parts.map((part, i) => (i % 2 === 0 ? part : "*")).join("/");
  if (!Object.hasOwn(PAGES, pattern)) {
    return html`<${Page} title=${T.noSuchPage}><p class="empty">${T.noSuchPageHint}</p><//>`;
  }
  if (OF_INSTALLATION.some((section) => section.path === parts[0]) ? !isAdministrator() : !hasGrantHere()) {
    return html`<${Page} title=${T.noAccess}><p class="empty">${T.noAccessHint}</p><//>`;
  }
  return html`<${PAGES[pattern]} name=${parts[1]} part=${parts[3]} />`;
}
