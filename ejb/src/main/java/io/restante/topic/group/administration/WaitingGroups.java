package io.restante.topic.group.administration;

import io.restante.engine.notification.ArrivalNotifier;
import io.restante.engine.notification.LastReceiveTimes;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.database.BulkUpdate;
import io.restante.platform.database.RowLock;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.list.ListChunks;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Stores the wait of a consumer as a receive of its group. Otherwise, the next event would show the
 * group as {@code NO_CONSUMER} until that consumer has examined the event.
 *
 * <p>A transaction locks only free rows of {@code topic_progress}, by ascending id. After a crash,
 * the groups keep their earlier times.
 */
@Stateless
public class WaitingGroups {
  private static final int BATCH_SIZE = 1_000;

  /** A group with a later receive is not locked. Its time is recent enough until the next run. */
  private static final Duration MIN_AGE = Duration.ofSeconds(15);

  private static final RowLock<Map.Entry<Long, Instant>> TIMES =
      new RowLock<>(
          "p.group_id, p.received_at",
          "topic_progress p",
          "p.group_id",
          "",
          row -> Map.entry(row.number(), row.instant()));
  private static final BulkUpdate STORE =
      new BulkUpdate("topic_progress p", "group_id BIGINT\nreceived_at DATETIME(3)");

  @PersistenceContext private EntityManager entities;
  @Inject private Clock clock;

  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public void storeReceives(List<Long> groupIds) {
    Instant now = clock.instant();
    SortedSet<Long> outdated =
        TIMES.read(entities, groupIds).stream()
            .filter(group -> group.getValue().plus(MIN_AGE).isBefore(now))
            .map(Map.Entry::getKey)
            .collect(Collectors.toCollection(TreeSet::new));
    if (!outdated.isEmpty()) {
      STORE.run(
          entities, TIMES.lock(entities, outdated, false), group -> List.of(group.getKey(), now));
    }
  }

  @ApplicationScoped
  static class Tasks {
    @Inject private LastReceiveTimes receives;
    @Inject private ArrivalNotifier arrivals;
    @Inject private WaitingGroups groups;
    @Inject private TransactionRetry retry;

    @Produces
    MaintenanceTask task() {
      return MaintenanceTask.at("13/30", "store the waits of groups", this::storeAll);
    }

    private void storeAll() {
      List<Long> awaited =
          receives.all().values().stream()
              .map(LastReceiveTimes.Receive::source)
              .filter(source -> source.kind() == ResourceKind.GROUP && arrivals.isAwaited(source))
              .map(ResourceId::id)
              .sorted()
              .toList();
      ListChunks.of(awaited, BATCH_SIZE).forEach(ids -> retry.run(() -> groups.storeReceives(ids)));
    }
  }
}
