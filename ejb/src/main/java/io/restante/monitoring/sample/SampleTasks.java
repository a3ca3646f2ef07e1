package io.restante.monitoring.sample;

import io.restante.platform.database.BoundedSweep;
import io.restante.platform.job.MaintenanceTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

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
  MaintenanceTask forget(Sampler sampler) {
    return MaintenanceTask.hourly(
        "37",
        "20",
        "delete the samples of deleted resources",
        () -> BoundedSweep.run(sampler::deleteOrphans, ORPHAN_BATCHES));
  }
}
