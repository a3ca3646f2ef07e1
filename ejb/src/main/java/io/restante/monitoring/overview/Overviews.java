package io.restante.monitoring.overview;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.access.service.GrantedPatterns;
import io.restante.engine.resource.DomainService;
import io.restante.identifier.Identifiers;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Clock;
import java.util.List;
import java.util.function.Function;

/**
 * Builds the overview of a domain for operators: its totals, and the queues, topics and other
 * resources that need attention. Reads committed data without locks.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class Overviews {
  @PersistenceContext private EntityManager entities;
  @Inject @Any private Instance<OverviewPart> parts;
  @Inject private AccessControl access;
  @Inject private DomainService domains;
  @Inject private Clock clock;

  /**
   * Returns the overview of the resources that the caller may read.
   *
   * @throws io.restante.error.NotFoundException if there is no such domain, or the caller has no
   *     grant in it
   */
  public DomainOverview read(Caller caller, String domain) {
    Identifiers.require("domain", domain);
    Function<List<Capability>, GrantedPatterns> grants =
        readers -> access.patterns(caller, readers, domain, "overview");
    // The refusal must not depend on whether the domain exists.
    access.patterns(caller, List.of(Capability.QUEUE_INSPECT), domain, "overview");
    OverviewBuilder overview =
        new OverviewBuilder(
            entities, caller, domain, domains.requireId(domain), clock.instant(), grants);
    parts.forEach(part -> part.addTo(overview));
    return overview.result();
  }
}
