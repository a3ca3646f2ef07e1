package io.restante.mailbox.administration;

import io.restante.engine.notification.ArrivalCounterColumn;
import io.restante.engine.resource.ResourceKind;
import io.restante.mailbox.service.ReceiverActivity;
import io.restante.mailbox.store.EnvelopeStore;
import io.restante.mailbox.store.MailboxConfig;
import io.restante.mailbox.store.PendingEnvelopeStore;
import io.restante.platform.job.MaintenanceTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;

/**
 * The periodic tasks of mailboxes: they expire envelopes, prune tombstones, and store receiver
 * activity.
 */
@ApplicationScoped
class MailboxTasks {

  @Produces
  ArrivalCounterColumn arrivals() {
    return new ArrivalCounterColumn(ResourceKind.MAILBOX, "mailbox", "id", "next_sequence");
  }

  @Produces
  MaintenanceTask expire(EnvelopeExpirer expirer) {
    return MaintenanceTask.inBatches("*/5", "expire envelopes", expirer::expire)
        .withDueRows(PendingEnvelopeStore.REMOVABLE, Duration.ZERO);
  }

  @Produces
  MaintenanceTask prune(TombstoneService tombstones, MailboxConfig config) {
    MaintenanceTask task =
        MaintenanceTask.deleting("*/10", "delete old tombstones", tombstones::pruneByConfiguration);
    return config
        .tombstoneMaxAge()
        .map(maxAge -> task.withDueRows(EnvelopeStore.TOMBSTONES_BY_AGE, maxAge))
        .orElse(task);
  }

  @Produces
  MaintenanceTask saveReceivers(ReceiverActivity receivers) {
    return MaintenanceTask.inBatches(
        "8/10", "store when receivers were seen", budget -> budget.repeat(receivers::save));
  }
}
