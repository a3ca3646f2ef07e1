package io.restante.engine.consistency;

import io.restante.access.Caller;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.engine.notification.ArrivalNotifier;
import io.restante.engine.prepared.PreparedStore;
import io.restante.engine.prepared.ReservationCheck;
import io.restante.engine.resource.NameRange;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.NotFoundException;
import io.restante.platform.database.AfterCommitAction;
import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The transactions of checks and repairs.
 *
 * <p>A comparison locks nothing. To mark or repair a resource, the transaction locks it and
 * compares again. A crash before the commit leaves the resource unchanged.
 */
@Stateless
public class ConsistencyTransaction {
  @Inject @Any private Instance<SequencedResources> kinds;
  @Inject private ReservationCheck reservations;
  @Inject private PreparedStore prepared;
  @Inject private AccessControl access;
  @Inject private AuditTrail audit;
  @Inject private Clock clock;
  @Inject private ArrivalNotifier arrivals;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry transaction;

  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<Long> ids(
      CountStore<?> resources, String domain, NameRange names, long after, int limit) {
    return resources.ids(domain, names, after, limit);
  }

  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public <F extends ResourceTotals<F>> Optional<CounterComparison<F>> compare(
      CountStore<F> resources, long id) {
    return resources.compare(id);
  }

  /** Compares under the lock, and marks the resource if it is inconsistent. */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public <F extends ResourceTotals<F>> Optional<CounterComparison<F>> confirm(
      CountStore<F> resources, long id) {
    return resources.lock(id)
        ? resources
            .compare(id)
            .map(
                found ->
                    found.isMarked() || found.isConsistent() ? found : mark(resources, id, found))
        : Optional.empty();
  }

  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public long countMarked(CountStore<?> resources) {
    return resources.countMarked();
  }

  /** Requires that the caller is an administrator, and audits the check. */
  public void recordCheck(Caller caller, ResourceKind kind, String domain, String pattern) {
    String action = kind.label() + ".check";
    access.requireAdministrator(caller, action);
    audit.record(AuditEntry.of(caller.principalId(), action).in(domain).on(kind.path(pattern)));
  }

  /** Corrects the counters of a resource by its rows, so that it accepts writes again. */
  public <F extends ResourceTotals<F>> CounterRepair<F> repair(
      Caller caller, CountStore<F> resources, String domain, String name) {
    String action = resources.kind().label() + ".repair";
    access.requireAdministrator(caller, action);
    long id = resources.find(domain, name).orElseThrow(NotFoundException::new);
    if (!resources.lock(id)) {
      throw new NotFoundException();
    }
    CounterComparison<F> found = resources.compare(id).orElseThrow(NotFoundException::new);
    F counters = found.rows().notBelow(found.counters());
    resources.repair(id, counters);
    notifyConsumers(resources.kind(), id);
    reservations.repair(resources.kind().resource(id));
    audit.record(
        AuditEntry.of(caller.principalId(), action)
            .in(domain)
            .on(resources.kind().path(name))
            .withDetail("before: " + found.counters().text() + "; after: " + counters.text()));
    return new CounterRepair<>(domain, name, found.counters(), counters);
  }

  /**
   * Prepares all resources for use after the database was restored to an earlier state. Raises
   * their sequences, so that numbers which were assigned after that state are not assigned again.
   * Locks all resources.
   *
   * @param skipped a number larger than what any resource has assigned since that state
   * @return the number of resources of each kind
   */
  public Map<ResourceKind, Integer> restored(Caller caller, long skipped) {
    access.requireAdministrator(caller, "database.restored");
    Map<ResourceKind, Integer> changed = new EnumMap<>(ResourceKind.class);
    kinds.stream()
        .sorted(Comparator.comparing(SequencedResources::kind))
        .forEach(kind -> changed.put(kind.kind(), kind.skipSequences(skipped)));
    prepared.markRestored();
    audit.record(
        AuditEntry.of(caller.principalId(), "database.restored").withDetail("skipped " + skipped));
    return changed;
  }

  private <F extends ResourceTotals<F>> CounterComparison<F> mark(
      CountStore<F> resources, long id, CounterComparison<F> found) {
    Instant now = clock.instant();
    resources.mark(id, now);
    notifyConsumers(resources.kind(), id);
    audit.record(
        AuditEntry.of(null, resources.kind().label() + ".inconsistent")
            .in(found.domain())
            .on(resources.kind().path(found.name()))
            .withDetail(
                "counters: %s; rows: %s, misplaced %d"
                    .formatted(found.counters().text(), found.rows().text(), found.misplaced())));
    return found.markedAt(now);
  }

  private void notifyConsumers(ResourceKind kind, long id) {
    transaction.registerInterposedSynchronization(
        new AfterCommitAction(() -> arrivals.resourceChanged(kind.name(), id)));
  }
}
