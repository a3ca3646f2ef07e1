package io.restante.delivery.webhook;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.mailbox.MailboxAddress;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The webhook for all mailboxes of a domain that have none of their own. */
@Entity
@Table(name = "domain_webhook")
class DomainWebhook extends StoredWebhook {
  /** The whole domain, as grants and audit records name it. */
  static final String RESOURCE = "*";

  @Id
  @Column(name = "domain_id")
  private long domainId;

  protected DomainWebhook() {}

  DomainWebhook(long domainId) {
    this.domainId = domainId;
  }

  @Override
  long id() {
    return domainId;
  }

  @Override
  String purpose() {
    return "domain webhook " + domainId;
  }

  @Override
  boolean isShared() {
    return true;
  }

  @Override
  boolean isAllowed(AccessControl access, MailboxAddress mailbox) {
    return access.allows(new Caller(principal()), Capability.ADMIN, mailbox.domain(), RESOURCE);
  }

  @Override
  String body(MailboxAddress mailbox) {
    return "{\"domain\":\"%s\",\"mailbox\":\"%s\"}".formatted(mailbox.domain(), mailbox.mailbox());
  }
}
