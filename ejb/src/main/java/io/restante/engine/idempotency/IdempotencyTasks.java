package io.restante.engine.idempotency;

import io.restante.platform.job.MaintenanceTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;

/** Produces the maintenance task that deletes expired stored answers. */
@ApplicationScoped
class IdempotencyTasks {
  @Produces
  MaintenanceTask prune(IdempotentTransaction records) {
    return MaintenanceTask.deleting("5/10", "delete expired answers", records::prune)
        .withDueRows(IdempotencyStore.BY_EXPIRY, Duration.ZERO);
  }
}
