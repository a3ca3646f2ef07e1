package io.restante.access.service;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.platform.database.BoundedSweep;
import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.list.ListChunks;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the day on which each token was last used. A request only notes the first use of a day in
 * memory, so that it needs no write. A task stores the notes. If a note is lost, the next use
 * repeats it.
 */
@ApplicationScoped
public class TokenUseTracker {
  private static final int MAX_NOTES = 100_000;

  private final Map<Long, Instant> notes = new ConcurrentHashMap<>();

  /** The days that were noted, until the cached tokens have them too. */
  private final Cache<Long, Instant> recent =
      Caffeine.newBuilder().maximumSize(MAX_NOTES).expireAfterWrite(Duration.ofMinutes(5)).build();

  @Inject private TokenUseStore store;

  @Produces
  MaintenanceTask task(TokenUseTracker uses) {
    return MaintenanceTask.at("2/10", "store the last uses of tokens", uses::flush).alsoInAPause();
  }

  void note(TokenOwner token, Instant now) {
    Instant day = now.truncatedTo(ChronoUnit.DAYS);
    Instant noted = recent.getIfPresent(token.tokenId());
    if (!day.equals(noted == null ? token.lastUsedOn() : noted) && notes.size() < MAX_NOTES) {
      notes.put(token.tokenId(), day);
      recent.put(token.tokenId(), day);
    }
  }

  void flush() {
    List<Map.Entry<Long, Instant>> noted = List.copyOf(new TreeMap<>(notes).entrySet());
    for (List<Map.Entry<Long, Instant>> batch : ListChunks.of(noted, BoundedSweep.BATCH_SIZE)) {
      store.store(batch);
      batch.forEach(use -> notes.remove(use.getKey(), use.getValue()));
    }
  }
}
