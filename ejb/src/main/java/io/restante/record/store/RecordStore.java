package io.restante.record.store;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.resource.NameRange;
import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.time.ForExpiry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Stores the key-value records of collections. Table {@code record} is clustered by collection and
 * key, with an index of each collection's expiry times. Transactions write it after they have
 * locked the collection ({@link CollectionStore}).
 */
@ApplicationScoped
public class RecordStore {
  private static final String SELECT =
      "SELECT r.collection_id, r.record_key, r.revision, r.value_bytes, r.digest, r.updated_at,"
          + " r.expires_at";
  private static final String BY_KEYS =
      """
       FROM JSON_TABLE(?, '$[*]' COLUMNS (
        collection_id BIGINT PATH '$[0]',
        record_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[1]')) k
        STRAIGHT_JOIN record r FORCE INDEX (PRIMARY)
          ON r.collection_id = k.collection_id AND r.record_key = k.record_key
      """;
  private static final SqlStatement ROWS = new SqlStatement(SELECT + BY_KEYS);
  private static final SqlStatement DELETE = new SqlStatement("DELETE r" + BY_KEYS);
  private static final SqlStatement FIND =
      new SqlStatement(
          SELECT
              + ", r.encryption_key, r.value FROM record r"
              + " WHERE r.collection_id = ? AND r.record_key = ?");
  private static final SqlStatement PAGE =
      new SqlStatement(
          SELECT
              + " FROM record r FORCE INDEX (PRIMARY) WHERE r.collection_id = ?"
              + " AND r.record_key > ? AND r.record_key >= ? AND r.record_key < ?"
              + " AND (r.expires_at IS NULL OR r.expires_at > ?) ORDER BY r.record_key LIMIT ?");
  private static final SqlStatement BY_EXPIRY =
      new SqlStatement(
          SELECT
              + " FROM record r FORCE INDEX (record_expiry)"
              + " WHERE r.collection_id = ? AND r.expires_at >= ? ORDER BY r.expires_at LIMIT ?");
  private static final SqlStatement REPLACE_VALUE =
      new SqlStatement(
          "UPDATE record SET encryption_key = ?, value = ?"
              + " WHERE collection_id = ? AND record_key = ?");
  private static final BulkInsert<WithValue> STORE =
      BulkInsert.into(
              "record",
              List.of(
                  "collection_id",
                  "record_key",
                  "revision",
                  "value_bytes",
                  "digest",
                  "updated_at",
                  "expires_at",
                  "encryption_key",
                  "value"),
              RecordStore::bind)
          .orUpdate(
              "revision",
              "value_bytes",
              "digest",
              "updated_at",
              "expires_at",
              "encryption_key",
              "value");

  @PersistenceContext private EntityManager entities;
  @Inject @ForExpiry private Clock clock;

  /** A record with its encrypted value. */
  public record WithValue(RecordRow row, EncryptedBody value) {}

  /** Returns the records that have rows, also the expired ones. */
  public List<RecordRow> rows(Collection<RecordKey> keys) {
    return keys.isEmpty()
        ? List.of()
        : ROWS.list(entities, RecordRow::read, JsonList.of(keys, RecordKey::writeTo));
  }

  /** Returns a record, also an expired one. */
  public Optional<WithValue> find(RecordKey id) {
    return FIND
        .list(
            entities,
            row -> new WithValue(RecordRow.read(row), EncryptedBody.of(row)),
            id.collectionId(),
            id.key())
        .stream()
        .findFirst();
  }

  /** Returns the next records that have not expired, in the order of their keys. */
  public List<RecordRow> page(RecordKey after, NameRange keys, int limit) {
    return PAGE.list(
        entities,
        RecordRow::read,
        after.collectionId(),
        after.key(),
        keys.lowest(),
        keys.end(),
        clock.instant(),
        limit);
  }

  /** Returns the records that expire first. */
  public List<RecordRow> byExpiry(CollectionRow collection, int limit) {
    return BY_EXPIRY.list(
        entities, RecordRow::read, collection.id(), collection.firstExpiry(), limit);
  }

  /** Inserts or replaces records. */
  public void store(Collection<WithValue> records) {
    STORE.run(entities, records);
  }

  public void delete(Collection<RecordKey> keys) {
    if (!keys.isEmpty()) {
      DELETE.execute(entities, JsonList.of(keys, RecordKey::writeTo));
    }
  }

  /** Stores the same value with another encryption key. */
  void replaceValue(RecordKey id, EncryptedBody value) {
    REPLACE_VALUE.execute(
        entities, value.encryptionKey(), value.bytes(), id.collectionId(), id.key());
  }

  private static void bind(WithValue record, PreparedStatement parameters) throws SQLException {
    RecordRow row = record.row();
    parameters.setLong(1, row.id().collectionId());
    parameters.setString(2, row.id().key());
    parameters.setLong(3, row.revision());
    parameters.setInt(4, row.valueBytes());
    parameters.setBytes(5, row.digest());
    parameters.setObject(6, BulkInsert.utc(row.updatedAt()));
    parameters.setObject(7, BulkInsert.utc(row.expiresAt()));
    parameters.setLong(8, record.value().encryptionKey());
    parameters.setBytes(9, record.value().bytes());
  }
}
