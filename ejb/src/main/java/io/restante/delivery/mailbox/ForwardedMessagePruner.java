package io.restante.delivery.mailbox;

import io.restante.delivery.mailbox.ForwardedMessageStore.PruneStep;
import io.restante.mailbox.service.ForwardedMessage;
import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.job.RunBudget;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;

/** Goes round {@link ForwardedMessageStore}, and deletes the rows that no longer count. */
@ApplicationScoped
class ForwardedMessagePruner {

  private static final int BATCH_SIZE = 1_000;

  /** After this number of batches, a run continues only while it finds rows to delete. */
  private static final int USUAL_BATCHES = 50;

  private MailboxForwardTransactions transactions;
  private volatile ForwardedMessage position = ForwardedMessageStore.FIRST;

  /** For the container. */
  protected ForwardedMessagePruner() {}

  @Inject
  ForwardedMessagePruner(MailboxForwardTransactions transactions) {
    this.transactions = transactions;
  }

  @Produces
  MaintenanceTask task() {
    return MaintenanceTask.inBatches("7/10", "delete the senders of finished messages", this::run);
  }

  private void run(RunBudget budget) {
    int batches = 0;
    PruneStep step;
    do {
      step = transactions.prune(position, BATCH_SIZE);
      position = step.last() == null ? ForwardedMessageStore.FIRST : step.last();
    } while (step.last() != null
        && (++batches < USUAL_BATCHES || step.deleted() > 0)
        && budget.allowsMore());
  }
}
