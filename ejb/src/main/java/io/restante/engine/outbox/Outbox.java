package io.restante.engine.outbox;

import io.restante.platform.config.RateLimitedLog;
import io.restante.platform.database.AfterCommitAction;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Adds events to the outbox, and ends their attempts, in the current transaction. The transaction
 * must lock outbox rows after all others, except stored answers.
 */
@ApplicationScoped
public class Outbox {
  // The category is released, so it differs from the name of the class.
  private static final Logger LOG = Logger.getLogger("io.restante.outbox.OutboxService");

  private static final RateLimitedLog DEAD_LETTERS =
      new RateLimitedLog(Logger.getLogger("io.restante.outbox.DeadLetterReference"));

  @Inject private OutboxStore store;
  @Inject private OutboxDispatch dispatch;
  @Inject @Any private Instance<OutboxSubjectNames> subjects;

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
    List<OutboxIntent> stored = new ArrayList<>();
    for (OutboxIntent intent : intents) {
      if (intent.coalesceKey() == null || waiting.add(intent.coalesceKey())) {
        stored.add(intent);
      }
    }
    store.insert(stored);
    // The timer publishes the events that are due later.
    if (intents.stream().anyMatch(intent -> !intent.dueAt().isAfter(intent.at()))) {
      publishAfterCommit();
    }
    List<OutboxIntent> dead =
        intents.stream().filter(intent -> intent.type() == OutboxEventType.DEAD_LETTER).toList();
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
    return Set.copyOf(store.lockUnfinished(ids));
  }

  /** Marks events as done that this transaction has locked and carried out. */
  public void done(SortedSet<Long> ids, Instant now) {
    store.markDone(ids, now);
    ended(ids.size());
  }

  /**
   * Stores the results of attempts. Locks their events by ascending id, and then the events that
   * wait with their keys. The caller repeats its transaction after a duplicate key.
   */
  public void finish(List<AttemptResult> results, Instant now) {
    List<OutboxEvent> events =
        store.lock(
            results.stream()
                .map(AttemptResult::eventId)
                .collect(Collectors.toCollection(TreeSet::new)));
    ResultBatch batch =
        new ResultBatch(events, store.lockWaiting(results.stream().map(AttemptResult::key)), now);
    results.forEach(batch::apply);
    save(batch.changed(), now);
    store.bringForward(batch.broughtForward());
    insert(batch.replacements());
  }

  /** Writes locked events whose attempts have ended, and reports the dead ones. */
  void save(Collection<OutboxEvent> events, Instant now) {
    store.save(events);
    insert(events.stream().filter(OutboxEvent::isDead).map(dead -> report(dead, now)).toList());
    ended(events.size());
  }

  private void ended(int attempts) {
    if (attempts > 0) {
      transaction.registerInterposedSynchronization(
          new AfterCommitAction(() -> dispatch.attemptsEnded(attempts)));
    }
  }

  private OutboxIntent report(OutboxEvent dead, Instant now) {
    LOG.warnf(
        "Outbox event %d is dead after its last attempt failed with %s. It can be retried by POST"
            + " /admin/outbox/%d/retry.",
        dead.id(), dead.dead().lastError(), dead.id());
    OutboxSubjectNames.Name subject =
        subjects.stream()
            .filter(each -> each.subjectType().equals(dead.subjectType()))
            .findFirst()
            .map(each -> each.nameOf(dead.subjectId()))
            .orElse(OutboxSubjectNames.Name.NONE);
    return dead.reference(subject).intent(now);
  }
}
