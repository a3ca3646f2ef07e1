package io.restante.topic.administration;

import io.restante.platform.database.BoundedSweep;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.time.ExpiryClock;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicSettings;
import io.restante.topic.service.TopicTruncation;
import io.restante.topic.store.EventStore;
import io.restante.topic.store.TopicCounters;
import io.restante.topic.store.TopicStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Removes events that are older than {@code retainSeconds} of their topic and that no group needs.
 * A transaction locks the counters of its topics and updates them, however many events it removes.
 * With {@code latestPerKey}, it removes up to 500 events and copies the latest ones. A crash undoes
 * both.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class TopicRetention {
  /** A shared transaction copies at most this number of latest events for each topic. */
  private static final int SHARED_LIMIT = 8;

  private static final SqlStatement WITH_OLD_EVENTS =
      new SqlStatement(
          """
          SELECT t.id FROM topic t FORCE INDEX (PRIMARY)
            STRAIGHT_JOIN topic_counter c FORCE INDEX (PRIMARY) ON c.topic_id = t.id
            WHERE t.id > ? AND t.retain_seconds > 0 AND c.inconsistent_since IS NULL
              AND c.total_events > c.removed_events AND (
                SELECT e.published_at FROM topic_event e FORCE INDEX (PRIMARY)
                  WHERE e.topic_id = c.topic_id AND e.position >= c.first_position
                  ORDER BY e.position LIMIT 1) <= ? - INTERVAL t.retain_seconds SECOND
            ORDER BY t.id LIMIT ?
          """);

  private static final SqlStatement WITH_PIN =
      new SqlStatement(
          "SELECT t.id FROM topic t FORCE INDEX (PRIMARY)"
              + " WHERE t.id > ? AND t.pin_seconds > 0 ORDER BY t.id LIMIT ?");

  @PersistenceContext private EntityManager entities;
  @Inject private TopicStore topics;
  @Inject private EventStore events;
  @Inject private TopicTruncation truncation;
  @Inject private Clock clock;
  @Inject private ExpiryClock expiryClock;

  /**
   * Returns topics with old events, by ascending id.
   *
   * @param after the last id of the page before, or 0
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<Long> topicsWithOldEvents(long after, int limit) {
    return WITH_OLD_EVENTS.list(
        entities, ResultRow::number, after, expiryClock.deletionTime(), limit);
  }

  /**
   * Returns topics with {@code pinSeconds}, by ascending id.
   *
   * @param after the last id of the page before, or 0
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<Long> topicsWithPinSeconds(long after, int limit) {
    return WITH_PIN.list(entities, ResultRow::number, after, limit);
  }

  /**
   * Returns the group that needs the oldest event, if that is older than half of {@code
   * pinSeconds}.
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public Optional<GroupAddress> groupAtRisk(long topicId) {
    long seconds = topics.topic(topicId).map(topic -> topic.settings().pinSeconds()).orElse(0L);
    return topics
        .counters(topicId)
        .flatMap(truncation::neededBy)
        .filter(
            need -> seconds > 0 && !need.since().plusSeconds(seconds / 2).isAfter(clock.instant()))
        .flatMap(
            need ->
                topics.entries(List.of(topicId)).stream()
                    .findFirst()
                    .map(topic -> new GroupAddress(topic.address(), need.group())));
  }

  /**
   * Removes old events of several topics, and does not wait for their locks. Returns the topics
   * that need transactions of their own: the locked ones, and those with more to do.
   */
  public List<Long> removeOldTogether(List<Long> topicIds) {
    SortedSet<Long> left = new TreeSet<>(topicIds);
    for (TopicStore.Locked locked : topics.lock(left, false)) {
      if (!removeOld(locked, SHARED_LIMIT)) {
        left.remove(locked.counters().topicId());
      }
    }
    return List.copyOf(left);
  }

  /** Removes old events of a topic. Returns true if another transaction should continue. */
  public boolean removeOld(long topicId) {
    return topics.lock(new TreeSet<>(List.of(topicId)), true).stream()
        .anyMatch(locked -> removeOld(locked, BoundedSweep.BATCH_SIZE));
  }

  private boolean removeOld(TopicStore.Locked locked, int limit) {
    TopicCounters before = locked.counters();
    TopicSettings settings = locked.topic().settings();
    if (settings.retainSeconds() == 0 || before.isInconsistent()) {
      return false;
    }
    long old =
        events.publishedUntil(
            before, expiryClock.deletionTime().minusSeconds(settings.retainSeconds()));
    long through = truncation.limit(before, settings, old).through();
    TopicCounters after = truncation.remove(before, settings, through, limit);
    if (after.equals(before)) {
      return false;
    }
    topics.save(List.of(after));
    return after.firstPosition() <= through;
  }
}
