package io.restante.mailbox.store;

import io.restante.database.BulkInsert;
import io.restante.database.FirstEntries;
import io.restante.database.JsonList;
import io.restante.database.Row;
import io.restante.database.Sql;
import io.restante.database.TimeIndex;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tables {@code envelope} (clustered by mailbox and sequence, unique by identity, indexed by
 * expiry) and {@code tombstone} (clustered by identity, indexed by finalization). {@link
 * PendingStore} reads the envelopes in their order.
 *
 * <p>Transactions read and write them after they have locked the mailbox ({@link MailboxStore}).
 * Pruning deletes tombstones without this lock. The statements bypass Hibernate's mapping, but use
 * its session and transaction (ADR 22). Each handles all envelopes of the transaction. Their keys
 * are one JSON parameter (ADR 11).
 */
@ApplicationScoped
public class EnvelopeStore {
  private static final Sql FIND =
      new Sql(
          "SELECT "
              + Sql.columns("t", Tombstone.COLUMNS)
              + ", "
              + Sql.columns("e", EnvelopeHead.COLUMNS)
              + ", IF(k.with_body AND e.body_bytes <= ?, e.body, NULL)"
              + " FROM JSON_TABLE(?, '$[*]' COLUMNS ( "
              + Identity.JSON_COLUMNS
              + """
              , with_body BOOLEAN PATH '$[3]')) k
                LEFT JOIN envelope e FORCE INDEX (envelope_identity)
                  ON e.mailbox_id = k.mailbox_id AND e.sender = k.sender
                    AND e.message_id = k.message_id
                LEFT JOIN tombstone t FORCE INDEX (PRIMARY)
                  ON t.mailbox_id = k.mailbox_id AND t.sender = k.sender
                    AND t.message_id = k.message_id
                WHERE e.sequence IS NOT NULL OR t.sequence IS NOT NULL
              """);

  private static final String KEYS =
      """
      JSON_TABLE(?, '$[*]' COLUMNS (
        mailbox_id BIGINT PATH '$[0]', sequence BIGINT PATH '$[1]')) k
      """;

  private static final String OF_KEYS =
      " STRAIGHT_JOIN %s e FORCE INDEX (PRIMARY)"
          + " ON e.mailbox_id = k.mailbox_id AND e.sequence = k.sequence";

  private static final Sql DELETE =
      new Sql("DELETE e FROM " + KEYS + OF_KEYS.formatted(EnvelopeTable.PENDING.sqlName()));

  private static final Sql SHORTEN =
      new Sql(
          "UPDATE "
              + KEYS
              + OF_KEYS.formatted(EnvelopeTable.PENDING.sqlName())
              + " SET e.expires_at = e.accepted_at + INTERVAL ? SECOND");

  private static final BulkInsert<StoredEnvelope> INSERT =
      BulkInsert.into(
          "envelope",
          Stream.concat(EnvelopeHead.COLUMNS.stream(), Stream.of("body")).toList(),
          (envelope, row) -> {
            envelope.head().bindTo(row);
            row.setBytes(EnvelopeHead.COLUMNS.size() + 1, envelope.body());
          });

  private static final BulkInsert<Tombstone> INSERT_TOMBSTONES =
      BulkInsert.into("tombstone", Tombstone.COLUMNS, Tombstone::bindTo);

  private static final Sql DELETE_TOMBSTONES =
      new Sql(
          "DELETE t FROM JSON_TABLE(?, '$[*]' COLUMNS ( "
              + Identity.JSON_COLUMNS
              + """
              )) k
                STRAIGHT_JOIN tombstone t FORCE INDEX (PRIMARY) ON t.mailbox_id = k.mailbox_id
                  AND t.sender = k.sender AND t.message_id = k.message_id
              """);

  private static final TimeIndex TOMBSTONES_BY_AGE =
      TimeIndex.of("tombstone", "tombstone_finalized_at", "finalized_at");

  @PersistenceContext private EntityManager entities;
  @Inject private FirstEntries firstEntries;

  /**
   * The rows of an identity.
   *
   * @param envelope the pending envelope, also an expired one, or null
   * @param tombstone null if there is none
   */
  public record Found(StoredEnvelope envelope, Tombstone tombstone) {
    private static Found read(Row row) throws SQLException {
      Tombstone tombstone = Tombstone.read(row);
      StoredEnvelope envelope = StoredEnvelope.read(row);
      return new Found(
          envelope.head().sequence() == 0 ? null : envelope,
          tombstone.sequence() == 0 ? null : tombstone);
    }
  }

  /**
   * Returns the envelopes and tombstones with these identities.
   *
   * @param withBodies the envelopes whose bodies are read, too
   * @param largest larger bodies are not read
   */
  public List<Found> find(Collection<Identity> identities, Set<Identity> withBodies, long largest) {
    return identities.isEmpty()
        ? List.of()
        : FIND.list(
            entities,
            Found::read,
            largest,
            JsonList.of(
                identities,
                (identity, json) ->
                    identity
                        .writeValuesTo(json.writeStartArray())
                        .write(withBodies.contains(identity) ? 1 : 0)
                        .writeEnd()));
  }

  /** Returns envelopes with their bodies. Envelopes that were deleted are left out. */
  List<StoredEnvelope> read(EnvelopeTable table, Collection<EnvelopeHead> envelopes) {
    return envelopes.isEmpty()
        ? List.of()
        : read(table, JsonList.of(envelopes, EnvelopeHead::writeKeyTo));
  }

  /** Returns an envelope with its body, if it exists. */
  List<StoredEnvelope> read(EnvelopeTable table, long mailboxId, long sequence) {
    JsonList.Writer<Long> key =
        (value, json) -> json.writeStartArray().write(mailboxId).write(value).writeEnd();
    return read(table, JsonList.of(List.of(sequence), key));
  }

  private List<StoredEnvelope> read(EnvelopeTable table, String keys) {
    return new Sql(
            "SELECT "
                + StoredEnvelope.COLUMNS
                + " FROM "
                + KEYS
                + OF_KEYS.formatted(table.sqlName()))
        .list(entities, StoredEnvelope::read, Integer.MAX_VALUE, keys);
  }

  public void insert(Collection<StoredEnvelope> envelopes) {
    INSERT.run(entities, envelopes);
  }

  public void delete(Collection<EnvelopeHead> envelopes) {
    if (!envelopes.isEmpty()) {
      DELETE.execute(entities, JsonList.of(envelopes, EnvelopeHead::writeKeyTo));
    }
  }

  /** Sets a new expiry of envelopes, counted from when they were accepted. */
  public void shorten(Collection<EnvelopeHead> envelopes, Duration ttl) {
    if (!envelopes.isEmpty()) {
      SHORTEN.execute(entities, JsonList.of(envelopes, EnvelopeHead::writeKeyTo), ttl.toSeconds());
    }
  }

  public void insertTombstones(Collection<Tombstone> tombstones) {
    INSERT_TOMBSTONES.run(entities, tombstones);
  }

  /** Deletes tombstones, so that their identities can be used again. */
  public void deleteTombstones(Collection<Identity> identities) {
    if (!identities.isEmpty()) {
      DELETE_TOMBSTONES.execute(entities, JsonList.of(identities, Identity::writeTo));
    }
  }

  /** Deletes tombstones of envelopes that were finalized up to a time. Returns how many. */
  public int deleteTombstones(Instant finalizedUntil, int limit) {
    return firstEntries.delete(TOMBSTONES_BY_AGE, finalizedUntil, limit);
  }

  /** Deletes the envelopes and tombstones of a mailbox that is being deleted. */
  void deleteAll(long mailboxId) {
    for (String table : List.of("envelope", "tombstone")) {
      new Sql("DELETE FROM " + table + " WHERE mailbox_id = ?").execute(entities, mailboxId);
    }
  }
}
