package io.restante.mailbox.administration;

import io.restante.engine.notification.ArrivalCounterColumn;
import io.restante.engine.resource.ResourceKind;
import io.restante.mailbox.service.ReceiverActivity;
import io.restante.platform.database.BoundedSweep;
import io.restante.platform.job.MaintenanceTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/**
 * The periodic tasks of mailboxes: they expire envelopes, prune tombstones, and store receiver
 * activity.
 */
@ApplicationScoped
class MailboxTasks {
  private static final int RECEIVER_BATCHES = 100;

  @Produces
  ArrivalCounterColumn arrivals() {
    return new ArrivalCounterColumn(ResourceKind.MAILBOX, "mailbox", "id", "next_sequence");
  }

  @Produces
  MaintenanceTask expire(EnvelopeExpirer expirer) {
    return MaintenanceTask.at("*/5", "expire envelopes", expirer::expire);
  }

  @Produces
  MaintenanceTask prune(TombstoneService tombstones) {
    return MaintenanceTask.deleting(
        "*/10", "delete old tombstones", tombstones::pruneByConfiguration);
  }

  @Produces
  MaintenanceTask saveReceivers(ReceiverActivity receivers) {
    return MaintenanceTask.at(
        "8/10",
        "store when receivers were seen",
        () -> BoundedSweep.run(receivers::save, RECEIVER_BATCHES));
  }
}
