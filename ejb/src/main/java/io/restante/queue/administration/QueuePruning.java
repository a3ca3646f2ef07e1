package io.restante.queue.administration;

import io.restante.queue.service.QueueConfig;
import io.restante.queue.service.ReceiptStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;

/**
 * The transactions that delete old rows, one batch in each. They lock only the rows that they
 * delete, which no other transaction changes.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class QueuePruning {
  /**
   * How long a receive can be repeated with its requestId. This is longer than any lease that is
   * not renewed. After it, the same requestId leases other messages, even if a renewed lease still
   * has the first ones.
   */
  private static final Duration RECEIPTS = Duration.ofDays(1);

  @Inject private ReceiptStore receipts;
  @Inject private RedriveStore redrives;
  @Inject private QueueConfig config;
  @Inject private Clock clock;

  public int pruneReceipts(int limit) {
    return receipts.prune(clock.instant().minus(RECEIPTS), limit);
  }

  public int pruneRedrives(int limit) {
    return redrives.prune(clock.instant().minus(config.finishedMaxAge()), limit);
  }
}
