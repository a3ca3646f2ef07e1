package io.restante.delivery.push;

import io.restante.access.Caller;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.keys.KeyRing;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Table {@code push} in memory. Probes and back-offs are those of the real store. */
final class MemoryPushStore extends PushStore {
  /** Thrown by each read of one row, unless it is null. */
  RuntimeException readFailure;

  /** Thrown by each change of a back-off, unless it is null. */
  RuntimeException lockFailure;

  private Instant callIdsSince;
  private final Clock clock;
  private final Map<Long, Entry> rows = new TreeMap<>();
  private long nextId = 1;

  private record Entry(Push row, MemoryQueue queue) {
    StoredPush stored() {
      return new StoredPush(row, queue.address(), queue.maxLeaseSeconds());
    }
  }

  MemoryPushStore(Clock clock) {
    this.clock = clock;
  }

  @Override
  public Optional<Instant> callIdsSince() {
    if (callIdsSince == null) {
      callIdsSince = clock.instant();
    }
    return Optional.ofNullable(callIdsSince);
  }

  /** Creates or replaces the push of a queue. */
  void put(MemoryQueue queue, PushRequest request, KeyRing keys, Instant now) {
    Push present = pushOf(queue).map(StoredPush::row).orElse(null);
    Push row =
        present == null
            ? copy(new Push(ResourceKind.QUEUE.resource(queue.id()), now), nextId++)
            : copy(present, present.id());
    row.replace(request, new Caller("runner"), keys, now);
    rows.put(row.id(), new Entry(row, queue));
  }

  void deletePushOf(MemoryQueue queue) {
    rows.remove(pushOf(queue).orElseThrow().row().id());
  }

  /** Returns to a backup without any push. The next pushes get ids that others have had. */
  void restoreEmpty() {
    rows.clear();
    nextId = 1;
  }

  Optional<StoredPush> pushOf(MemoryQueue queue) {
    return all().stream().filter(push -> push.source().equals(queue.address())).findAny();
  }

  @Override
  public List<StoredPush> after(long id, int limit) {
    return all().stream().filter(push -> push.row().id() > id).limit(limit).toList();
  }

  /** All queues are in one domain. */
  @Override
  public List<StoredPush> in(String domain, long after, int limit) {
    return after(after, limit);
  }

  List<StoredPush> all() {
    return rows.values().stream().map(Entry::stored).toList();
  }

  @Override
  public Optional<StoredPush> read(long id) {
    if (readFailure != null) {
      throw readFailure;
    }
    return Optional.ofNullable(rows.get(id)).map(Entry::stored);
  }

  /** Replaces the row by a copy, so that a change does not show in the rows of earlier reads. */
  @Override
  public Optional<Push> lock(long id) {
    if (lockFailure != null) {
      throw lockFailure;
    }
    return Optional.ofNullable(
            rows.computeIfPresent(id, (same, old) -> new Entry(copy(old.row(), id), old.queue())))
        .map(Entry::row);
  }

  @Override
  public boolean isDrained(StoredPush push) {
    Entry entry = rows.get(push.row().id());
    return entry != null && entry.queue().isDrained();
  }

  private static Push copy(Push row, long id) {
    Push copy = new Push();
    try {
      for (Field field : Push.class.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())) {
          field.setAccessible(true);
          field.set(copy, field.getName().equals("id") ? (Object) id : field.get(row));
        }
      }
    } catch (IllegalAccessException e) {
      throw new LinkageError("A push cannot be copied.", e);
    }
    return copy;
  }
}
