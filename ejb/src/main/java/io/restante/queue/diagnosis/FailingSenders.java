package io.restante.queue.diagnosis;

import io.restante.access.Caller;
import io.restante.platform.database.SqlStatement;
import io.restante.queue.QueueAddress;
import io.restante.queue.administration.QueueAdministration;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;

/** Finds the push and the forward of a queue that cannot send. */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class FailingSenders {
  private static final SqlStatement FIND =
      new SqlStatement(
          """
          SELECT 'push', last_error, failing_since, next_at FROM push
            WHERE queue_id = ? AND failing_since IS NOT NULL
          UNION ALL SELECT 'forward', last_error, failing_since, next_at FROM queue_forward
            WHERE queue_id = ? AND failing_since IS NOT NULL
          """);

  @PersistenceContext private EntityManager entities;
  @Inject private QueueAdministration queues;

  /** Returns the senders of a queue that the caller may read. */
  public List<FailingSender> of(Caller caller, QueueAddress queue) {
    long id = queues.requireReader(caller, queue).id();
    return FIND.list(
        entities,
        row -> new FailingSender(row.text(), row.text(), row.instant(), row.instant()),
        id,
        id);
  }
}
