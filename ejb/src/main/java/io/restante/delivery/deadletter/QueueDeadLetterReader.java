package io.restante.delivery.deadletter;

import io.restante.engine.command.Command;
import io.restante.engine.deadletter.DeadLetterRoute;
import io.restante.engine.deadletter.DeadLetterRouting;
import io.restante.engine.failure.FailureDetailStore;
import io.restante.engine.failure.FailureKey;
import io.restante.platform.list.ListChunks;
import io.restante.queue.QueueState;
import io.restante.queue.deadletter.DeadLetterCopies;
import io.restante.queue.deadletter.QueueDeadLetterGuard;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.MessageVersion;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.service.QueueChangeCommand;
import io.restante.queue.store.MessageEncryption;
import io.restante.queue.store.MessageListStore;
import io.restante.queue.store.MessagePlaceStore;
import io.restante.queue.store.MessageStore;
import io.restante.queue.store.MessageStore.Deliverable;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Opens a {@link DeadLetterCursor} over the dead letters of a queue, followed by the messages that
 * wait for room to be parked.
 */
@ApplicationScoped
class QueueDeadLetterReader {
  @Inject private QueueStore queues;
  @Inject private MessagePlaceStore places;
  @Inject private MessageListStore lists;
  @Inject private MessageStore messages;
  @Inject private MessageEncryption encryption;
  @Inject private FailureDetailStore.OfQueues failures;

  /** Returns nothing if the queue is deleted. */
  Optional<DeadLetterCursor<?>> open(DeadLetterRoute route) {
    return queues.entries(List.of(route.source().id())).stream()
        .findAny()
        .flatMap(entry -> queues.read(entry).map(state -> new QueueCursor(route, entry, state)));
  }

  private final class QueueCursor implements DeadLetterCursor<QueueMessage> {
    private final DeadLetterRoute route;
    private final QueueEntry entry;
    private final QueueState state;
    private boolean isAtPending;
    private long after;

    QueueCursor(DeadLetterRoute route, QueueEntry entry, QueueState state) {
      this.route = route;
      this.entry = entry;
      this.state = state;
    }

    @Override
    public DeadLetterRouting.Source source() {
      return QueueDeadLetterGuard.source(entry);
    }

    @Override
    public Page<QueueMessage> next() {
      if (isAtPending) {
        List<QueueMessage> pending = lists.pending(entry.id(), after, PAGE_SIZE);
        after = pending.isEmpty() ? after : pending.get(pending.size() - 1).sequence();
        return new Page<>(ofRoute(pending), pending.size() < PAGE_SIZE);
      }
      List<QueueMessage> found = places.deadLetters(entry.id(), after, Long.MAX_VALUE, PAGE_SIZE);
      isAtPending = found.size() < PAGE_SIZE;
      after = isAtPending ? 0 : found.get(PAGE_SIZE - 1).place();
      return new Page<>(ofRoute(found), isAtPending && !hasPending());
    }

    @Override
    public long number(QueueMessage letter) {
      return letter.sequence();
    }

    @Override
    public List<Stored> read(List<QueueMessage> letters, long maxBytes) {
      List<QueueMessage> taken = ListChunks.firstWithin(letters, QueueMessage::bytes, maxBytes);
      Map<MessageKey, Deliverable> current = messages.currentWithBodies(taken);
      Map<FailureKey, String> details =
          failures.find(
              taken.stream()
                  .filter(letter -> !letter.isParkedByExpiry())
                  .map(QueueMessage::failure)
                  .collect(Collectors.toSet()));
      return taken.stream()
          .<Stored>map(letter -> () -> decrypt(letter, current.get(letter.key()), details))
          .toList();
    }

    private Optional<DecryptedDeadLetter> decrypt(
        QueueMessage letter, Deliverable current, Map<FailureKey, String> details) {
      return Optional.ofNullable(current)
          .filter(found -> found.message().version().equals(letter.version()))
          .map(found -> encryption.require(letter, found.body()))
          .map(
              content ->
                  new DecryptedDeadLetter(
                      DeadLetterCopies.firstId(letter, content),
                      content,
                      DeadLetterCopies.orderingKey(letter, content),
                      letter.subqueue(),
                      letter.hops(),
                      DeadLetterCopies.moves(letter),
                      cause(letter, details)));
    }

    @Override
    public Command<?> finish(List<QueueMessage> letters, Predicate<QueueMessage> sendsCopy) {
      return new QueueChangeCommand<>(
          entry,
          queue -> {
            Map<MessageKey, MessageVersion> current =
                messages.messages(letters.stream().map(QueueMessage::key).toList()).stream()
                    .collect(Collectors.toMap(QueueMessage::key, QueueMessage::version));
            return letters.stream()
                .filter(letter -> letter.version().equals(current.get(letter.key())))
                .filter(sendsCopy)
                .map(queue.actions()::moved)
                .toList();
          });
    }

    private DecryptedDeadLetter.Cause cause(QueueMessage letter, Map<FailureKey, String> details) {
      return letter.isParkedByExpiry()
          ? new DecryptedDeadLetter.Cause(letter.reason(), null, letter.status().time())
          : new DecryptedDeadLetter.Cause(letter.reason(), details.get(letter.failure()), null);
    }

    /** Without an {@code expiryQueue}, an expired message is a dead letter like any other. */
    private List<QueueMessage> ofRoute(List<QueueMessage> parked) {
      boolean hasExpiryQueue = state.policy().expiryQueue() != null;
      return parked.stream()
          .filter(letter -> route.isOfExpired() == (hasExpiryQueue && letter.isParkedByExpiry()))
          .filter(
              letter -> DeadLetterCopies.moves(letter) < DeadLetterCopies.maxMoves(state.policy()))
          .toList();
    }

    private boolean hasPending() {
      return state.backlog().pendingDeadLetterMessages() != null;
    }
  }
}
