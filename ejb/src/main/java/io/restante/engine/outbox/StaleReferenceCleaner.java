package io.restante.engine.outbox;

import io.restante.platform.database.BoundedSweep;
import io.restante.platform.database.FailureLog;
import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.job.RunBudget;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Removes dead-letter references from the broker of this node after their dead letters have gone.
 *
 * <p>A run browses each queue from the place where the last run ended. It continues while it finds
 * stale references, so a large redrive is followed quickly, and many current references cost one
 * batch in each run. It locks no rows. A reference is removed only after the database has shown
 * that it is stale, which it stays. So a crash at any point leaves only work for the next run.
 */
@ApplicationScoped
class StaleReferenceCleaner {
  private static final List<String> KINDS = List.of("ack", "webhook", "inbox", "queue", "group");

  /** A reference stays for this time, so that a monitor of the queue's length notices it. */
  private static final Duration REMOVAL_DELAY = Duration.ofMinutes(1);

  private static final Duration RECEIVE_TIMEOUT = Duration.ofSeconds(1);

  /** The last timestamp that was examined in each queue. */
  private final Map<String, Long> positions = new HashMap<>();

  @Inject private ArtemisBroker broker;
  @Inject private RedriveService deadLetters;
  @Inject private Clock clock;

  @Produces
  MaintenanceTask task() {
    return MaintenanceTask.inBatches("52", "remove stale references", this::remove);
  }

  private synchronized void remove(RunBudget budget) {
    try (JMSContext session = broker.connect(JMSContext.SESSION_TRANSACTED)) {
      List<String> kinds = KINDS;
      do {
        List<String> unfinished = new ArrayList<>();
        for (String kind : kinds) {
          if (removeBatch(session, session.createQueue(OutboxMessages.queueOfDead(kind)))) {
            unfinished.add(kind);
          }
        }
        kinds = unfinished;
      } while (!kinds.isEmpty() && budget.allowsMore());
    } catch (JMSException | JMSRuntimeException failure) {
      FailureLog.failed("Removing stale references to dead letters", failure);
    }
  }

  /** Returns true if the batch had stale references, and more references follow. */
  private boolean removeBatch(JMSContext session, Queue queue) throws JMSException {
    long after = positions.getOrDefault(queue.getQueueName(), 0L);
    String selector =
        "JMSTimestamp > %s AND JMSTimestamp <= %s"
            .formatted(after, clock.instant().minus(REMOVAL_DELAY).toEpochMilli());
    Map<String, DeadLetterReference> found = new HashMap<>();
    boolean more = false;
    int examined = 0;
    try (QueueBrowser browser = session.createBrowser(queue, selector)) {
      for (Enumeration<?> all = browser.getEnumeration(); !more && all.hasMoreElements(); ) {
        Message message = (Message) all.nextElement();
        // A batch does not end among equal timestamps, because the next one begins after them.
        more = ++examined > BoundedSweep.BATCH_SIZE && message.getJMSTimestamp() > after;
        if (!more) {
          after = Math.max(after, message.getJMSTimestamp());
          collect(message, found);
        }
      }
    }
    found.values().retainAll(found.isEmpty() ? Set.of() : deadLetters.stale(found.values()));
    take(session, queue, found.keySet());
    positions.put(queue.getQueueName(), more ? after : 0);
    return more && !found.isEmpty();
  }

  private static void collect(Message message, Map<String, DeadLetterReference> found)
      throws JMSException {
    try {
      found.put(message.getJMSMessageID(), OutboxMessages.reference(message));
    } catch (IllegalArgumentException noReference) {
      // An administrator has moved another message to this queue. It stays.
    }
  }

  private static void take(JMSContext session, Queue queue, Set<String> ids) {
    if (ids.isEmpty()) {
      return;
    }
    String selector =
        ids.stream()
            .map(id -> id.replace("'", "''"))
            .collect(Collectors.joining("', '", "JMSMessageID IN ('", "')"));
    try (JMSConsumer consumer = session.createConsumer(queue, selector)) {
      int left = ids.size();
      while (left > 0 && consumer.receive(RECEIVE_TIMEOUT.toMillis()) != null) {
        left--;
      }
      session.commit();
    }
  }
}
