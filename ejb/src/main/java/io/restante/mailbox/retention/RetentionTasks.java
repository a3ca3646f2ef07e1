package io.restante.mailbox.retention;

import io.restante.platform.job.MaintenanceTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** The periodic task that applies retention changes. */
@ApplicationScoped
class RetentionTasks {
  /** Continues confirmed retention changes, and ends previews that were not confirmed in time. */
  @Produces
  MaintenanceTask apply(RetentionRunner runner) {
    return MaintenanceTask.at(
        "3/5",
        "apply retention changes",
        () -> {
          runner.run();
          runner.expirePreviews();
        });
  }
}
