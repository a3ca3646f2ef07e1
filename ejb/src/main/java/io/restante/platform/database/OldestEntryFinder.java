package io.restante.platform.database;

import io.restante.platform.time.Ticker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the first entries of indexes whose oldest entries are deleted by timers.
 *
 * <p>While a backup or a report has a snapshot, MariaDB keeps deleted entries, and a search from
 * the start of the index passes them all. For each of them, a search that locks takes a hundred
 * times as long as one that only reads. So this class finds the first remaining entry without a
 * lock, and begins near the one that this node found last. Statements that lock begin at the found
 * entry. See ADR 26.
 */
@ApplicationScoped
public class OldestEntryFinder {
  private final Map<TimeIndex, TimeIndexCursor> starts = new ConcurrentHashMap<>();

  @PersistenceContext private EntityManager entities;
  @Inject private Ticker ticker;

  /**
   * Returns the first time in the index, or nothing if there is none up to {@code until}. Takes no
   * lock.
   *
   * @param until a time that new entries do not precede
   */
  public Optional<Instant> find(TimeIndex index, Instant until) {
    long begin = ticker.nanos();
    TimeIndexCursor start =
        starts.computeIfAbsent(index, unused -> new TimeIndexCursor(index.margin(), begin));
    Instant from = start.next(until, begin);
    Optional<Instant> first =
        index.first().list(entities, ResultRow::instant, from, until).stream().findFirst();
    start.found(from, first.orElse(until), begin, ticker.nanos());
    return first;
  }

  /** Deletes up to {@code limit} rows with times up to {@code until}. Returns how many. */
  public int delete(TimeIndex index, Instant until, int limit) {
    return find(index, until)
        .map(first -> index.delete().execute(entities, first, until, limit))
        .orElse(0);
  }
}
