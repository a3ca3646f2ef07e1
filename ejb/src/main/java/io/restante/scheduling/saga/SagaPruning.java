package io.restante.scheduling.saga;

import io.restante.platform.config.SettingsReader;
import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.time.ExpiryClock;
import jakarta.ejb.Stateless;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.time.Duration;

/** Deletes old sagas in a final state. A batch locks only these sagas, which no request changes. */
@Stateless
public class SagaPruning {
  @Inject private SagaStore store;
  @Inject private ExpiryClock expiryClock;

  public int prune(Duration maxAge, int limit) {
    return store.prune(expiryClock.deletionTime().minus(maxAge), limit);
  }

  @ApplicationScoped
  static class Task {
    @Produces
    MaintenanceTask prune(SagaPruning pruning, SettingsReader settings) {
      Duration maxAge =
          settings.duration(
              "restante.saga.finished.max-age",
              Duration.ofDays(30),
              Duration.ofMinutes(1),
              Duration.ofDays(3650));
      return MaintenanceTask.deleting(
              "41", "delete finished sagas", limit -> pruning.prune(maxAge, limit))
          .withDueRows(SagaStore.FINISHED, maxAge);
    }
  }
}
