package io.restante.inbox.guard;

import io.restante.inbox.InboxMessage;
import io.restante.inbox.InboxScope;
import io.restante.inbox.MessageId;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A message that a delivery of this application is handling. Other deliveries of the same message
 * wait for its end, for two reasons:
 *
 * <ul>
 *   <li>A failure can only be recorded after the rollback, and the broker may deliver the message
 *       again at the same time. If the next delivery claimed the message first, it would not see
 *       the failure, and the bean would run more than {@code maxAttempts} times.
 *   <li>By default, the broker delivers a message ten times without a pause. If other deliveries
 *       were rolled back at once, they would use up these attempts while the message is being
 *       handled, and the broker would move the message to its dead-letter queue.
 * </ul>
 *
 * <p>Deliveries on other nodes do not wait, and a crash forgets these messages.
 * docs/guides/inbox.md describes the effects.
 */
final class MessageInProgress {
  private static final ConcurrentMap<Key, MessageInProgress> MESSAGES = new ConcurrentHashMap<>();

  private final InboxScope scope;
  private final InboxMessage message;
  private final CountDownLatch end = new CountDownLatch(1);

  private MessageInProgress(InboxScope scope, InboxMessage message) {
    this.scope = scope;
    this.message = message;
  }

  /**
   * Begins to handle a message. Returns nothing if another delivery is still handling it after
   * {@code maxWait}.
   */
  static Optional<MessageInProgress> begin(InboxScope scope, InboxMessage message, Duration maxWait)
      throws InterruptedException {
    Key key = new Key(scope, message.id());
    MessageInProgress mine = new MessageInProgress(scope, message);
    long deadline = System.nanoTime() + maxWait.toNanos();
    for (MessageInProgress other = MESSAGES.putIfAbsent(key, mine);
        other != null;
        other = MESSAGES.putIfAbsent(key, mine)) {
      if (!other.end.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
        return Optional.empty();
      }
    }
    return Optional.of(mine);
  }

  InboxScope scope() {
    return scope;
  }

  InboxMessage message() {
    return message;
  }

  /** Lets the next delivery begin. Can be repeated. */
  void end() {
    MESSAGES.remove(new Key(scope, message.id()), this);
    end.countDown();
  }

  private record Key(InboxScope scope, MessageId id) {}
}
