package io.restante.delivery.webhook;

import io.restante.access.service.AccessControl;
import io.restante.engine.outbox.Outbox;
import io.restante.mailbox.store.WakeUpStore;
import io.restante.mailbox.store.WakeUpStore.MailboxSnapshot;
import io.restante.mailbox.store.WebhookEvents;
import io.restante.platform.config.RateLimitedLog;
import io.restante.platform.keys.KeyRing;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jboss.logging.Logger;

/**
 * Reads webhooks and records the results of their calls. Each step is a short transaction, and
 * there is none around a call. It locks the mailbox if it is free, then the row of the webhook, and
 * then events.
 *
 * <p>If the node dies after a successful call, the event is taken back and the call is repeated.
 * This is harmless.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class WebhookDelivery {
  private static final RateLimitedLog LOG =
      new RateLimitedLog(Logger.getLogger("io.restante.webhook.WebhookDelivery"));

  @Inject private WebhookStore store;
  @Inject private WakeUpStore mailboxes;
  @Inject private AccessControl access;
  @Inject private Outbox outbox;
  @Inject private KeyRing keys;
  @Inject private Clock clock;

  /**
   * A webhook that is to be called.
   *
   * @param webhook the row as it was read, without a lock
   * @param allowed whether the principal that registered it still has its grant
   * @param target null if it cannot be decrypted
   * @param notBefore the end of the delay, or null if the call is due
   */
  record DueWebhook(
      MailboxSnapshot mailbox,
      StoredWebhook webhook,
      boolean allowed,
      WebhookTarget target,
      Instant notBefore) {
    WebhookEvents events() {
      return new WebhookEvents(mailbox.id(), webhook.delaySeconds());
    }
  }

  /**
   * Returns the webhook of a mailbox, or else that of its domain. Returns nothing if there is no
   * webhook, if the device is not to be woken, or if the webhook has a delay and no envelope needs
   * a call.
   *
   * @throws io.restante.platform.keys.MissingKeyException if this node does not have the encryption
   *     key
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public Optional<DueWebhook> find(long mailboxId) {
    return mailboxes
        .read(mailboxId)
        .flatMap(mailbox -> webhookOf(mailbox).flatMap(webhook -> due(webhook, mailbox)));
  }

  /** Records a successful call, and marks the event as done. */
  public void recordSuccess(DueWebhook due, long eventId) {
    Instant now = clock.instant();
    StoredWebhook read = due.webhook();
    if (read.delaySeconds() > 0) {
      mailboxes.markWoken(due.mailbox());
    }
    if (!read.isShared() || read.recordsSuccess(now)) {
      store
          .lock(read.scope(), read.id())
          .filter(webhook -> webhook.recordsSuccess(now))
          .ifPresent(webhook -> store.succeeded(webhook, now));
    }
    outbox.done(new TreeSet<>(outbox.lockOpen(new TreeSet<>(List.of(eventId)))), now);
  }

  /** Records a failed call, so that the owner of the webhook can see it. */
  public void recordFailure(DueWebhook due, String code) {
    Instant now = clock.instant();
    StoredWebhook read = due.webhook();
    if (read.recordsFailure(now)) {
      store
          .lock(read.scope(), read.id())
          .filter(webhook -> webhook.recordsFailure(now))
          .ifPresent(webhook -> store.failed(webhook, code, now));
    }
    String domain = due.mailbox().address().domain();
    LOG.warn(
        domain,
        () ->
            read.isShared()
                ? "The webhook of the domain %s has failed: %s. See GET /domains/%s/webhook."
                    .formatted(domain, code, domain)
                : "A webhook in the domain %s has failed: %s. To find it, run: restantectl list mailboxes --domain %s"
                    .formatted(domain, code, domain));
  }

  private Optional<StoredWebhook> webhookOf(MailboxSnapshot mailbox) {
    Optional<StoredWebhook> own =
        mailbox.hasOwnWebhook() ? store.read(WebhookScope.MAILBOX, mailbox.id()) : Optional.empty();
    return own.or(() -> store.read(WebhookScope.DOMAIN, mailbox.domainId()))
        .filter(webhook -> webhook.serves(mailbox));
  }

  private Optional<DueWebhook> due(StoredWebhook webhook, MailboxSnapshot mailbox) {
    Instant now = clock.instant();
    int delay = webhook.delaySeconds();
    Optional<Instant> dueAt =
        delay == 0
            ? Optional.of(now)
            : oldestWaking(webhook, mailbox, now).map(accepted -> accepted.plusSeconds(delay));
    return dueAt.map(
        time ->
            new DueWebhook(
                mailbox,
                webhook,
                webhook.isAllowed(access, mailbox.address()),
                webhook.target(keys).orElse(null),
                time.isAfter(now) ? time : null));
  }

  private Optional<Instant> oldestWaking(
      StoredWebhook webhook, MailboxSnapshot mailbox, Instant now) {
    Optional<Instant> oldest = mailboxes.oldestWaking(mailbox, now);
    return oldest.isEmpty() && webhook.wakeWhenNearlyFull()
        ? mailboxes.oldestIfNearlyFull(mailbox, now)
        : oldest;
  }
}
