package io.restante.mailbox.service;

import io.restante.engine.body.PageMemory;
import io.restante.mailbox.PullQuery;
import io.restante.mailbox.store.PendingEnvelopeStore;
import io.restante.mailbox.store.StoredEnvelope;
import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.database.FailureLog;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.time.ForExpiry;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Reads a batch of pulls with two statements, and without locks: first the ranges of all mailboxes,
 * and then the envelopes of the short ranges. {@link EnvelopeReader} has the reason for this order.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class PullBatchReader {
  /** A pull with more sequences after its position reads its envelopes alone. */
  private static final int MAX_SHARED_RANGE = 16;

  private static final int MAX_BATCH_BYTES = 2 * PageMemory.UNMETERED_BYTES;
  private static final int MAX_BODY_BYTES = PageMemory.UNMETERED_BYTES / MAX_SHARED_RANGE;

  private static final SqlStatement RANGES =
      new SqlStatement(
          "SELECT m.id, IF(m.inconsistent_since IS NULL, m.first_sequence, 1), m.next_sequence"
              + " FROM JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k"
              + " STRAIGHT_JOIN mailbox m FORCE INDEX (PRIMARY) ON m.id = k.id");

  @PersistenceContext private EntityManager entities;
  @Inject private PendingEnvelopeStore pending;
  @Inject @ForExpiry private Clock clock;

  /**
   * One read of a mailbox.
   *
   * @param query null to read only the range
   */
  public record Pull(long mailboxId, PullQuery query) {
    /** Returns the keys that the batch reads, or nothing if the pull must read alone. */
    Optional<List<StoredEnvelope.Place>> places(SequenceRange range) {
      if (range == null || query == null || query.sender() != null) {
        return Optional.empty();
      }
      long after = Math.max(query.after(), range.first() - 1);
      long last = range.end() - 1;
      return last - after > MAX_SHARED_RANGE
          ? Optional.empty()
          : Optional.of(
              LongStream.range(after, last)
                  .mapToObj(previous -> new StoredEnvelope.Place(mailboxId, previous + 1))
                  .toList());
    }
  }

  /**
   * The rows of one pull.
   *
   * @param range null if the mailbox was deleted
   * @param envelopes as {@link EnvelopeReader#stored} returns them, or null if they were not read
   */
  public record Rows(SequenceRange range, List<StoredEnvelope> envelopes) {}

  /** Returns the rows of each pull, in the order of the pulls. */
  public List<Rows> read(List<Pull> pulls) {
    Map<Long, SequenceRange> ranges = ranges(pulls);
    List<Optional<List<StoredEnvelope.Place>>> places =
        pulls.stream().map(pull -> pull.places(ranges.get(pull.mailboxId()))).toList();
    Set<StoredEnvelope.Place> all = new HashSet<>();
    places.forEach(ofPull -> ofPull.ifPresent(all::addAll));
    Optional<Map<StoredEnvelope.Place, StoredEnvelope>> found = envelopes(all);
    List<Rows> rows = new ArrayList<>();
    for (int i = 0; i < pulls.size(); i++) {
      Pull pull = pulls.get(i);
      List<StoredEnvelope> envelopes =
          found.isEmpty() || places.get(i).isEmpty()
              ? null
              : places.get(i).orElseThrow().stream()
                  .map(found.orElseThrow()::get)
                  .filter(Objects::nonNull)
                  .limit(pull.query().limit() + 1L)
                  .toList();
      rows.add(new Rows(ranges.get(pull.mailboxId()), envelopes));
    }
    return rows;
  }

  private Map<Long, SequenceRange> ranges(List<Pull> pulls) {
    return RANGES
        .list(
            entities,
            row -> Map.entry(row.number(), new SequenceRange(row.number(), row.number())),
            JsonList.ofIds(pulls.stream().map(Pull::mailboxId).distinct().toList()))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Returns nothing if one row may have failed the query. Each pull then reads alone. */
  private Optional<Map<StoredEnvelope.Place, StoredEnvelope>> envelopes(
      Set<StoredEnvelope.Place> places) {
    if (places.isEmpty()) {
      return Optional.of(Map.of());
    }
    int largest = Math.min(MAX_BODY_BYTES, MAX_BATCH_BYTES / places.size());
    try {
      return Optional.of(pending.pendingAt(places, largest, clock.instant()));
    } catch (RuntimeException failure) {
      if (DatabaseErrors.isOfWholeDatabase(failure)) {
        throw failure;
      }
      FailureLog.failed("The shared read of envelopes", failure);
      return Optional.empty();
    }
  }
}
