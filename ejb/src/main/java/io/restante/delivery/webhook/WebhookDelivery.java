package io.restante.delivery.webhook;

import io.restante.access.service.AccessControl;
import io.restante.delivery.webhook.WebhookStore.ServedMailbox;
import io.restante.engine.outbox.Outbox;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.mailbox.store.WakeUpStore;
import io.restante.platform.keys.KeyRing;
import io.restante.platform.keys.MissingKeyException;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reads webhooks and records the results of their calls, both in batches. There is no transaction
 * around a call. The transaction of the results locks those mailboxes that are free, then the rows
 * of the webhooks, and then events.
 *
 * <p>If the node dies after a successful call, the event is taken back and the call is repeated.
 * This is harmless.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class WebhookDelivery {
  @Inject private WebhookStore store;
  @Inject private WakeUpStore mailboxes;
  @Inject private WakeUpFilter filter;
  @Inject private AccessControl access;
  @Inject private Outbox outbox;
  @Inject private KeyRing keys;
  @Inject private Clock clock;

  /**
   * A webhook that is to be called.
   *
   * @param served the rows as they were read, without a lock
   * @param allowed whether the principal that registered it still has its grant
   * @param target null if it cannot be decrypted
   * @param notBefore the end of the delay, or null if the call is due
   */
  record DueWebhook(
      ServedMailbox served, boolean allowed, WebhookTarget target, Instant notBefore) {}

  /**
   * Returns for each mailbox its webhook, or else that of its domain. The result is null if there
   * is no webhook, if the device is not to be woken, or if the webhook has a delay and no envelope
   * needs a call. It is a {@link MissingKeyException} if this node lacks the encryption key.
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<RequestDecision<DueWebhook>> find(List<Long> mailboxIds) {
    Instant now = clock.instant();
    Map<Long, Optional<WebhookTarget>> targetsOfDomains = new HashMap<>();
    Map<Long, RequestDecision<DueWebhook>> found = new HashMap<>();
    for (ServedMailbox served : store.served(Set.copyOf(mailboxIds), now)) {
      if (served.webhook().serves(served.mailbox())) {
        filter
            .callDueAt(served, now)
            .map(
                time ->
                    RequestDecision.from(
                        () -> due(served, time.isAfter(now) ? time : null, targetsOfDomains)))
            .ifPresent(due -> found.put(served.mailbox().id(), due));
      }
    }
    return mailboxIds.stream().map(id -> found.getOrDefault(id, RequestDecision.of(null))).toList();
  }

  private DueWebhook due(
      ServedMailbox served,
      Instant notBefore,
      Map<Long, Optional<WebhookTarget>> targetsOfDomains) {
    StoredWebhook webhook = served.webhook();
    Optional<WebhookTarget> target =
        webhook.isShared()
            ? targetsOfDomains.computeIfAbsent(webhook.id(), id -> webhook.target(keys))
            : webhook.target(keys);
    return new DueWebhook(
        served,
        webhook.isAllowed(access, served.mailbox().address()),
        target.orElse(null),
        notBefore);
  }

  /** Ends the attempts of events, and records their calls, so that the owners can see them. */
  public void store(List<CallRecord> results) {
    Instant now = clock.instant();
    mailboxes.markWoken(
        results.stream()
            .filter(CallRecord::hasWoken)
            .map(result -> result.called().mailbox())
            .toList());
    for (WebhookScope scope : WebhookScope.values()) {
      recordCalls(scope, results, now);
    }
    outbox.finish(results.stream().map(CallRecord::attempt).toList(), now);
  }

  /** Locks only the webhooks that need a change, as they were read before their calls. */
  private void recordCalls(WebhookScope scope, List<CallRecord> results, Instant now) {
    NavigableMap<Long, List<CallRecord>> byWebhook =
        results.stream()
            .filter(result -> result.called() != null && result.called().webhook().scope() == scope)
            .filter(result -> result.called().webhook().records(result.error(), now))
            .collect(
                Collectors.groupingBy(
                    result -> result.called().webhook().id(), TreeMap::new, Collectors.toList()));
    if (byWebhook.isEmpty()) {
      return;
    }
    List<StoredWebhook> changed = new ArrayList<>();
    for (StoredWebhook locked : store.lockAll(scope, byWebhook.navigableKeySet())) {
      StoredWebhook webhook = locked;
      for (CallRecord result : byWebhook.get(locked.id())) {
        webhook = webhook.after(result.error(), now);
      }
      changed.add(webhook);
    }
    store.saveResults(scope, changed);
  }
}
