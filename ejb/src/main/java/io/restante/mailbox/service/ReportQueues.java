package io.restante.mailbox.service;

import io.restante.queue.QueueAddress;

/** Finds the queues that envelopes name in {@code reportTo}. The layer of queues implements it. */
public interface ReportQueues {

  /**
   * Returns the id of a queue from the cache. Checks no grant.
   *
   * @throws io.restante.error.NotFoundException if there is no such queue
   */
  long requireId(QueueAddress queue);
}
