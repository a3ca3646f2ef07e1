package io.restante.resource;

import io.restante.access.Caller;
import io.restante.access.service.AccessControl;
import io.restante.audit.AuditEntry;
import io.restante.audit.AuditTrail;
import io.restante.error.NotFoundException;
import io.restante.identifier.Identifiers;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/**
 * Creates and finds domains.
 *
 * <p>Table {@code domain} is unique by name. If two requests create the same domain at the same
 * time, the second transaction fails with a duplicate key. It is repeated, and finds the domain.
 */
@Stateless
public class DomainService {
  @PersistenceContext private EntityManager entities;
  @Inject private AccessControl access;
  @Inject private AuditTrail audit;
  @Inject private Clock clock;

  /** Creates a domain, unless it exists. */
  public Change<DomainState> ensure(Caller caller, String name) {
    Identifiers.require("domain", name);
    access.requireAdministrator(caller, "domain.create");
    Optional<Domain> present = find(name);
    if (present.isPresent()) {
      return Change.existing(present.get().state());
    }
    Identifiers.requireNewName("domain", name);
    Domain made = new Domain(name, clock.instant());
    entities.persist(made);
    audit.record(AuditEntry.of(caller.principalId(), "domain.create").in(name));
    return Change.created(made.state());
  }

  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public List<DomainState> list(Caller caller) {
    access.requireAdministrator(caller, "domain.list");
    return entities
        .createQuery("select d from Domain d order by d.name", Domain.class)
        .getResultStream()
        .map(Domain::state)
        .toList();
  }

  /**
   * Returns the id of a domain.
   *
   * @throws NotFoundException if there is no such domain
   */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public long requireId(String name) {
    return find(name).map(Domain::id).orElseThrow(NotFoundException::new);
  }

  private Optional<Domain> find(String name) {
    return entities
        .createQuery("select d from Domain d where d.name = :name", Domain.class)
        .setParameter("name", name)
        .getResultStream()
        .findFirst();
  }
}
