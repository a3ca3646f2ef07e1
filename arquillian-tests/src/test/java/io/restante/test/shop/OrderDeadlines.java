package io.restante.test.shop;

import io.restante.access.Caller;
import io.restante.due.SendItem;
import io.restante.saga.SagaAddress;
import io.restante.saga.SagaChange;
import io.restante.saga.SagaChange.Deadline;
import io.restante.saga.Sagas;
import jakarta.ejb.EJB;
import jakarta.ejb.Stateless;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.List;

/** The example for sagas in docs/guides/session-beans.md. */
@Stateless
public class OrderDeadlines {
  private static final Caller ME = new Caller("01a22970-0763-7215-81a6-d387ccab483c");

  @EJB(lookup = "java:global/restante/restante-ejb/SagasBean!io.restante.saga.Sagas")
  private Sagas sagas;

  @PersistenceContext private EntityManager entities;

  /** Stores the order and the deadline of its payment in one transaction. */
  public void place(Order order, Instant payBy) {
    entities.persist(order);
    SagaAddress payment = new SagaAddress("main", "payment-" + order.number());
    Deadline deadline = new Deadline(payBy, SendItem.message("overdue", "{}"), false);
    sagas.begin(ME, payment, new SagaChange("{\"paid\":false}", List.of(), deadline));
  }
}
