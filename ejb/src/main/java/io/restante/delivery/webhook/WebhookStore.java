package io.restante.delivery.webhook;

import io.restante.platform.database.entity.EntityLookup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.Optional;

/**
 * Table {@code mailbox_webhook}, by the id of the mailbox. Rows are added and removed under the
 * lock of their mailbox, and deleted together with it. To record the result of a call, a
 * transaction locks only this row, and then outbox rows.
 */
@ApplicationScoped
class WebhookStore {
  @PersistenceContext private EntityManager entities;

  void add(MailboxWebhook webhook) {
    entities.persist(webhook);
  }

  /** Reads a webhook without a lock. */
  Optional<MailboxWebhook> read(long mailboxId) {
    return Optional.ofNullable(EntityLookup.find(entities, MailboxWebhook.class, mailboxId));
  }

  Optional<MailboxWebhook> lock(long mailboxId) {
    return Optional.ofNullable(EntityLookup.lock(entities, MailboxWebhook.class, mailboxId));
  }

  void remove(MailboxWebhook webhook) {
    entities.remove(webhook);
  }
}
