package io.restante.topic.group.store;

import io.restante.error.NotFoundException;
import io.restante.platform.database.BulkUpdate;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.RowLock;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.entity.EntityLookup;
import io.restante.topic.EventFilter;
import io.restante.topic.GroupAddress;
import jakarta.enterprise.context.ApplicationScoped;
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
 * Stores consumer groups: their settings in table {@code topic_group}, and their positions and
 * counters in {@code topic_progress}. Each transaction that changes a group or its {@link
 * UnfinishedEvent}s locks the row in {@code topic_progress} first, by ascending id.
 */
@ApplicationScoped
public class GroupStore {
  private static final String GROUP =
      " STRAIGHT_JOIN topic_group r FORCE INDEX (PRIMARY) ON r.id = p.group_id";

  private static final RowLock<StoredGroup> LOCK =
      new RowLock<>(
          StoredGroup.COLUMNS, "topic_progress p", "p.group_id", GROUP, StoredGroup::read);

  private static final SqlStatement IDLE =
      new SqlStatement(
          "SELECT "
              + StoredGroup.COLUMNS
              + " FROM topic_progress p FORCE INDEX (PRIMARY)"
              + GROUP
              + " WHERE p.group_id > ? AND p.received_at <= ? AND p.pause IS NULL AND r.filter <> ?"
              + " AND p.issued + 1 < (SELECT c.next_position FROM topic_counter c"
              + " WHERE c.topic_id = p.topic_id) ORDER BY p.group_id LIMIT ?");

  private static final SqlStatement READ =
      new SqlStatement(
          "SELECT "
              + StoredGroup.COLUMNS
              + " FROM topic_progress p"
              + GROUP
              + " WHERE p.group_id = ?");

  private static final SqlStatement CREATE_PROGRESS =
      new SqlStatement(
          "INSERT INTO topic_progress (group_id, topic_id, generation, checkpoint, issued,"
              + " unfinished, delivered, oldest_number, next_fence, first_due, dead_letters,"
              + " arrivals, replay_from, occupied, received_at)"
              + " VALUES (?, ?, 1, ?, ?, 0, 0, 0, 1, ?, 0, 0, 0, 0, ?)");

  private static final BulkUpdate SAVE =
      new BulkUpdate(
          "topic_progress p",
          """
          group_id BIGINT
          generation BIGINT
          pause VARCHAR(16) CHARACTER SET ascii
          checkpoint BIGINT
          issued BIGINT
          unfinished BIGINT
          delivered BIGINT
          oldest_number BIGINT
          next_fence BIGINT
          first_due DATETIME(3)
          dead_letters BIGINT
          arrivals BIGINT
          replay_from BIGINT
          received_at DATETIME(3)
          occupied BIGINT
          finished_events BIGINT
          parked_events BIGINT
          """);

  /** {@link DeliveryWindow#needsAfter} of a progress {@code p}. */
  public static final String NEEDS_AFTER =
      "IF(p.replay_from = 0, p.checkpoint, LEAST(p.checkpoint, p.replay_from - 1))";

  private static final SqlStatement NEEDED =
      new SqlStatement(
          "SELECT "
              + NEEDS_AFTER
              + " AS needs, r.name"
              + " FROM topic_progress p FORCE INDEX (topic_progress_topic)"
              + GROUP
              + " WHERE p.topic_id = ? AND "
              + NEEDS_AFTER
              + " >= ? ORDER BY needs, p.group_id LIMIT 1");

  private static final SqlStatement WITH_HEADER =
      new SqlStatement(
          "SELECT g.name FROM topic_group g WHERE g.topic_id = ?"
              + " AND JSON_CONTAINS(JSON_KEYS(g.filter, '$.headers'), JSON_QUOTE(?)) LIMIT 1");

  private static final SqlStatement IDS =
      new SqlStatement("SELECT g.id FROM topic_group g WHERE g.topic_id = ?");

  private static final RowLock<Long> LOCK_ONLY =
      new RowLock<>("p.generation", "topic_progress p", "p.group_id", "", ResultRow::number);

  private static final SqlStatement COUNT =
      new SqlStatement("SELECT COUNT(*) FROM topic_group g WHERE g.topic_id = ?");

  private static final SqlStatement LAST_ID =
      new SqlStatement("SELECT COALESCE(MAX(g.id), 0) FROM topic_group g WHERE g.topic_id = ?");

  @PersistenceContext private EntityManager entities;

  /**
   * A group that needs the events after its checkpoint, or after an earlier position during a
   * replay.
   */
  public record RetentionHold(long checkpoint, String group) {}

  /** Creates a group that begins after a position. */
  public void add(Group group, long checkpoint, Instant now) {
    entities.persist(group);
    entities.flush();
    CREATE_PROGRESS.execute(
        entities, group.id(), group.topicId(), checkpoint, checkpoint, now, now);
  }

  /** Returns a group by its name, read without a lock. */
  public Optional<GroupEntry> find(GroupAddress address) {
    return entries("where d.name = :domain and t.name = :topic and g.name = :group")
        .setParameter("domain", address.domain())
        .setParameter("topic", address.topic().topic())
        .setParameter("group", address.group())
        .getResultStream()
        .findFirst();
  }

  /** Returns the entries of those groups that exist, read without a lock. */
  public List<GroupEntry> entries(Collection<Long> ids) {
    return entries("where g.id in :ids").setParameter("ids", ids).getResultList();
  }

  /**
   * Returns a group, read without a lock.
   *
   * @throws NotFoundException if the group was deleted
   */
  public StoredGroup read(long id) {
    if (entities.isJoinedToTransaction()) {
      entities.flush();
    }
    return READ.list(entities, StoredGroup::read, id).stream()
        .findFirst()
        .orElseThrow(NotFoundException::new);
  }

  /**
   * Returns running groups with a filter and with events to examine, which had no receive since a
   * time.
   */
  public List<StoredGroup> idleWithFilter(long afterId, Instant since, int limit) {
    return IDLE.list(
        entities, StoredGroup::read, afterId, since, Group.json(EventFilter.ALL), limit);
  }

  public Optional<Group> group(long id) {
    return Optional.ofNullable(EntityLookup.find(entities, Group.class, id));
  }

  /**
   * Locks groups by ascending id. Groups that do not exist are left out.
   *
   * @param waiting whether to wait for groups that another transaction has locked. If false, they
   *     are left out
   */
  public List<StoredGroup> lock(SortedSet<Long> ids, boolean waiting) {
    return LOCK.lock(entities, ids, waiting);
  }

  public Optional<StoredGroup> lock(long id) {
    return lock(new TreeSet<>(List.of(id)), true).stream().findFirst();
  }

  /**
   * Locks all groups of a locked topic by ascending id. The deletion of the topic would lock them
   * by name.
   *
   * <p>It locks by the primary key. A lock by the index of topics would take the index entry before
   * the row, and deadlock with the deletion of a group.
   *
   * @return the ids of the groups
   */
  public List<Long> lockAll(long topicId) {
    List<Long> ids = IDS.list(entities, ResultRow::number, topicId);
    LOCK_ONLY.lock(entities, new TreeSet<>(ids), true);
    return ids;
  }

  /** Returns the ids of those groups that exist, read without a lock. */
  public List<Long> existing(Collection<Long> ids) {
    return LOCK.existing(entities, ids);
  }

  public void save(Collection<GroupProgress> changed) {
    SAVE.run(entities, changed, GroupProgress::counterValues);
  }

  /**
   * Returns the group that needs the oldest events of a topic. Groups that have lost events are
   * left out: they need a seek.
   */
  public Optional<RetentionHold> oldestNeed(long topicId, long firstPosition) {
    return NEEDED
        .list(
            entities,
            row -> new RetentionHold(row.number(), row.text()),
            topicId,
            firstPosition - 1)
        .stream()
        .findFirst();
  }

  /** Returns the name of a group whose filter has a header. */
  public Optional<String> anyWithHeader(long topicId, String header) {
    return WITH_HEADER.list(entities, ResultRow::text, topicId, header).stream().findFirst();
  }

  public long count(long topicId) {
    return COUNT.list(entities, ResultRow::number, topicId).get(0);
  }

  /** Returns the id of the newest group of a topic, or 0. A later group gets a higher one. */
  public long lastId(long topicId) {
    return LAST_ID.list(entities, ResultRow::number, topicId).get(0);
  }

  /** Deletes a locked group with all its rows. */
  public void delete(long id) {
    entities
        .createQuery("delete from Group g where g.id = :id")
        .setParameter("id", id)
        .executeUpdate();
  }

  private TypedQuery<GroupEntry> entries(String where) {
    return entities.createQuery(
        "select new io.restante.topic.group.store.GroupEntry(g.id, g.topicId,"
            + " new io.restante.topic.GroupAddress("
            + "new io.restante.topic.TopicAddress(d.name, t.name), g.name))"
            + " from Group g join Topic t on t.id = g.topicId join Domain d on d.id = t.domainId "
            + where,
        GroupEntry.class);
  }
}
