package io.restante.delivery.deadletter;

import io.restante.engine.deadletter.DeadLetterRouteStore;
import io.restante.engine.deadletter.QueueOutlets;
import io.restante.platform.database.SqlStatement;
import io.restante.queue.QueueAddress;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;
import java.util.Optional;

/** Reads the routes, the forward and the push of a queue, with three statements and no lock. */
@Stateless
@TransactionAttribute(TransactionAttributeType.SUPPORTS)
public class QueueOutletsReader implements QueueOutlets.Reader {
  private static final SqlStatement PUSH_AND_FORWARD =
      new SqlStatement(
          """
          SELECT p.id IS NOT NULL OR f.peer IS NOT NULL, IF(f.peer IS NULL, f.domain, NULL), f.queue
          FROM queue q LEFT JOIN push p ON p.queue_id = q.id
          LEFT JOIN queue_forward f ON f.queue_id = q.id
          WHERE q.id = ?
          """);

  @PersistenceContext private EntityManager entities;
  @Inject private QueueStore queues;
  @Inject private DeadLetterRouteStore routes;

  @Override
  public QueueOutlets of(QueueAddress queue) {
    return queues.find(queue).flatMap(this::read).orElse(QueueOutlets.NONE);
  }

  private Optional<QueueOutlets> read(QueueEntry queue) {
    List<QueueAddress> targets =
        routes.of(queue.resource()).stream()
            .map(route -> new QueueAddress(queue.address().domain(), route.target()))
            .toList();
    return PUSH_AND_FORWARD
        .list(
            entities,
            row -> {
              boolean isExternal = row.flag();
              String domain = row.text();
              QueueAddress forward = domain == null ? null : new QueueAddress(domain, row.text());
              return new QueueOutlets(targets, forward, isExternal);
            },
            queue.id())
        .stream()
        .findFirst();
  }
}
