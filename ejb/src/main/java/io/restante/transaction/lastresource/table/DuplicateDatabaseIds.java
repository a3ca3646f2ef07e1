package io.restante.transaction.lastresource.table;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Finds different databases with one id. Several datasources may lead to one database, so an equal
 * id proves nothing. But then each of them has the {@link DatabaseMarkers} of the others.
 */
final class DuplicateDatabaseIds {
  /** Another server of a cluster may not show a younger marker yet. */
  private static final Duration REPLICATION_DELAY = Duration.ofSeconds(2);

  /** Databases without a younger marker are idle, and keep their last result. */
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

  private final Map<String, String> warnings = new ConcurrentHashMap<>();
  private CompletableFuture<?> running = CompletableFuture.completedFuture(null);

  private record MarkedDatabase(ApplicationDatabase database, DatabaseMarkers.Marker marker) {}

  List<String> warnings() {
    return List.copyOf(warnings.values());
  }

  /** Begins to compare the databases, unless that still runs. Only one thread may call this. */
  void compare(Collection<ApplicationDatabase> databases, Instant now) {
    if (!running.isDone()) {
      return;
    }
    Map<String, List<MarkedDatabase>> byId =
        databases.stream()
            .flatMap(
                each -> each.lastMarker().map(marker -> new MarkedDatabase(each, marker)).stream())
            .collect(
                Collectors.groupingBy(
                    each -> each.marker().databaseId(), HashMap::new, Collectors.toList()));
    byId.values().removeIf(same -> same.size() == 1);
    warnings.keySet().retainAll(byId.keySet());
    running =
        CompletableFuture.allOf(
            byId.values().stream()
                .map(same -> compareGroup(same, now))
                .toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<?> compareGroup(List<MarkedDatabase> group, Instant now) {
    MarkedDatabase newest =
        Collections.max(group, Comparator.comparing(each -> each.marker().id().time()));
    Instant marked = newest.marker().id().time();
    if (marked.plus(REPLICATION_DELAY).isAfter(now) || marked.plus(IDLE_TIMEOUT).isBefore(now)) {
      return CompletableFuture.completedFuture(null);
    }
    Map<Boolean, String> names = new ConcurrentHashMap<>();
    return CompletableFuture.allOf(
            group.stream()
                .map(MarkedDatabase::database)
                .map(
                    each ->
                        each.has(newest.marker())
                            .thenAccept(
                                answer ->
                                    answer.ifPresent(
                                        has -> names.put(has, each.datasource().name()))))
                .toArray(CompletableFuture<?>[]::new))
        .thenRun(
            () ->
                warnings.compute(
                    newest.marker().databaseId(),
                    (id, last) -> names.size() < 2 ? null : warning(names.values())));
  }

  private static String warning(Collection<String> datasources) {
    return "The datasources %s lead to different databases with one id. In each copy, delete the row 0 of restante_decision while its application is stopped, and no commit is in doubt."
        .formatted(datasources.stream().sorted().collect(Collectors.joining(" and ")));
  }
}
