package io.restante.topic.store;

import io.restante.engine.prepared.SendReservations;
import io.restante.engine.resource.RetiredSequenceStore;
import io.restante.platform.database.BulkUpdate;
import io.restante.platform.database.RowLock;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.entity.EntityLookup;
import io.restante.topic.EventFilter;
import io.restante.topic.TopicAddress;
import io.restante.topic.TopicSettings;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.TypedQuery;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Tables {@code topic} and {@code topic_counter}. {@link EventStore} has the events.
 *
 * <p>Each transaction that publishes or removes events locks the counters of the topic first, by
 * ascending id. Reads lock nothing.
 */
@ApplicationScoped
public class TopicStore {
  /**
   * Draws the number of the transaction after the row was locked. So it rises with the positions of
   * each topic.
   */
  private static final RowLock<Locked> LOCK =
      new RowLock<>(
          SqlStatement.columns("c", TopicCounters.COLUMNS)
              + ", "
              + SqlStatement.columns("t", Topic.COLUMNS)
              + ", NEXTVAL(topic_transaction), c.prepared",
          "topic_counter c",
          "c.topic_id",
          " STRAIGHT_JOIN topic t FORCE INDEX (PRIMARY) ON t.id = c.topic_id",
          row ->
              new Locked(
                  TopicCounters.read(row),
                  new Topic(row),
                  row.number(),
                  new SendReservations(row.text())));

  private static final SqlStatement COUNTERS =
      new SqlStatement(
          "SELECT "
              + String.join(", ", TopicCounters.COLUMNS)
              + " FROM topic_counter c JOIN topic t ON t.id = c.topic_id WHERE c.topic_id = ?");

  private static final SqlStatement CREATE_COUNTERS =
      new SqlStatement(
          "INSERT INTO topic_counter (topic_id, generation, first_position, next_position,"
              + " total_events, total_bytes, removed_events, removed_bytes, last_published_at,"
              + " bodies_from, events_from, latest_events, latest_bytes)"
              + " VALUES (?, 1, ?, ?, 0, 0, 0, 0, ?, 1, 1, 0, 0)");

  private static final BulkUpdate SAVE_COUNTERS =
      new BulkUpdate(
          "topic_counter c",
          """
          topic_id BIGINT
          first_position BIGINT
          next_position BIGINT
          total_events BIGINT
          total_bytes BIGINT
          removed_events BIGINT
          removed_bytes BIGINT
          last_published_at DATETIME(3)
          generation BIGINT
          latest_events BIGINT
          latest_bytes BIGINT
          """);

  @PersistenceContext private EntityManager entities;
  @Inject private RetiredSequenceStore retired;
  @Inject private EventStore events;

  /**
   * A locked topic.
   *
   * @param transaction the number of the transaction, for the events that it publishes
   */
  public record Locked(
      TopicCounters counters, Topic topic, long transaction, SendReservations reservations) {}

  public void add(TopicAddress address, Topic topic, Instant now) {
    entities.persist(topic);
    entities.flush();
    long first = retired.lock(List.of(address)).getOrDefault(address, 0L) + 1;
    CREATE_COUNTERS.execute(entities, topic.id(), first, first, now);
  }

  /** Returns a topic by its name, read without a lock. */
  public Optional<TopicEntry> find(TopicAddress address) {
    return entries("where d.name = :domain and t.name = :topic")
        .setParameter("domain", address.domain())
        .setParameter("topic", address.topic())
        .getResultStream()
        .findFirst();
  }

  /** Returns the entries of those topics that exist, read without a lock. */
  public List<TopicEntry> entries(Collection<Long> ids) {
    return entries("where t.id in :ids").setParameter("ids", ids).getResultList();
  }

  /** Returns a topic, read without a lock unless this transaction has locked it. */
  public Optional<Topic> topic(long id) {
    return Optional.ofNullable(EntityLookup.find(entities, Topic.class, id));
  }

  /** Returns the counters of a topic, read without a lock unless this transaction has locked it. */
  public Optional<TopicCounters> counters(long id) {
    return COUNTERS.list(entities, TopicCounters::read, id).stream().findFirst();
  }

  /**
   * Locks topics by ascending id. Topics that do not exist are left out.
   *
   * @param waiting whether to wait for topics that another transaction has locked. If false, they
   *     are left out
   */
  public List<Locked> lock(SortedSet<Long> ids, boolean waiting) {
    return LOCK.lock(entities, ids, waiting);
  }

  /** Locks a topic to change it. Returns nothing if it does not exist. */
  public Optional<Topic> lockToChange(long id) {
    return lock(new TreeSet<>(List.of(id)), true).isEmpty()
        ? Optional.empty()
        : Optional.of(EntityLookup.find(entities, Topic.class, id));
  }

  /** Returns true if a prepared commit publishes to a locked topic. */
  public boolean hasReservations(long id) {
    return LOCK.read(entities, List.of(id)).stream()
        .anyMatch(topic -> !topic.reservations().isEmpty());
  }

  /** Returns the settings of a locked topic. */
  public TopicSettings settings(long id) {
    return EntityLookup.find(entities, Topic.class, id).settings();
  }

  /**
   * Requires that a locked topic has the headers of a filter for all events above a checkpoint. See
   * {@link FilterHeaders#requireStored}.
   */
  public void requireFilterable(long id, EventFilter filter, long checkpoint) {
    if (!filter.headers().isEmpty()) {
      long first =
          events.firstFrom(id, checkpoint + 1).map(EventTotals::position).orElse(Long.MAX_VALUE);
      EntityLookup.find(entities, Topic.class, id).filterHeaders().requireStored(filter, first);
    }
  }

  /** Returns the ids of those topics that exist, read without a lock. */
  public List<Long> existing(Collection<Long> ids) {
    return LOCK.existing(entities, ids);
  }

  public void save(Collection<TopicCounters> changed) {
    SAVE_COUNTERS.run(entities, changed, TopicCounters::counterValues);
  }

  /**
   * Deletes a locked topic. Its counters stay until the maintenance task has deleted the events.
   */
  public void delete(Topic topic) {
    entities.remove(topic);
    entities.flush();
  }

  private TypedQuery<TopicEntry> entries(String where) {
    return entities.createQuery(
        "select new io.restante.topic.store.TopicEntry(t.id,"
            + " new io.restante.topic.TopicAddress(d.name, t.name), t.protection)"
            + " from Topic t join Domain d on d.id = t.domainId "
            + where,
        TopicEntry.class);
  }
}
