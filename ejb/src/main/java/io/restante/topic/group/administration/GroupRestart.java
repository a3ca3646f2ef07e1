package io.restante.topic.group.administration;

import io.restante.topic.group.store.BusyKeyStore;
import io.restante.topic.group.store.DeadEventStore;
import io.restante.topic.group.store.GroupProgress;
import io.restante.topic.group.store.GroupStore;
import io.restante.topic.group.store.UnfinishedEventStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;

/**
 * Lets a locked group begin again, after a seek, a repair, or a change of its filter or ordering.
 */
@ApplicationScoped
class GroupRestart {

  @Inject private GroupStore groups;
  @Inject private UnfinishedEventStore unfinished;
  @Inject private BusyKeyStore keys;
  @Inject private DeadEventStore dead;
  @Inject private Clock clock;

  /** Begins the next generation after a position, without unfinished events. */
  void run(GroupProgress progress, long checkpoint, boolean paused) {
    unfinished.deleteAll(progress.groupId());
    keys.deleteAll(progress.groupId());
    long left = dead.restart(progress.groupId(), checkpoint);
    groups.save(List.of(progress.restart(checkpoint, paused, left, clock.instant())));
  }
}
