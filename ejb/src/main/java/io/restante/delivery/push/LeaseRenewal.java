package io.restante.delivery.push;

import io.restante.platform.backoff.SettlementRetry;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.Settlement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/**
 * Renews the lease of a message while its call runs, if the call may take longer than the lease
 * allows. A renewal that fails is not repeated, because the next one is early enough.
 */
final class LeaseRenewal implements AutoCloseable {
  private static final int RENEWALS_PER_LEASE = 3;

  private final PushWorker.NodeServices node;
  private final PushSource source;
  private final StoredPush push;
  private final DeliverySettlement renewal;

  private Future<?> next;
  private boolean closed;

  LeaseRenewal(
      PushWorker.NodeServices node, PushSource source, StoredPush push, PushedMessage message) {
    this.node = node;
    this.source = source;
    this.push = push;
    this.renewal = new DeliverySettlement(message.token(), push.lease(), null);
    if (push.needsRenewals()) {
      schedule();
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (next != null) {
      next.cancel(false);
    }
  }

  private synchronized void schedule() {
    if (!closed) {
      next =
          node.alarm()
              .set(
                  () -> node.steps().execute(this::renew),
                  push.lease().dividedBy(RENEWALS_PER_LEASE));
    }
  }

  /** Schedules the next renewal first, so that a slow commit does not delay it. */
  private void renew() {
    schedule();
    var unused =
        CompletableFuture.completedStage(renewal)
            .thenCompose(delivery -> source.settle(push.row().runsAs(), Settlement.RENEW, delivery))
            .whenComplete(
                (answer, failure) -> {
                  if (failure != null) {
                    SettlementRetry.logUnlessRefused("The renewal of a push", failure);
                  }
                });
  }
}
