package io.restante.record.service;

import io.restante.engine.command.ParticipantFactory;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.command.UnitOfWorkParticipant;
import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.platform.database.BoundedSweep;
import io.restante.record.WriteOptions;
import io.restante.record.store.CollectionRow;
import io.restante.record.store.CollectionStore;
import io.restante.record.store.RecordEncryption;
import io.restante.record.store.RecordKey;
import io.restante.record.store.RecordRow;
import io.restante.record.store.RecordStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/**
 * Locks the key-value collections of one transaction, reads the records that its commands need, and
 * writes their changes. Later commands of the transaction see the changes of earlier ones.
 */
final class LockedCollections implements UnitOfWorkParticipant {
  /** The most batches of expired records that one transaction removes from a full collection. */
  private static final int MAX_SWEEPS = 20;

  private final CollectionStore store;
  private final RecordStore records;
  private final UnitOfWork work;
  private final Map<Long, CollectionRow> collections = new HashMap<>();
  private final Set<RecordKey> declared = new HashSet<>();
  private final Map<Long, LongSummaryStatistics> declaredSizes = new HashMap<>();
  private final Map<RecordKey, RecordRow> present = new HashMap<>();
  private final Map<RecordKey, RecordStore.WithValue> written = new LinkedHashMap<>();
  private final Set<RecordKey> deleted = new HashSet<>();
  private List<CollectionRow> locked = List.of();

  /** The factory that adds collections to units of work. */
  @ApplicationScoped
  static class Factory implements ParticipantFactory {
    @Inject private CollectionStore store;
    @Inject private RecordStore records;

    @Override
    public ResourceKind kind() {
      return ResourceKind.COLLECTION;
    }

    @Override
    public UnitOfWorkParticipant join(UnitOfWork work) {
      return new LockedCollections(store, records, work);
    }
  }

  private LockedCollections(CollectionStore store, RecordStore records, UnitOfWork work) {
    this.store = store;
    this.records = records;
    this.work = work;
  }

  static LockedCollections of(UnitOfWork work) {
    return work.participant(ResourceKind.COLLECTION, LockedCollections.class);
  }

  /**
   * Declares a record that a command needs.
   *
   * @param valueBytes the size of the value that the command may write, or 0
   */
  void expect(RecordKey id, int valueBytes) {
    declared.add(id);
    if (valueBytes > 0) {
      declaredSizes
          .computeIfAbsent(id.collectionId(), first -> new LongSummaryStatistics())
          .accept(id.key().length() + valueBytes);
    }
  }

  @Override
  public Set<Long> lock(SortedSet<Long> ids, boolean waiting) {
    locked = store.lock(ids, waiting);
    locked.forEach(collection -> collections.put(collection.id(), collection));
    return waiting
        ? Set.of()
        : UnitOfWorkParticipant.skipped(ids, collections.keySet().stream(), store::existing);
  }

  @Override
  public boolean lacks(long id) {
    return !collections.containsKey(id);
  }

  @Override
  public void read() {
    declaredSizes.keySet().retainAll(collections.keySet());
    declaredSizes.forEach(this::makeRoom);
    records.rows(declared).forEach(record -> present.put(record.id(), record));
  }

  /** Makes room before the first command, because a command with a mark must not write. */
  private void makeRoom(long id, LongSummaryStatistics needed) {
    int sweeps = 0;
    while (sweeps < MAX_SWEEPS
        && !collections.get(id).hasRoom(needed.getCount(), needed.getSum())
        && removeExpired(id, BoundedSweep.BATCH_SIZE) == BoundedSweep.BATCH_SIZE) {
      sweeps++;
    }
  }

  /**
   * Deletes up to {@code limit} expired records, and returns their number. Must run before the
   * first write of a record.
   */
  int removeExpired(long id, int limit) {
    CollectionRow collection = collections.get(id);
    if (collection == null
        || collection.inconsistent()
        || !collection.mayHaveExpired(work.time().deletionTime())) {
      return 0;
    }
    List<RecordKey> expired = new ArrayList<>();
    Instant next = null;
    for (RecordRow record : records.byExpiry(collection, limit + 1)) {
      if (expired.size() == limit
          || !record.isExpired(work.time().deletionTime())
          || !collection.includes(record)) {
        next = record.expiresAt();
        break;
      }
      collection = collection.remove(record);
      expired.add(record.id());
      present.remove(record.id());
    }
    records.delete(expired);
    collections.put(id, collection.withFirstExpiry(next));
    return expired.size();
  }

  /**
   * Returns a declared record, unless it has expired. A command calls this before it changes the
   * record. While the clocks differ, none has expired, so that no conditional write replaces it.
   *
   * @throws RestanteException NOT_FOUND if the collection was deleted; RECOVERY_REQUIRED if its
   *     counters are inconsistent
   */
  Optional<RecordRow> find(RecordKey id) {
    Optional.ofNullable(collections.get(id.collectionId()))
        .orElseThrow(NotFoundException::new)
        .requireConsistent();
    return Optional.ofNullable(present.get(id))
        .filter(record -> !record.isExpired(work.time().deletionTime()));
  }

  /** Returns a record that was found, with its value. */
  RecordStore.WithValue withValue(RecordKey id) {
    return written.containsKey(id) ? written.get(id) : records.find(id).orElseThrow();
  }

  /**
   * Creates or replaces a record. Returns its revision.
   *
   * @param digest null unless an inbox writes the record
   */
  long put(RecordKey id, RecordEncryption.Value value, WriteOptions options, byte[] digest) {
    CollectionRow collection = collections.get(id.collectionId());
    RecordRow record =
        new RecordRow(
            id,
            collection.totals().nextRevision(),
            value.bytes(),
            digest,
            work.now(),
            collection.settings().expiry(options, work.time().laterTime()));
    collections.put(collection.id(), collection.store(record, present.get(id)));
    present.put(id, record);
    written.put(id, new RecordStore.WithValue(record, value.encrypted()));
    deleted.remove(id);
    return record.revision();
  }

  void delete(RecordKey id) {
    if (present.containsKey(id)) {
      collections.put(
          id.collectionId(), collections.get(id.collectionId()).remove(present.get(id)));
      present.remove(id);
      written.remove(id);
      deleted.add(id);
    }
  }

  @Override
  public void addToSavepoint(UnitOfWorkSavepoint savepoint, Set<Long> ids) {
    savepoint.keep(collections);
    savepoint.keep(present);
    savepoint.keep(written);
    savepoint.keep(deleted);
  }

  @Override
  public void write() {
    records.delete(deleted);
    records.store(written.values());
    store.save(
        locked.stream()
            .filter(before -> !before.equals(collections.get(before.id())))
            .map(before -> collections.get(before.id()))
            .toList());
  }
}
