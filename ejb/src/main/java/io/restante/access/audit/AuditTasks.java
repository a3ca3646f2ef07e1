package io.restante.access.audit;

import io.restante.platform.config.SettingsReader;
import io.restante.platform.job.MaintenanceTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;

/** Produces the maintenance task that prunes the audit trail. */
@ApplicationScoped
class AuditTasks {
  /** Deletes audit records older than {@code restante.audit.retention}. */
  @Produces
  MaintenanceTask prune(AuditTrail audit, SettingsReader settings) {
    Duration retention =
        settings.duration(
            "restante.audit.retention",
            Duration.ofDays(365),
            Duration.ofDays(1),
            Duration.ofDays(36_500));
    return MaintenanceTask.deleting(
            "30", "delete old audit records", limit -> audit.prune(retention, limit))
        .withDueRows(AuditTrail.BY_AGE, retention);
  }
}
