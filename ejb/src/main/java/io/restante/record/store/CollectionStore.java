package io.restante.record.store;

import io.restante.access.Protection;
import io.restante.platform.database.BulkUpdate;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.RowLock;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.TimeIndex;
import io.restante.platform.database.entity.EntityLookup;
import io.restante.record.CollectionAddress;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Stores the settings and counters of key-value collections, in table {@code collection}. Each
 * transaction that changes records locks the rows of their collections first, by ascending id.
 * Reads lock nothing.
 */
@ApplicationScoped
public class CollectionStore {
  private static final RowLock<CollectionRow> LOCK =
      new RowLock<>(CollectionRow.COLUMNS, "collection r", "r.id", "", CollectionRow::read);
  private static final SqlStatement FIND =
      new SqlStatement(
          "SELECT "
              + CollectionRow.COLUMNS
              + " FROM collection r JOIN domain d ON d.id = r.domain_id"
              + " WHERE d.name = ? AND r.name = ?");
  private static final SqlStatement BY_IDS =
      new SqlStatement(
          "SELECT d.name, r.name, "
              + CollectionRow.COLUMNS
              + " FROM JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k"
              + " STRAIGHT_JOIN collection r FORCE INDEX (PRIMARY) ON r.id = k.id"
              + " STRAIGHT_JOIN domain d FORCE INDEX (PRIMARY) ON d.id = r.domain_id");

  /** The times at which the next records of consistent collections expire. */
  public static final TimeIndex FIRST_EXPIRIES =
      TimeIndex.searchedBy(
          "SELECT first_expiry FROM collection WHERE first_expiry BETWEEN ? AND ?"
              + " AND inconsistent_since IS NULL ORDER BY first_expiry LIMIT 1");

  private static final SqlStatement WITH_EXPIRED =
      new SqlStatement(
          "SELECT id FROM collection WHERE id > ? AND first_expiry <= ?"
              + " AND inconsistent_since IS NULL ORDER BY id LIMIT ?");
  private static final BulkUpdate SAVE =
      new BulkUpdate(
          "collection c",
          """
          id BIGINT
          record_count BIGINT
          record_bytes BIGINT
          next_revision BIGINT
          first_expiry DATETIME(3)
          """);
  private static final SqlStatement CONTINUE_AFTER =
      new SqlStatement("UPDATE collection SET next_revision = ? + 1 WHERE id = ?");

  private static final SqlStatement DELETE_RECORDS =
      new SqlStatement("DELETE FROM record WHERE collection_id = ?");

  @PersistenceContext private EntityManager entities;

  public void add(
      long domainId, String name, CollectionSettings settings, Protection protection, Instant now) {
    RecordCollection collection = new RecordCollection(domainId, name, now);
    collection.change(settings, protection);
    entities.persist(collection);
    entities.flush();
  }

  /** Lets a collection that this transaction has added begin after a revision. */
  public void continueAfter(long id, long revision) {
    CONTINUE_AFTER.execute(entities, revision, id);
  }

  /** Changes the settings of a locked collection. */
  public void change(long id, CollectionSettings settings, Protection protection) {
    EntityLookup.find(entities, RecordCollection.class, id).change(settings, protection);
    entities.flush();
  }

  public Optional<CollectionRow> find(CollectionAddress address) {
    return FIND.list(entities, CollectionRow::read, address.domain(), address.collection()).stream()
        .findFirst();
  }

  /** Returns the ids of those collections that exist. */
  public List<Long> existing(Collection<Long> ids) {
    return LOCK.existing(entities, ids);
  }

  /** Returns those collections that exist. */
  public Map<CollectionAddress, CollectionRow> read(Collection<Long> ids) {
    return BY_IDS
        .list(
            entities,
            row ->
                Map.entry(new CollectionAddress(row.text(), row.text()), CollectionRow.read(row)),
            JsonList.ofIds(ids))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Returns the next ids of consistent collections that may have expired records. */
  public List<Long> withExpired(long after, Instant now, int limit) {
    return WITH_EXPIRED.list(entities, ResultRow::number, after, now, limit);
  }

  /** Locks collections: see {@link RowLock#lock}. */
  public List<CollectionRow> lock(SortedSet<Long> ids, boolean waiting) {
    return LOCK.lock(entities, ids, waiting);
  }

  /** Locks a collection. Returns nothing if it does not exist. */
  public Optional<CollectionRow> lock(long id) {
    return lock(new TreeSet<>(List.of(id)), true).stream().findFirst();
  }

  /** Stores the counters of locked collections. */
  public void save(Collection<CollectionRow> changed) {
    SAVE.run(entities, changed, CollectionRow::counterValues);
  }

  /** Deletes a locked collection and its records. */
  public void delete(long id) {
    DELETE_RECORDS.execute(entities, id);
    entities.remove(EntityLookup.find(entities, RecordCollection.class, id));
    entities.flush();
  }
}
