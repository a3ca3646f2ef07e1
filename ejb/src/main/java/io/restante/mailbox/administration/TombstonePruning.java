package io.restante.mailbox.administration;

import io.restante.access.Caller;
import io.restante.platform.database.BoundedSweep;
import io.restante.platform.database.TransactionRetry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;

/** The pruning of tombstones on request of an administrator. */
@ApplicationScoped
public class TombstonePruning {
  @Inject private TombstoneService tombstones;
  @Inject private TransactionRetry retry;

  /**
   * Deletes all tombstones of the age or older. Returns how many. Each batch has its own
   * transaction, so the caller must have none.
   */
  public long now(Caller caller, long maxAgeSeconds) {
    tombstones.requirePruner(caller, maxAgeSeconds);
    Duration maxAge = Duration.ofSeconds(maxAgeSeconds);
    return BoundedSweep.run(
        limit -> retry.call(() -> tombstones.pruneByAge(maxAge, limit)), Integer.MAX_VALUE);
  }
}
