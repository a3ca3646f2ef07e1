package io.restante.engine.outbox;

import io.restante.error.ErrorCode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Buffers the failed attempts of outbox events while the database accepts no writes, and records
 * them later. If the node dies before this, the events are published again after two minutes.
 */
@ApplicationScoped
class FailedAttemptBuffer {
  private static final int MAX_FAILURES = 10_000;

  private final Set<Long> eventIds = ConcurrentHashMap.newKeySet();

  @Inject private OutboxService events;

  void add(long eventId) {
    if (eventIds.size() < MAX_FAILURES) {
      eventIds.add(eventId);
    }
  }

  /** Records the failed attempts. Throws the error of the database if it still refuses them. */
  void write() {
    for (long eventId : List.copyOf(eventIds)) {
      events.aborted(eventId, ErrorCode.UNAVAILABLE.name());
      eventIds.remove(eventId);
    }
  }
}
