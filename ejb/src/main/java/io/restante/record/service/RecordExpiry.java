package io.restante.record.service;

import io.restante.engine.command.Command;
import io.restante.engine.command.CommandBus;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.database.BoundedSweep;
import io.restante.platform.job.MaintenanceTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.jboss.logging.Logger;

/**
 * The task that deletes expired records. A batch locks one collection, and changes its records and
 * counters in one commit. If another transaction holds the lock, the next run continues.
 */
@ApplicationScoped
class RecordExpiry {
  // The category is released, so it differs from the name of the class.
  private static final Logger LOG = Logger.getLogger("io.restante.record.RecordExpiry");
  private static final int PAGE_SIZE = 1_000;
  private static final int MAX_BATCHES = 100;

  @Inject private RecordReader reader;
  @Inject private CommandBus bus;

  @Produces
  MaintenanceTask task() {
    return MaintenanceTask.at("4/10", "delete expired records", this::deleteExpired);
  }

  private void deleteExpired() {
    long after = 0;
    List<Long> due;
    do {
      due = reader.withExpired(after, PAGE_SIZE);
      for (long id : due) {
        BoundedSweep.run(limit -> run(new Batch(id, limit)), MAX_BATCHES);
        after = id;
      }
    } while (due.size() == PAGE_SIZE);
  }

  private int run(Batch batch) {
    try {
      return bus.run(batch).toCompletableFuture().join().outcome();
    } catch (CompletionException failure) {
      LOG.debugf(
          "The next run deletes the expired records of collection %d: %s",
          batch.id(), failure.getMessage());
      return 0;
    }
  }

  private record Batch(long id, int limit) implements Command<Integer> {
    /** Runs before the writes of its transaction, because it reads the stored rows. */
    @Override
    public Phase phase() {
      return Phase.SETTLE;
    }

    @Override
    public Collection<ResourceId> resources() {
      return List.of(ResourceKind.COLLECTION.resource(id));
    }

    @Override
    public boolean waitsForLocks() {
      return false;
    }

    @Override
    public void announce(UnitOfWork work) {}

    @Override
    public Integer execute(UnitOfWork work) {
      return LockedCollections.of(work).removeExpired(id, limit);
    }
  }
}
