package io.restante.engine.outbox;

import io.restante.access.Caller;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.error.NotFoundException;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;

/** Lets administrators see the outbox, and retry dead events. */
@Stateless
public class OutboxAdministration {
  private static final int MAX_LISTED_DEAD = 100;

  @Inject private OutboxStore store;
  @Inject private Outbox outbox;
  @Inject private AccessControl access;
  @Inject private AuditTrail audit;
  @Inject private Clock clock;

  /**
   * Returns the number of events in each state, and the newest dead ones. Takes no locks.
   *
   * @param includeDone true reads each processed event that is still kept
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public OutboxState state(Caller caller, boolean includeDone) {
    access.requireAdministrator(caller, "outbox.read");
    return new OutboxState(
        includeDone ? store.countAll() : store.countNotDone(clock.instant()),
        store.newestDead(MAX_LISTED_DEAD).stream().map(OutboxEvent::dead).toList());
  }

  /**
   * Retries a dead event, and audits this.
   *
   * @throws io.restante.error.RestanteException CONFLICT if the event is not dead
   */
  public void retry(Caller caller, long eventId) {
    access.requireAdministrator(caller, "outbox.retry");
    OutboxEvent event = store.lock(eventId).orElseThrow(NotFoundException::new);
    event.retry(clock.instant());
    store.save(List.of(event));
    audit.record(
        AuditEntry.of(caller.principalId(), "outbox.retry").withDetail("event " + eventId));
    outbox.publishAfterCommit();
  }
}
