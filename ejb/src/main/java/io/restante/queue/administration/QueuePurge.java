package io.restante.queue.administration;

import io.restante.access.Caller;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.precondition.Precondition;
import io.restante.queue.QueueAddress;
import io.restante.queue.store.QueueEntry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;

/**
 * The purge of a queue. Each batch has its own transaction, so that other requests can run in
 * between.
 */
@ApplicationScoped
public class QueuePurge {
  /** The most batches of one request that cancel messages. The caller repeats it for the rest. */
  private static final int MAX_BATCHES = 100;

  @Inject private MessageAdministration messages;
  @Inject private TransactionRetry retry;
  @Inject private Clock clock;

  /**
   * The result of a purge.
   *
   * @param before only messages that were sent up to this time were purged. It is not later than
   *     the beginning of the purge
   */
  public record Result(Instant before, PurgeBatch last) {}

  /**
   * Cancels ready and scheduled messages. Safe to repeat. All batches are for the queue that has
   * met the precondition, also if its name is used again.
   *
   * @param wanted its time is null for now
   */
  public Result run(
      Caller caller, QueueAddress address, PurgeLimit wanted, Precondition precondition) {
    QueueEntry queue = messages.requirePurgeable(caller, address, precondition);
    Instant before = wanted.before();
    Instant now = clock.instant();
    PurgeLimit cut =
        new PurgeLimit(
            before == null || before.isAfter(now) ? now : before, wanted.through(), wanted.max());
    boolean isCountValid = cut.max() != null && messages.countWaiting(queue, cut) <= cut.max();
    PurgeBatch batch = PurgeBatch.FIRST;
    int cancelling = 0;
    while (batch.hasMore() && cancelling < MAX_BATCHES) {
      PurgeBatch last = batch;
      batch = retry.call(() -> messages.purge(queue, cut, isCountValid, last));
      cancelling += batch.purged() > last.purged() ? 1 : 0;
    }
    return new Result(cut.before(), batch);
  }
}
