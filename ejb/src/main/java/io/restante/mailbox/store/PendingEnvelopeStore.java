package io.restante.mailbox.store;

import io.restante.platform.database.JsonList;
import io.restante.platform.database.OldestEntryFinder;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.TimeIndex;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Reads pending envelopes from table {@code envelope}, by sequence or by the index of expiry. All
 * reads are without locks. If the transaction has locked the mailbox, no other transaction changes
 * these rows.
 */
@ApplicationScoped
public class PendingEnvelopeStore {
  private static final TimeIndex BY_EXPIRY =
      TimeIndex.of("envelope", "envelope_expires_at", "expires_at");

  private static final TimeIndex QUARANTINED =
      TimeIndex.of("quarantined_envelope", "quarantined_envelope_expires_at", "expires_at");

  private static final String HEADS = "SELECT " + StoredEnvelope.WITHOUT_BODY;
  private static final String NOT_EXPIRED = " AND (e.expires_at IS NULL OR e.expires_at > ?)";

  /** Reads the rows in the order of the list. */
  private static final String OF_SEQUENCES =
      "SELECT "
          + StoredEnvelope.COLUMNS
          + " FROM JSON_TABLE(?, '$[*]' COLUMNS (sequence BIGINT PATH '$')) k"
          + " STRAIGHT_JOIN envelope e FORCE INDEX (PRIMARY)"
          + " ON e.mailbox_id = ? AND e.sequence = k.sequence"
          + " WHERE (? IS NULL OR e.sender = ?)"
          + NOT_EXPIRED
          + " LIMIT ?";

  private static final String AT_PLACES =
      "SELECT "
          + StoredEnvelope.COLUMNS
          + " FROM "
          + EnvelopeStore.KEYS
          + EnvelopeStore.OF_KEYS.formatted(EnvelopeTable.PENDING.sqlName())
          + NOT_EXPIRED;

  private static final String IN_RANGE = inRange(" FORCE INDEX (PRIMARY)", "");

  /** Uses the index of identities. */
  private static final String OF_SENDER = inRange("", " AND e.sender = ?");

  private static final String ACCEPTED_BY =
      HEADS
          + " FROM envelope e FORCE INDEX (PRIMARY) WHERE e.mailbox_id = ? AND e.sequence > ?"
          + " AND e.sequence <= ? AND e.accepted_at <= ? AND e.expires_at > ?"
          + " ORDER BY e.sequence LIMIT ?";

  private static final String HEADS_OF_SENDER =
      HEADS
          + " FROM envelope e FORCE INDEX (PRIMARY) WHERE e.mailbox_id = ? AND e.sequence > ?"
          + " AND e.sequence < ? AND e.sender = ? ORDER BY e.sequence LIMIT ?";

  private static final SqlStatement FIRST =
      new SqlStatement(
          "SELECT e.sequence FROM envelope e FORCE INDEX (PRIMARY) WHERE e.mailbox_id = ?"
              + " AND e.sequence >= ? ORDER BY e.sequence LIMIT 1");

  private static final String EXPIRED =
      HEADS
          + " FROM envelope e WHERE e.mailbox_id = ? AND e.expires_at >= ?"
          + " AND e.expires_at <= ? LIMIT ?";

  private static final SqlStatement COUNT =
      new SqlStatement("SELECT m.pending_count FROM mailbox m WHERE m.id = ?");

  private static final SqlStatement COUNT_WITHOUT_EXPIRED =
      new SqlStatement(
          "SELECT m.pending_count - (SELECT COUNT(*) FROM envelope e WHERE e.mailbox_id = m.id"
              + " AND e.expires_at >= ? AND e.expires_at <= ?) FROM mailbox m WHERE m.id = ?");

  private static final SqlStatement COUNT_OF_SENDER =
      new SqlStatement(
          "SELECT COUNT(*) FROM envelope e WHERE e.mailbox_id = ? AND e.sender = ?" + NOT_EXPIRED);

  private static final String EXPIRING =
      """
       FROM envelope e FORCE INDEX (envelope_expires_at)%s WHERE e.expires_at >= ? AND e.expires_at <= ?
        AND e.mailbox_id NOT IN (SELECT m.id FROM mailbox m WHERE m.inconsistent_since IS NOT NULL)
      """;

  /** The times at which the envelopes of consistent mailboxes expire. */
  public static final TimeIndex REMOVABLE =
      TimeIndex.searchedBy(
          "SELECT e.expires_at" + EXPIRING.formatted("") + " ORDER BY e.expires_at LIMIT 1");

  /** DISTINCT lets MariaDB index the list once. With NOT IN, it would parse it for each row. */
  private static final SqlStatement EXPIRED_IDENTITIES =
      new SqlStatement(
          "SELECT e.mailbox_id, e.sender, e.message_id, e.expires_at"
              + EXPIRING.formatted(
                  " LEFT JOIN (SELECT DISTINCT k.id FROM JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k)"
                      + " left_out ON left_out.id = e.mailbox_id")
              + " AND left_out.id IS NULL ORDER BY e.expires_at LIMIT ? OFFSET ?");

  /** Ranges up to this length are read by single sequences. */
  private static final int SHORT_RANGE = 256;

  @PersistenceContext private EntityManager entities;
  @Inject private OldestEntryFinder oldestEntries;
  @Inject private QuarantineStore quarantine;

  /**
   * A range of envelopes of a mailbox.
   *
   * @param sender selects only envelopes of this sender; null selects all
   * @param limit the greatest number of envelopes
   * @param largest larger bodies are not read
   */
  public record Range(
      long mailboxId, long after, long before, String sender, int limit, long largest) {}

  /** An envelope that has expired, and is not removed yet. */
  public record Expired(Identity identity, Instant at) {}

  /**
   * Returns pending envelopes between two sequences, oldest first.
   *
   * <p>Near the end of the mailbox, each sequence is looked up on its own. InnoDB reads rows ahead,
   * so a range would continue behind the mailbox, over all rows that are kept there for a backup.
   */
  public List<StoredEnvelope> pending(Range range, Instant now) {
    long mailboxId = range.mailboxId();
    long after = range.after();
    long before = range.before();
    String sender = range.sender();
    if (after >= before - 1) {
      return List.of();
    }
    if (before - after <= SHORT_RANGE) {
      List<Long> sequences = LongStream.range(after + 1, before).boxed().toList();
      return StoredEnvelope.ROWS.list(
          entities,
          OF_SEQUENCES,
          range.largest(),
          JsonList.of(sequences, (sequence, json) -> json.write(sequence)),
          mailboxId,
          sender,
          sender,
          now,
          range.limit());
    }
    return sender == null
        ? StoredEnvelope.ROWS.list(
            entities, IN_RANGE, range.largest(), mailboxId, after, before, now, range.limit())
        : StoredEnvelope.ROWS.list(
            entities,
            OF_SENDER,
            range.largest(),
            mailboxId,
            after,
            before,
            now,
            sender,
            range.limit());
  }

  /**
   * Returns the pending envelopes with the given keys, of any mailboxes.
   *
   * @param largest larger bodies are not read
   */
  public Map<StoredEnvelope.Place, StoredEnvelope> pendingAt(
      Set<StoredEnvelope.Place> places, long largest, Instant now) {
    String keys =
        JsonList.of(
            places,
            (place, json) ->
                json.writeStartArray().write(place.mailboxId()).write(place.sequence()).writeEnd());
    return StoredEnvelope.ROWS.list(entities, AT_PLACES, largest, keys, now).stream()
        .collect(Collectors.toMap(StoredEnvelope::place, envelope -> envelope));
  }

  /**
   * Returns the envelopes of the sender of a range, also expired ones. It reads by sequence, so all
   * batches of a large range together pass each envelope once.
   */
  public List<EnvelopeHead> headsOfSender(Range range) {
    return StoredEnvelope.heads(
        entities,
        HEADS_OF_SENDER,
        range.mailboxId(),
        range.after(),
        range.before(),
        range.sender(),
        range.limit());
  }

  /** Returns a pending envelope by its sequence. */
  public Optional<StoredEnvelope> find(long mailboxId, long sequence, Instant now) {
    Range only = new Range(mailboxId, sequence - 1, sequence + 1, null, 1, Integer.MAX_VALUE);
    return pending(only, now).stream().findFirst();
  }

  /**
   * Returns pending envelopes in a range of sequences that were accepted up to a time, oldest
   * first.
   */
  public List<EnvelopeHead> acceptedBy(
      Instant acceptedBy, long mailboxId, long after, long last, Instant now, int limit) {
    return StoredEnvelope.heads(
        entities, ACCEPTED_BY, mailboxId, after, last, acceptedBy, now, limit);
  }

  /** Returns the sequence of the first envelope from {@code from} on, if there is one. */
  public Optional<Long> firstSequence(long mailboxId, long from) {
    return FIRST.list(entities, ResultRow::number, mailboxId, from).stream().findFirst();
  }

  /** Returns up to {@code limit} pending envelopes of a mailbox that have expired. */
  public List<EnvelopeHead> expired(long mailboxId, Instant now, int limit) {
    return oldestEntries
        .find(BY_EXPIRY, now)
        .map(first -> StoredEnvelope.heads(entities, EXPIRED, mailboxId, first, now, limit))
        .orElse(List.of());
  }

  /**
   * Returns how many pending envelopes a mailbox has, without expired ones that are not removed
   * yet. Returns 0 if there is no such mailbox.
   */
  public long count(long mailboxId, Instant now) {
    return oldestEntries
        .find(BY_EXPIRY, now)
        .map(first -> number(COUNT_WITHOUT_EXPIRED, first, now, mailboxId))
        .orElseGet(() -> number(COUNT, mailboxId));
  }

  /** Returns how many pending envelopes of a sender a mailbox has. */
  public long count(long mailboxId, String sender, Instant now) {
    return number(COUNT_OF_SENDER, mailboxId, sender, now);
  }

  /** Returns the first time of expiry that has passed. */
  public Optional<Instant> firstExpiry(Instant now) {
    return oldestEntries.find(BY_EXPIRY, now);
  }

  /**
   * Returns expired envelopes of all mailboxes, in the order of their expiry. Mailboxes with
   * inconsistent counters are left out, because they would take the place of others.
   *
   * @param skipped the number of envelopes before the page
   */
  public List<Expired> expired(
      Instant from, Instant now, Set<Long> leftOut, int skipped, int limit) {
    return EXPIRED_IDENTITIES.list(
        entities,
        row -> new Expired(new Identity(row.number(), row.text(), row.text()), row.instant()),
        JsonList.ofIds(leftOut),
        from,
        now,
        limit,
        skipped);
  }

  /** Returns consistent mailboxes with expired envelopes in their quarantine. */
  public List<Long> mailboxesWithExpiredQuarantine(Instant now, int limit) {
    return oldestEntries
        .find(QUARANTINED, now)
        .map(first -> quarantine.mailboxesWithExpired(first, now, limit))
        .orElse(List.of());
  }

  private long number(SqlStatement count, Object... parameters) {
    return count.list(entities, ResultRow::number, parameters).stream().findFirst().orElse(0L);
  }

  private static String inRange(String index, String condition) {
    return "SELECT "
        + StoredEnvelope.COLUMNS
        + " FROM envelope e"
        + index
        + " WHERE e.mailbox_id = ? AND e.sequence > ? AND e.sequence < ?"
        + NOT_EXPIRED
        + condition
        + " ORDER BY e.sequence LIMIT ?";
  }
}
