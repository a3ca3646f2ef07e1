package io.restante.artemis;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.identifier.UnicodeText;
import io.restante.platform.database.FailureLog;
import io.restante.platform.keys.Sha256;
import io.restante.platform.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.paging.PagingStore;
import org.apache.activemq.artemis.core.persistence.StorageManager;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.MessageReference;
import org.apache.activemq.artemis.core.server.Queue;
import org.apache.activemq.artemis.utils.collections.LinkedListIterator;

/**
 * A queue of an Artemis in this process. It is read without a consumer, so no delivery counts.
 *
 * <p>Artemis finds a message by a scan from the head of its memory. So messages are removed in
 * their order, and each removal makes room for paged messages. Artemis locks the queue object, and
 * this class never holds that lock while it waits.
 */
final class ArtemisSource implements MoveSource {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** A message also counts as delivered while Artemis expires it. */
  private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(3);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private static final int ID_BYTES = 16;
  private static final int MAX_JMS_ID_BYTES = 128;

  private final ActiveMQServer broker;
  private final Queue queue;

  private ArtemisSource(ActiveMQServer broker, Queue queue) {
    this.broker = broker;
    this.queue = queue;
  }

  /** Returns the ids of the brokers by their names. A broker keeps its id with its journal. */
  static Map<String, String> brokerIds() {
    Map<String, String> ids = new HashMap<>();
    EmbeddedBrokers.running()
        .forEach((name, broker) -> ids.put(name, broker.getNodeID().toString()));
    return ids;
  }

  /** Returns a queue whose messages may move. */
  static ArtemisSource require(String brokerId, String name) {
    ActiveMQServer broker =
        EmbeddedBrokers.running().values().stream()
            .filter(each -> each.getNodeID().toString().equals(brokerId))
            .findAny()
            .orElseThrow(
                () ->
                    new RestanteException(
                        ErrorCode.CONFLICT,
                        "No Artemis with this brokerId runs on the node that got the request. Each node has its own Artemis, so use the node's own address, not a load balancer."));
    Queue queue = broker.locateQueue(SimpleString.of(name));
    // Artemis also finds a queue by ADDRESS::NAME, but the lock of a move needs one name.
    if (queue == null || !queue.getName().toString().equals(name)) {
      throw new RestanteException(
          ErrorCode.NOT_FOUND,
          "Artemis has no queue %s. Use its core name, such as jms.queue.orders."
              .formatted(Identifiers.quote(name)));
    }
    if (EmbeddedBrokers.peerOf(broker, queue).isPresent()) {
      throw new ValidationFailedException(
          "queue",
          "must not be one whose messages wait for another node of the cluster. Start that node, and move them there");
    }
    if (!EmbeddedBrokers.isOfApplications(queue)) {
      throw new ValidationFailedException(
          "queue", "must not be temporary, or a queue of Restante or of Artemis itself");
    }
    if (queue.isNonDestructive()) {
      throw new ValidationFailedException(
          "queue", "must not be non-destructive, because Artemis would keep the moved messages");
    }
    return new ArtemisSource(broker, queue);
  }

  BrokerQueue describe() {
    return BrokerQueue.of(broker, queue);
  }

  @Override
  public long size() {
    return queue.getMessageCount();
  }

  @Override
  public boolean hasConsumer() {
    return queue.getConsumerCount() > 0;
  }

  @Override
  public boolean hasUnsettled() {
    return !await(SETTLE_TIMEOUT, () -> queue.getDeliveringCount() <= 0);
  }

  @Override
  public boolean load(Set<Long> skipped) {
    return await(
        TIMEOUT,
        () -> {
          queue.forceDelivery();
          PagingStore pages = queue.getPagingStore();
          if (pages != null) {
            pages.getExecutor().flush(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
          }
          queue.flushExecutor();
          return !next(1, skipped).isEmpty() || !hasMore(skipped);
        });
  }

  /** The browser shows the messages in memory first, so it reads at most one page. */
  @Override
  public boolean isPausedWithPages() {
    if (!queue.isPaused()) {
      return false;
    }
    queue.flushExecutor();
    Set<Long> inMemory = new HashSet<>();
    synchronized (queue) {
      try (LinkedListIterator<MessageReference> all = queue.iterator()) {
        all.forEachRemaining(reference -> inMemory.add(reference.getMessageID()));
      }
    }
    queue.getScheduledMessages().forEach(reference -> inMemory.add(reference.getMessageID()));
    return hasMore(inMemory);
  }

  /** The pause is not stored, so a crash ends it. */
  @Override
  public void whilePaused(Runnable work) {
    StorageManager journal = broker.getStorageManager();
    boolean wasPaused = queue.isPaused();
    if (!wasPaused) {
      queue.pause();
    }
    try {
      work.run();
      if (!call(() -> journal.waitOnOperations(TIMEOUT.toMillis()))) {
        throw notRemoved();
      }
    } finally {
      if (!wasPaused && !queue.isPersistedPause()) {
        queue.resume();
      }
      // Artemis keeps the pending writes of each thread in a ThreadLocal.
      journal.clearContext();
    }
  }

  @Override
  public List<WaitingMessage> next(int limit, Set<Long> skipped) {
    List<MessageReference> ready = new ArrayList<>();
    synchronized (queue) {
      try (LinkedListIterator<MessageReference> all = queue.iterator()) {
        while (ready.size() < limit && all.hasNext()) {
          MessageReference reference = all.next();
          if (!skipped.contains(reference.getMessageID())) {
            ready.add(reference);
          }
        }
      }
    }
    // To remove a scheduled message, Artemis first scans all ready ones.
    return (ready.isEmpty() ? queue.getScheduledMessages() : ready)
        .stream()
            .filter(reference -> !skipped.contains(reference.getMessageID()))
            .limit(limit)
            .map(this::waiting)
            .toList();
  }

  /** Looks at the messages, because the counter of paged ones is inexact after a crash. */
  @Override
  public boolean hasMore(Set<Long> skipped) {
    return !next(1, skipped).isEmpty() || !browse(message -> skipped.contains(message.coreId()));
  }

  @Override
  public boolean browse(Predicate<WaitingMessage> visitor) {
    queue.flushExecutor();
    try (LinkedListIterator<MessageReference> all = queue.browserIterator()) {
      while (all.hasNext()) {
        if (!visitor.test(waiting(all.next()))) {
          return false;
        }
      }
    } catch (NoSuchElementException expiredJustNow) {
      return false;
    }
    // The browser has shown the scheduled messages of the pages.
    return queue.getScheduledMessages().stream()
        .filter(reference -> !reference.isPaged())
        .map(this::waiting)
        .allMatch(visitor);
  }

  /** Artemis can miss a message that is just becoming due. The next request removes it. */
  @Override
  public void remove(List<WaitingMessage> messages) {
    for (WaitingMessage message : messages) {
      var unused = call(() -> queue.deleteReference(message.coreId()));
    }
  }

  @Override
  public void expire(WaitingMessage message) {
    long id = message.coreId();
    var unused =
        call(
            () -> {
              if (message.deliveryTime() != 0) {
                queue.deliverScheduledMessage(id);
              }
              // In the expiry queue itself, expireReference does nothing.
              MessageReference left =
                  queue.expireReference(id) ? null : queue.removeReferenceWithID(id);
              if (left != null) {
                queue.expire(left, null, false);
              }
              return true;
            });
  }

  private WaitingMessage waiting(MessageReference reference) {
    Message message = reference.getMessage();
    String userId = Objects.toString(message.getUserID(), null);
    return new WaitingMessage(
        reference.getMessageID(),
        id(
            broker.getNodeID() + " " + queue.getName(),
            reference.getMessageID(),
            userId,
            message.getTimestamp()),
        userId == null
            ? null
            : UnicodeText.cut(userId.startsWith("ID:") ? userId : "ID:" + userId, MAX_JMS_ID_BYTES),
        message.getExpiration(),
        reference.getScheduledDeliveryTime(),
        limit -> CoreMessageConverter.toAmqp(reference, limit));
  }

  /**
   * Returns the id in Restante. It is stored, so it must never change. A copied or restored journal
   * uses its core ids again, so the sender's id and time count too.
   */
  static String id(String origin, long coreId, String userId, long timestamp) {
    byte[] hash = Sha256.of(coreId + " " + timestamp + " " + origin + "\n" + userId);
    return "artemis-" + HexFormat.of().formatHex(hash, 0, ID_BYTES);
  }

  private static boolean await(Duration time, BooleanSupplier condition) {
    Deadline deadline = Deadline.in(time);
    while (!condition.getAsBoolean()) {
      if (deadline.isOver() || Thread.currentThread().isInterrupted()) {
        return false;
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    return true;
  }

  private static boolean call(Callable<Boolean> operation) {
    try {
      return operation.call();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw notRemoved();
    } catch (Exception failure) {
      FailureLog.failed("The removal of a message from Artemis", failure);
      throw notRemoved();
    }
  }

  private static RestanteException notRemoved() {
    return new RestanteException(
        ErrorCode.UNKNOWN_OUTCOME,
        "Artemis has not confirmed the removal of messages. See the server's log, and repeat the request.");
  }
}
