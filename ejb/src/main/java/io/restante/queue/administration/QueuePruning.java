package io.restante.queue.administration;

import io.restante.engine.idempotency.StoredReceiveStore;
import io.restante.platform.time.ExpiryClock;
import io.restante.queue.redrive.RedriveStore;
import io.restante.queue.service.QueueConfig;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;

/**
 * Deletes old stored receives and finished redrive jobs, one batch per transaction. A transaction
 * locks only the rows that it deletes, which no other transaction changes.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class QueuePruning {
  @Inject private StoredReceiveStore.OfQueues receives;
  @Inject private RedriveStore redrives;
  @Inject private QueueConfig config;
  @Inject private ExpiryClock expiryClock;

  public int pruneReceives(int limit) {
    return receives.prune(expiryClock.deletionTime(), limit);
  }

  public int pruneRedrives(int limit) {
    return redrives.prune(expiryClock.deletionTime().minus(config.finishedMaxAge()), limit);
  }
}
