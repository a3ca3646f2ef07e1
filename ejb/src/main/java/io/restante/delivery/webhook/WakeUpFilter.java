package io.restante.delivery.webhook;

import io.restante.delivery.webhook.WebhookStore.ServedMailbox;
import io.restante.engine.outbox.DueOutboxEvent;
import io.restante.engine.outbox.OutboxEventType;
import io.restante.engine.outbox.OutboxFilter;
import io.restante.mailbox.store.WakeUpStore;
import io.restante.mailbox.store.WebhookOutboxEvents;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Ends the events of webhooks with a delay that need no call now, before they reach the broker. It
 * deletes an event if no envelope waits for a call, and replaces it if the envelope is too young.
 */
@ApplicationScoped
class WakeUpFilter implements OutboxFilter {
  @Inject private WebhookStore webhooks;
  @Inject private WakeUpStore mailboxes;

  @Override
  public OutboxEventType type() {
    return OutboxEventType.WEBHOOK;
  }

  @Override
  public Decision decide(List<DueOutboxEvent> events, Instant now) {
    Map<Long, List<DueOutboxEvent>> byMailbox =
        events.stream().collect(Collectors.groupingBy(DueOutboxEvent::subjectId));
    Decision decision = new Decision(new HashSet<>(), new ArrayList<>());
    for (ServedMailbox served : webhooks.served(byMailbox.keySet(), now)) {
      Optional<Instant> dueAt = callDueAt(served, now);
      if (dueAt.isEmpty() || dueAt.get().isAfter(now)) {
        List<DueOutboxEvent> ended = byMailbox.get(served.mailbox().id());
        ended.forEach(event -> decision.needless().add(event.id()));
        WebhookOutboxEvents later =
            served.events(ended.stream().allMatch(DueOutboxEvent::isBroadcast));
        dueAt.ifPresent(time -> decision.replacements().add(later.waitingAgain(now, time)));
      }
    }
    return decision;
  }

  /** Returns when a call is due. Returns nothing if there is a delay, and no envelope needs one. */
  Optional<Instant> callDueAt(ServedMailbox served, Instant now) {
    StoredWebhook webhook = served.webhook();
    if (webhook.delaySeconds() == 0) {
      return Optional.of(now);
    }
    return mailboxes
        .oldestWaking(served.mailbox(), now)
        .or(
            () ->
                webhook.wakeWhenNearlyFull()
                    ? mailboxes.oldestIfNearlyFull(served.mailbox(), now)
                    : Optional.empty())
        .map(accepted -> endOfDelay(served, accepted, now));
  }

  /** A replacement continues the delay. Otherwise frequent ones would put the call off for ever. */
  private Instant endOfDelay(ServedMailbox served, Instant accepted, Instant now) {
    int delay = served.webhook().delaySeconds();
    Instant since =
        accepted.plusSeconds(delay).isAfter(now)
            ? mailboxes
                .oldestReplaced(served.mailbox(), now)
                .filter(accepted::isAfter)
                .orElse(accepted)
            : accepted;
    return since.plusSeconds(delay);
  }
}
