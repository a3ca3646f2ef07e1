package io.restante.test.shop;

import io.restante.access.Caller;
import io.restante.record.CollectionAddress;
import io.restante.record.Records;
import io.restante.record.WriteOptions;
import jakarta.ejb.EJB;
import jakarta.ejb.Stateless;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** The example of the session bean for records in the docs. */
@Stateless
public class OrderStates {
  private static final Caller ME = new Caller("01a22970-0763-7215-81a6-d387ccab483c");
  private static final CollectionAddress STATES = new CollectionAddress("main", "order-states");
  private static final WriteOptions IF_ABSENT = new WriteOptions(0L, null);

  @EJB(lookup = "java:global/restante/restante-ejb/RecordsBean!io.restante.record.Records")
  private Records records;

  @PersistenceContext private EntityManager entities;

  /** Stores the order, and its state for remote workers, in one transaction. */
  public void place(Order order) {
    entities.persist(order);
    records.put(ME, STATES.record(order.number()), "{\"paid\":false}", IF_ABSENT);
  }
}
