package io.restante.delivery.webhook;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.engine.resource.UpsertResult;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.service.MailboxWebhooks;
import io.restante.platform.keys.KeyRing;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;

/**
 * Registers, shows and removes the webhook of a mailbox. The caller must be allowed to receive from
 * the mailbox. A change locks the row of the mailbox, and then that of the webhook. A crash before
 * the commit leaves the previous webhook.
 */
@Stateless
public class WebhookService {
  @Inject private WebhookStore store;
  @Inject private MailboxWebhooks mailboxes;
  @Inject private WebhookCalls calls;
  @Inject private AccessControl access;
  @Inject private AuditTrail audit;
  @Inject private KeyRing keys;
  @Inject private Clock clock;

  /**
   * A new webhook.
   *
   * @param secret the secret with which its calls are signed. It is not shown again
   */
  public record RegisteredWebhook(String url, String secret, Instant createdAt) {
    @Override
    public String toString() {
      return "a webhook registered at " + createdAt;
    }
  }

  /**
   * Requires that the caller may register this URL. Must be called outside of a transaction,
   * because it waits for the name service.
   *
   * @throws RestanteException WEBHOOK_REFUSED if the host is not allowed or unknown
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public void requireAllowed(Caller caller, MailboxAddress address, WebhookUrl url) {
    requireReceiver(caller, address);
    mailboxes.requireId(address);
    calls.requireAllowed(url);
  }

  /** Registers a webhook with a new secret. Replaces the previous one. */
  public UpsertResult<RegisteredWebhook> put(
      Caller caller, MailboxAddress address, WebhookUrl url) {
    requireReceiver(caller, address);
    long mailboxId = mailboxes.set(address, true);
    Optional<MailboxWebhook> present = store.lock(mailboxId);
    MailboxWebhook webhook = present.orElseGet(() -> new MailboxWebhook(mailboxId));
    WebhookTarget target = new WebhookTarget(url, WebhookSecret.generate());
    webhook.register(caller.principalId(), target, keys, clock.instant());
    if (present.isEmpty()) {
      store.add(webhook);
    }
    audit.record(entry(caller, "webhook.register", address));
    RegisteredWebhook registered =
        new RegisteredWebhook(url.text(), target.secret().text(), webhook.state(url).createdAt());
    return new UpsertResult<>(registered, present.isEmpty());
  }

  /**
   * Returns the webhook of a mailbox.
   *
   * @throws NotFoundException if there is no such mailbox, or if it has no webhook
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public WebhookState get(Caller caller, MailboxAddress address) {
    requireReceiver(caller, address);
    MailboxWebhook webhook =
        store.read(mailboxes.requireId(address)).orElseThrow(WebhookService::none);
    return webhook.state(
        webhook.target(keys).map(WebhookTarget::url).orElseThrow(WebhookService::damaged));
  }

  /**
   * Removes the webhook of a mailbox. Calls that have begun may still arrive.
   *
   * @throws NotFoundException if there is no such mailbox, or if it has no webhook
   */
  public void remove(Caller caller, MailboxAddress address) {
    requireReceiver(caller, address);
    long mailboxId = mailboxes.set(address, false);
    store.remove(store.lock(mailboxId).orElseThrow(WebhookService::none));
    audit.record(entry(caller, "webhook.remove", address));
  }

  private void requireReceiver(Caller caller, MailboxAddress address) {
    access.require(caller, Capability.MAILBOX_RECEIVE, address);
  }

  private static NotFoundException none() {
    return NotFoundException.without("mailbox", "webhook");
  }

  private static RestanteException damaged() {
    return new RestanteException(
        ErrorCode.STORAGE_DAMAGED,
        "The stored webhook is damaged and cannot be decrypted. Register it again.");
  }

  private static AuditEntry entry(Caller caller, String action, MailboxAddress address) {
    return AuditEntry.of(caller.principalId(), action).on(address);
  }
}
