package io.restante.inbox.service;

import io.restante.platform.job.MaintenanceTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import org.jboss.logging.Logger;

/** The periodic tasks of the inbox. */
@ApplicationScoped
class InboxTasks {
  // The category is released, so it differs from the name of the class.
  private static final Logger LOG = Logger.getLogger("io.restante.inbox.InboxTasks");

  @Produces
  MaintenanceTask encryptOldErrors(InboxConversion conversion) {
    return MaintenanceTask.inBatches(
        "35", "encrypt old errors of the inbox", budget -> budget.repeat(conversion::next));
  }

  /** Deletes old records of completed, open and dead messages, and closes idle connections. */
  @Produces
  MaintenanceTask purge(
      InboxTransaction transactions, InboxConfig config, ClaimConnections connections) {
    if (config.forgetsTooEarly()) {
      LOG.warnf(
          "Messages can be delivered again for %s (restante.inbox.redelivery.longest), but their"
              + " records are deleted after %s (restante.inbox.completed.max-age). Some messages"
              + " may be handled twice. Raise restante.inbox.completed.max-age.",
          config.longestRedelivery(), config.completedMaxAge());
    }
    return MaintenanceTask.inBatches(
            "9/10",
            "purge the inbox",
            budget -> {
              connections.closeIdle();
              for (InboxStore.PurgeCategory sweep : InboxStore.PurgeCategory.values()) {
                budget.repeat(limit -> transactions.sweep(sweep, limit));
              }
            })
        .withDueRows(InboxTransaction.COMPLETED, config.completedMaxAge());
  }
}
