package io.restante.mailbox.erasure;

import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.time.Ticker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Produces the maintenance task that finishes erasures. */
@ApplicationScoped
class ErasureTasks {
  @Produces
  MaintenanceTask erase(ErasureSteps steps, Ticker ticker) {
    return MaintenanceTask.inBatches(
        "1/2", "erase principals", new ErasureRunner(steps, ticker::nanos)::run);
  }
}
