package io.restante.mailbox.device;

import io.restante.platform.job.MaintenanceTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Runs {@link LeftoverGrants} until its pass has ended. */
@ApplicationScoped
class LeftoverGrantsTask {
  @Produces
  MaintenanceTask task(LeftoverGrants grants) {
    return MaintenanceTask.inBatches(
        "27", "end the grants of devices without a mailbox", budget -> budget.repeat(grants::next));
  }
}
