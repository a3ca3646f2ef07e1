package io.restante.delivery.webhook;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.engine.outbox.Outbox;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.service.MailboxWebhooks;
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
 * there is none around a call. It locks the row of the webhook, and then events.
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
  @Inject private MailboxWebhooks mailboxes;
  @Inject private AccessControl access;
  @Inject private Outbox outbox;
  @Inject private KeyRing keys;
  @Inject private Clock clock;

  /**
   * A webhook that is to be called.
   *
   * @param allowed whether the principal that registered it may still receive from the mailbox
   * @param target null if it cannot be decrypted
   */
  record DueWebhook(MailboxAddress mailbox, boolean allowed, WebhookTarget target) {}

  /**
   * Returns the webhook of a mailbox, or nothing if the mailbox or the webhook was deleted.
   *
   * @throws io.restante.platform.keys.MissingKeyException if this node does not have the encryption
   *     key
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public Optional<DueWebhook> find(long mailboxId) {
    return store
        .read(mailboxId)
        .flatMap(webhook -> mailboxes.address(mailboxId).map(address -> due(webhook, address)));
  }

  /** Records a successful call, and marks the event as done. */
  public void recordSuccess(long mailboxId, long eventId) {
    Instant now = clock.instant();
    store.lock(mailboxId).ifPresent(webhook -> webhook.succeeded(now));
    outbox.done(new TreeSet<>(outbox.lockOpen(new TreeSet<>(List.of(eventId)))), now);
  }

  /** Records a failed call, so that receivers can see it. */
  public void recordFailure(long mailboxId, String code) {
    store.lock(mailboxId).ifPresent(webhook -> webhook.failed(code, clock.instant()));
    mailboxes
        .address(mailboxId)
        .ifPresent(
            mailbox ->
                LOG.warn(
                    mailbox.domain(),
                    () ->
                        "A webhook in the domain %s has failed: %s. To find it, run: restantectl list mailboxes --domain %s"
                            .formatted(mailbox.domain(), code, mailbox.domain())));
  }

  private DueWebhook due(MailboxWebhook webhook, MailboxAddress address) {
    boolean allowed =
        access.allows(new Caller(webhook.principal()), Capability.MAILBOX_RECEIVE, address);
    return new DueWebhook(address, allowed, webhook.target(keys).orElse(null));
  }
}
