package io.restante.record.service;

import io.restante.engine.resource.NameRange;
import io.restante.platform.time.ExpiryClock;
import io.restante.platform.time.ForExpiry;
import io.restante.record.CollectionAddress;
import io.restante.record.StoredRecord;
import io.restante.record.store.CollectionRow;
import io.restante.record.store.CollectionStore;
import io.restante.record.store.RecordEncryption;
import io.restante.record.store.RecordKey;
import io.restante.record.store.RecordRow;
import io.restante.record.store.RecordStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads collections and records without locks. Callers have checked the grants. */
@Stateless
@TransactionAttribute(TransactionAttributeType.SUPPORTS)
public class RecordReader {
  @Inject private CollectionStore collections;
  @Inject private RecordStore records;
  @Inject private RecordEncryption encryption;
  @Inject @ForExpiry private Clock clock;
  @Inject private ExpiryClock expiryClock;

  /** Returns a record, unless it has expired. */
  public Optional<StoredRecord> get(RecordKey id) {
    return records
        .find(id)
        .filter(found -> !found.row().isExpired(clock.instant()))
        .map(
            found ->
                new StoredRecord(
                    id.key(),
                    found.row().revision(),
                    found.row().updatedAt(),
                    found.row().expiresAt(),
                    encryption.decrypt(found),
                    null));
  }

  public List<RecordRow> page(RecordKey after, NameRange keys, int limit) {
    return records.page(after, keys, limit);
  }

  /** Reads outside the caller's transaction, whose snapshot may be old. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public Optional<CollectionRow> collection(CollectionAddress address) {
    return collections.find(address);
  }

  public Map<CollectionAddress, CollectionRow> collections(Collection<Long> ids) {
    return collections.read(ids);
  }

  public List<Long> withExpired(long after, int limit) {
    return collections.withExpired(after, expiryClock.deletionTime(), limit);
  }
}
