package io.restante.delivery.webhook;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.mailbox.MailboxAddress;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The webhook of a mailbox. It is registered and removed under the lock of the mailbox. */
@Entity
@Table(name = "mailbox_webhook")
class MailboxWebhook extends StoredWebhook {
  @Id
  @Column(name = "mailbox_id")
  private long mailboxId;

  protected MailboxWebhook() {}

  MailboxWebhook(long mailboxId) {
    this.mailboxId = mailboxId;
  }

  @Override
  long id() {
    return mailboxId;
  }

  @Override
  String purpose() {
    return "webhook " + mailboxId;
  }

  @Override
  boolean isShared() {
    return false;
  }

  @Override
  boolean isAllowed(AccessControl access, MailboxAddress mailbox) {
    return access.allows(new Caller(principal()), Capability.MAILBOX_RECEIVE, mailbox);
  }

  @Override
  String body(MailboxAddress mailbox) {
    return "{\"mailbox\":\"" + mailbox.mailbox() + "\"}";
  }
}
