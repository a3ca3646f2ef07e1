package io.restante.delivery.webhook;

import io.restante.platform.database.entity.EntityLookup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.Optional;

/**
 * Tables {@code mailbox_webhook} and {@code domain_webhook}, by the id of the mailbox or the
 * domain. A row is deleted together with its mailbox or domain. A transaction locks it after the
 * mailbox, and before outbox rows.
 */
@ApplicationScoped
class WebhookStore {
  @PersistenceContext private EntityManager entities;

  void add(StoredWebhook webhook) {
    entities.persist(webhook);
  }

  /** Reads a webhook without a lock. */
  Optional<StoredWebhook> read(Class<? extends StoredWebhook> type, long id) {
    return Optional.ofNullable(EntityLookup.find(entities, type, id));
  }

  Optional<StoredWebhook> lock(Class<? extends StoredWebhook> type, long id) {
    return Optional.ofNullable(EntityLookup.lock(entities, type, id));
  }

  void remove(StoredWebhook webhook) {
    entities.remove(webhook);
  }
}
