package io.restante.delivery.webhook;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.access.service.AuthorizationCheck;
import io.restante.engine.resource.DomainService;
import io.restante.engine.resource.UpsertResult;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.service.MailboxWebhooks;
import io.restante.platform.keys.KeyRing;
import io.restante.platform.precondition.Precondition;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;

/**
 * Registers, shows and removes the webhook of a mailbox or a domain. The caller must be allowed to
 * receive from the mailbox, or administer the whole domain.
 *
 * <p>A change locks the row of the mailbox if there is one, and then that of the webhook. Of two
 * first registrations for a domain, one fails with a duplicate key, and is repeated. A crash before
 * the commit leaves the previous webhook.
 */
@Stateless
public class WebhookService {
  @Inject private WebhookStore store;
  @Inject private MailboxWebhooks mailboxes;
  @Inject private DomainService domains;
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
  public record RegisteredWebhook(
      WebhookDefinition definition, String secret, Instant createdAt, String etag) {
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
      Caller caller, MailboxAddress address, WebhookDefinition wanted, Precondition precondition) {
    requireReceiver(caller, address);
    long mailboxId = mailboxes.set(address, true);
    UpsertResult<RegisteredWebhook> result =
        register(caller, WebhookScope.MAILBOX, mailboxId, wanted, precondition);
    audit.record(entry(caller, "webhook.register", address));
    return result;
  }

  /**
   * Returns the webhook of a mailbox.
   *
   * @throws NotFoundException if there is no such mailbox, or if it has no webhook
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public WebhookState get(Caller caller, MailboxAddress address) {
    requireReceiver(caller, address);
    long mailboxId = mailboxes.requireId(address);
    return state(WebhookScope.MAILBOX, mailboxId);
  }

  /**
   * Removes the webhook of a mailbox. Calls that have begun may still arrive.
   *
   * @throws NotFoundException if there is no such mailbox, or if it has no webhook
   */
  public void remove(Caller caller, MailboxAddress address, Precondition precondition) {
    requireReceiver(caller, address);
    long mailboxId = mailboxes.set(address, false);
    delete(WebhookScope.MAILBOX, mailboxId, precondition);
    audit.record(entry(caller, "webhook.remove", address));
  }

  /** Does {@link #requireAllowed} for the webhook of a domain. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public void requireAllowedForDomain(Caller caller, String domain, WebhookUrl url) {
    requireAdministrator(caller, domain);
    calls.requireAllowed(url);
  }

  /** Does {@link #put} for the webhook of a domain. It changes no mailbox. */
  public UpsertResult<RegisteredWebhook> putForDomain(
      Caller caller, String domain, WebhookDefinition wanted, Precondition precondition) {
    long domainId = requireAdministrator(caller, domain);
    UpsertResult<RegisteredWebhook> result =
        register(caller, WebhookScope.DOMAIN, domainId, wanted, precondition);
    audit.record(entry(caller, "webhook.register", domain));
    return result;
  }

  /** Does {@link #get} for the webhook of a domain. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public WebhookState getForDomain(Caller caller, String domain) {
    long domainId = requireAdministrator(caller, domain);
    return state(WebhookScope.DOMAIN, domainId);
  }

  /** Does {@link #remove} for the webhook of a domain. */
  public void removeForDomain(Caller caller, String domain, Precondition precondition) {
    long domainId = requireAdministrator(caller, domain);
    delete(WebhookScope.DOMAIN, domainId, precondition);
    audit.record(entry(caller, "webhook.remove", domain));
  }

  private UpsertResult<RegisteredWebhook> register(
      Caller caller,
      WebhookScope scope,
      long id,
      WebhookDefinition wanted,
      Precondition precondition) {
    require(precondition, scope, id);
    WebhookSecret secret = WebhookSecret.generate();
    byte[] target = new WebhookTarget(wanted.url(), secret).encrypt(keys, scope.purpose(id));
    // A missing row has no lock. If a rival has inserted one since the check, the insert fails, and
    // the repeated transaction finds that row.
    boolean replaced = !precondition.equals(Precondition.ABSENT) && store.remove(scope, id);
    Instant now = clock.instant();
    store.add(scope, id, new WebhookStore.NewWebhook(caller.principalId(), target, wanted, now));
    return new UpsertResult<>(
        new RegisteredWebhook(wanted, secret.text(), now, StoredWebhook.etag(now, target)),
        !replaced);
  }

  private void require(Precondition precondition, WebhookScope scope, long id) {
    precondition.require("webhook", () -> store.lock(scope, id).map(StoredWebhook::etag));
  }

  private void delete(WebhookScope scope, long id, Precondition precondition) {
    require(precondition, scope, id);
    if (!store.remove(scope, id)) {
      throw none(scope);
    }
  }

  private WebhookState state(WebhookScope scope, long id) {
    StoredWebhook webhook = store.read(scope, id).orElseThrow(() -> none(scope));
    return webhook.state(
        webhook.target(keys).map(WebhookTarget::url).orElseThrow(WebhookService::damaged));
  }

  /** Returns the id of the domain. */
  private long requireAdministrator(Caller caller, String domain) {
    AuthorizationCheck.administratorOf(domain).check(access, caller);
    return domains.requireId(domain);
  }

  private void requireReceiver(Caller caller, MailboxAddress address) {
    access.require(caller, Capability.MAILBOX_RECEIVE, address);
  }

  private static NotFoundException none(WebhookScope scope) {
    return NotFoundException.without(scope.owner(), "webhook");
  }

  private static RestanteException damaged() {
    return new RestanteException(
        ErrorCode.STORAGE_DAMAGED,
        "The stored webhook is damaged and cannot be decrypted. Register it again.");
  }

  private static AuditEntry entry(Caller caller, String action, MailboxAddress address) {
    return AuditEntry.of(caller.principalId(), action).on(address);
  }

  private static AuditEntry entry(Caller caller, String action, String domain) {
    return AuditEntry.of(caller.principalId(), action).in(domain).on(WebhookScope.WHOLE_DOMAIN);
  }
}
