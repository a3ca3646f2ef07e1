package io.restante.mailbox.device;

import io.restante.installation.upgrade.UpgradeCompletion;
import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.job.RunBudget;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;

/**
 * Runs {@link LeftoverGrants} over all devices. A node of release 7 can leave further grants, so
 * the last pass is the first one that begins after the upgrade is complete.
 */
@ApplicationScoped
class LeftoverGrantsTask {
  @Produces
  MaintenanceTask task(LeftoverGrants grants, UpgradeCompletion upgrade) {
    return MaintenanceTask.inBatches(
        "27",
        "end the grants of devices without a mailbox",
        new Passes(grants::endAfter, upgrade::isComplete)::run);
  }

  /** The progress of this node. */
  static final class Passes {
    private final LongFunction<OptionalLong> batch;
    private final BooleanSupplier isUpgraded;
    private OptionalLong position = OptionalLong.empty();
    private boolean isLastPass;

    Passes(LongFunction<OptionalLong> batch, BooleanSupplier isUpgraded) {
      this.batch = batch;
      this.isUpgraded = isUpgraded;
    }

    synchronized void run(RunBudget budget) {
      if (position.isEmpty()) {
        if (isLastPass) {
          return;
        }
        isLastPass = isUpgraded.getAsBoolean();
        position = OptionalLong.of(0);
      }
      do {
        position = batch.apply(position.getAsLong());
      } while (position.isPresent() && budget.allowsMore());
    }
  }
}
