package io.restante.queue.service;

import io.restante.engine.deadletter.DeadLetterRouteStore;
import io.restante.engine.resource.DomainService;
import io.restante.error.NotFoundException;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueuePolicy;
import io.restante.queue.QueueState;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.MessageRetention;
import io.restante.queue.store.MessageStore;
import io.restante.queue.store.ProducerMessageId;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A reader of queues that takes no locks. It reads outside the caller's transaction, so it sees
 * only what is committed.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class QueueReader {
  @Inject private QueueStore store;
  @Inject private MessageStore messages;
  @Inject private DomainService domains;
  @Inject private QueueConfig config;
  @Inject private Clock clock;
  @Inject private DeadLetterRouteStore routes;

  public Optional<QueueEntry> find(QueueAddress address) {
    return store.find(address);
  }

  public boolean getsDeadLetters(QueueAddress queue) {
    return routes.leadsTo(queue);
  }

  public QueuePolicy policy(QueueEntry queue) {
    return store.read(queue).orElseThrow(NotFoundException::new).policy();
  }

  /** Returns a queue if it exists. Throws {@link NotFoundException} if its domain is missing. */
  public Optional<QueueState> state(QueueAddress address) {
    domains.requireId(address.domain());
    return store.find(address).flatMap(store::read);
  }

  /** Returns the given ids that the queue has, also for finished messages. Ignores the intake. */
  public Set<String> takenIds(QueueAddress address, List<String> ids) {
    return store.find(address).stream()
        .map(queue -> ids.stream().map(id -> new ProducerMessageId(queue.id(), id)).toList())
        .flatMap(wanted -> messages.sent(wanted).stream())
        .map(QueueMessage::messageId)
        .collect(Collectors.toSet());
  }

  /**
   * Returns queues with due transitions, or with messages to delete. Queues with inconsistent
   * counters are left out.
   *
   * @param after the last id of the page before, or 0
   */
  public List<Long> withDue(long after, int limit) {
    Instant now = clock.instant();
    return store.queuesWithDue(
        now, MessageRetention.sentBy(now, config.finishedMaxAge()), after, limit);
  }

  /** Returns the entries of those queues that exist. */
  public List<QueueEntry> entries(Collection<Long> ids) {
    return ids.isEmpty() ? List.of() : store.entries(ids);
  }
}
