package io.restante.engine.resource;

import io.restante.access.Caller;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.identifier.Identifiers;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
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
 * Creates, finds and deletes domains.
 *
 * <p>Table {@code domain} is unique by name. If two requests create the same domain at the same
 * time, the second transaction fails with a duplicate key. It is repeated, and finds the domain.
 */
@Stateless
public class DomainService {
  private static final List<String> KINDS =
      List.of("queue", "topic", "mailbox", "collection", "schedule", "saga", "device");
  private static final SqlStatement INBOX =
      new SqlStatement("SELECT 1 FROM inbox WHERE domain = ? LIMIT 1");

  @PersistenceContext private EntityManager entities;
  @Inject private AccessControl access;
  @Inject private AuditTrail audit;
  @Inject private Clock clock;

  /** Creates a domain, unless it exists. */
  public UpsertResult<DomainState> ensure(Caller caller, String name) {
    Identifiers.require("domain", name);
    access.requireAdministrator(caller, "domain.create");
    Optional<Domain> present = find(name);
    if (present.isPresent()) {
      return UpsertResult.existing(present.get().state());
    }
    Identifiers.requireNewName("domain", name);
    Domain made = new Domain(name, clock.instant());
    entities.persist(made);
    audit.record(AuditEntry.of(caller.principalId(), "domain.create").in(name));
    return UpsertResult.created(made.state());
  }

  /**
   * Deletes an empty domain, and locks only its row. The foreign key of a new resource waits for
   * this lock, and its request then finds no domain.
   *
   * @throws RestanteException CONFLICT for {@code main}, and if the domain has a resource
   */
  public void delete(Caller caller, String name) {
    Identifiers.require("domain", name);
    access.requireAdministrator(caller, "domain.delete");
    if (name.equals(Identifiers.MAIN_DOMAIN)) {
      throw new RestanteException(ErrorCode.CONFLICT, "Each installation needs the domain main.");
    }
    long id =
        new SqlStatement("SELECT id FROM domain WHERE name = ? FOR UPDATE")
            .list(entities, ResultRow::number, name).stream()
                .findAny()
                .orElseThrow(NotFoundException::new);
    KINDS.forEach(
        kind ->
            requireNone(
                kind,
                new SqlStatement("SELECT 1 FROM " + kind + " WHERE domain_id = ? LIMIT 1"),
                id));
    requireNone("record of the inbox", INBOX, name);
    new SqlStatement("DELETE FROM domain WHERE id = ?").execute(entities, id);
    audit.record(AuditEntry.of(caller.principalId(), "domain.delete").in(name));
  }

  private void requireNone(String kind, SqlStatement search, Object domain) {
    if (!search.list(entities, ResultRow::number, domain).isEmpty()) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "The domain has a " + kind + ". Only an empty domain can be deleted.");
    }
  }

  /**
   * Returns domains in the order of their names.
   *
   * @param after the last name of the batch before, or null
   */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public List<DomainState> list(Caller caller, String after, int limit) {
    access.requireAdministrator(caller, "domain.list");
    return entities
        .createQuery("select d from Domain d where d.name > :after order by d.name", Domain.class)
        .setParameter("after", after == null ? "" : after)
        .setMaxResults(limit)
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
