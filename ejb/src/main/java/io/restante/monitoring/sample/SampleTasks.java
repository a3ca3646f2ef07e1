package io.restante.monitoring.sample;

import io.restante.platform.database.BoundedSweep;
import io.restante.platform.job.MaintenanceTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** The periodic tasks that take samples, and delete obsolete ones. */
@ApplicationScoped
class SampleTasks {
  private static final int ORPHAN_BATCHES = 1_000;

  @Produces
  MaintenanceTask store(Sampler sampler) {
    return MaintenanceTask.at("1", "store samples", sampler::storeRound).alsoInAPause();
  }

  @Produces
  MaintenanceTask prune(Sampler sampler) {
    return MaintenanceTask.deleting("16/20", "delete old samples", sampler::deleteOld);
  }

  @Produces
  MaintenanceTask forget(Sampler sampler, @Any Instance<SampledKind<?>> kinds) {
    return MaintenanceTask.hourly(
        "37",
        "20",
        "delete the samples of deleted resources",
        () -> kinds.forEach(kind -> deleteOrphans(sampler, kind.source())));
  }

  /** Each batch continues behind the previous one, so a run reads each row once. */
  private static void deleteOrphans(Sampler sampler, SampledKind.Source kind) {
    AtomicLong after = new AtomicLong();
    BoundedSweep.run(
        limit -> {
          List<Long> deleted = sampler.deleteOrphans(kind, after.get(), limit);
          deleted.forEach(after::set);
          return deleted.size();
        },
        ORPHAN_BATCHES);
  }
}
