package io.restante.engine.outbox;

import io.restante.platform.config.RateLimitedLog;
import io.restante.platform.database.AfterCommitAction;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Adds events to the outbox, and marks events as done, in the current transaction. The transaction
 * must lock outbox rows after all others, except stored answers.
 */
@ApplicationScoped
public class Outbox {
  private static final RateLimitedLog DEAD_LETTERS =
      new RateLimitedLog(Logger.getLogger("io.restante.outbox.DeadLetterReference"));

  @Inject private OutboxStore store;
  @Inject private OutboxDispatch dispatch;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry transaction;

  /**
   * Stores intents, and publishes them after the commit. If an event with the same coalesce key is
   * already waiting, it is locked until this transaction ends, and no second one is stored. So the
   * waiting event is published only after this transaction is committed.
   */
  public void insert(Collection<OutboxIntent> intents) {
    if (intents.isEmpty()) {
      return;
    }
    Set<String> waiting = store.lockWaiting(intents.stream().map(OutboxIntent::coalesceKey));
    store.insert(intents.stream().filter(intent -> !intent.isAmong(waiting)).toList());
    // The timer publishes the events that are due later.
    if (intents.stream().anyMatch(intent -> !intent.dueAt().isAfter(intent.at()))) {
      publishAfterCommit();
    }
    List<OutboxIntent> dead =
        intents.stream().filter(intent -> intent.type() == EventType.DEAD_LETTER).toList();
    if (!dead.isEmpty()) {
      transaction.registerInterposedSynchronization(
          new AfterCommitAction(() -> dead.forEach(Outbox::log)));
    }
  }

  private static void log(OutboxIntent intent) {
    DeadLetterReference letter = DeadLetterReference.ofJson(intent.detail());
    DEAD_LETTERS.warn(letter.domain() + "/" + letter.resource(), letter::sentence);
  }

  /** Publishes the events that this transaction makes due, after the commit. */
  void publishAfterCommit() {
    transaction.registerInterposedSynchronization(new AfterCommitAction(dispatch::publishSoon));
  }

  /** Locks events, and returns those that are not finished. Waits for other transactions. */
  public Set<Long> lockOpen(SortedSet<Long> ids) {
    return store.lock(ids).stream()
        .filter(OutboxEvent::isOpen)
        .map(OutboxEvent::id)
        .collect(Collectors.toSet());
  }

  /** Marks events as done that this transaction has locked and carried out. */
  public void done(SortedSet<Long> ids, Instant now) {
    ids.forEach(id -> store.locked(id).done(now));
  }
}
