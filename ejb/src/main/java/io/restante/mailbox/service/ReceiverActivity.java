package io.restante.mailbox.service;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.mailbox.store.ReceiverStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks when the receiver of each mailbox last pulled, awaited or finalized envelopes. A request
 * changes only the memory of its node, so a pull stays a read. A timer stores about one time a
 * minute for each mailbox. A crash loses the times of the last seconds.
 */
@ApplicationScoped
public class ReceiverActivity {
  private static final Duration UPDATE_INTERVAL = Duration.ofMinutes(1);
  private static final int MAX_MAILBOXES = 200_000;

  private final Map<Long, Instant> noted =
      Caffeine.newBuilder()
          .maximumSize(MAX_MAILBOXES)
          .expireAfterWrite(UPDATE_INTERVAL.multipliedBy(2))
          .<Long, Instant>build()
          .asMap();
  private final Map<Long, Instant> unsaved = new ConcurrentHashMap<>();

  @Inject private ReceiverStore store;
  @Inject private Clock clock;

  void note(long mailboxId) {
    note(mailboxId, UPDATE_INTERVAL);
  }

  /** Notes a receiver whose wait is checked about once a minute. An early check counts too. */
  void noteWaiting(long mailboxId) {
    note(mailboxId, UPDATE_INTERVAL.dividedBy(2));
  }

  private void note(long mailboxId, Duration interval) {
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    Instant last = noted.get(mailboxId);
    boolean isNews = last == null || Duration.between(last, now).abs().compareTo(interval) >= 0;
    if (isNews && unsaved.size() < MAX_MAILBOXES) {
      noted.put(mailboxId, now);
      unsaved.put(mailboxId, now);
    }
  }

  /** Returns null if no receiver was seen. */
  public Instant lastSeen(long mailboxId) {
    return lastSeen(mailboxId, store.read(mailboxId));
  }

  /** Returns the stored time, which may be null, unless this node knows a later one. */
  public Instant lastSeen(long mailboxId, Instant stored) {
    Instant known = noted.get(mailboxId);
    return known != null && (stored == null || known.isAfter(stored)) ? known : stored;
  }

  /** Returns the times of those mailboxes whose receiver was seen, with one statement. */
  public Map<Long, Instant> lastSeenOfAll(List<Long> mailboxIds) {
    Map<Long, Instant> times = new HashMap<>();
    if (!mailboxIds.isEmpty()) {
      times.putAll(store.readAll(mailboxIds));
      mailboxIds.forEach(id -> times.compute(id, this::lastSeen));
    }
    return times;
  }

  /** Stores up to {@code limit} times. Returns how many. */
  public int save(int limit) {
    Map<Long, Instant> batch = new HashMap<>();
    unsaved.entrySet().stream()
        .limit(limit)
        .forEach(seen -> batch.put(seen.getKey(), seen.getValue()));
    if (!batch.isEmpty()) {
      store.save(batch);
      batch.forEach(unsaved::remove);
    }
    return batch.size();
  }

  void forget(SortedSet<Long> mailboxIds) {
    store.delete(mailboxIds);
  }
}
