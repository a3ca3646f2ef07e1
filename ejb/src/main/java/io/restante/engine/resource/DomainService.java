package io.restante.engine.resource;

import io.restante.access.Caller;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.access.service.GrantRevocation;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.identifier.Identifiers;
import io.restante.platform.change.ChangeTracker;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.queue.QueueAddress;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Clock;
import java.util.List;
import java.util.Map;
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
  private static final SqlStatement FORWARDS =
      new SqlStatement(
          """
          SELECT f.queue_id, d.name, q.name FROM queue_forward f
          STRAIGHT_JOIN queue q ON q.id = f.queue_id STRAIGHT_JOIN domain d ON d.id = q.domain_id
          WHERE f.domain = ? AND f.peer IS NULL ORDER BY f.queue_id
          """);
  private static final SqlStatement DELETE_FORWARD =
      new SqlStatement(
          "DELETE FROM queue_forward WHERE queue_id = ? AND domain = ? AND peer IS NULL");

  @PersistenceContext private EntityManager entities;
  @Inject private AccessControl access;
  @Inject private GrantRevocation grants;
  @Inject private RetiredSequenceStore retired;
  @Inject private AuditTrail audit;
  @Inject private Clock clock;

  /** Creates a domain, unless it exists. This takes two seconds if the name has had grants. */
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
    entities.flush();
    if (retired.forgetDomain(name)) {
      // The insert has waited for the deletion. Other nodes may still know the domain's grants.
      ChangeTracker.awaitAllNodes();
    }
    audit.record(AuditEntry.of(caller.principalId(), "domain.create").in(name));
    return UpsertResult.created(made.state());
  }

  /**
   * Deletes an empty domain, with the grants and the forwards that name it. Locks the principals of
   * these grants, the row of the domain, and the forwards. A crash leaves all or none of them. The
   * foreign key of a new resource waits for the lock of the domain, and its request then finds no
   * domain.
   *
   * @throws RestanteException CONFLICT for {@code main}, and if the domain has a resource
   */
  public void delete(Caller caller, String name) {
    Identifiers.require("domain", name);
    access.requireAdministrator(caller, "domain.delete");
    if (name.equals(Identifiers.MAIN_DOMAIN)) {
      throw new RestanteException(ErrorCode.CONFLICT, "Each installation needs the domain main.");
    }
    // The first check keeps a refused deletion from locking the principals of a large domain.
    requireEmpty(requireId(name), name);
    boolean hadGrants = grants.endWithDomain(caller.principalId(), name);
    long id =
        new SqlStatement("SELECT id FROM domain WHERE name = ? FOR UPDATE")
            .list(entities, ResultRow::number, name).stream()
                .findAny()
                .orElseThrow(NotFoundException::new);
    requireEmpty(id, name);
    deleteForwardsTo(caller, name);
    if (hadGrants) {
      retired.retireDomain(name);
    }
    new SqlStatement("DELETE FROM domain WHERE id = ?").execute(entities, id);
    audit.record(AuditEntry.of(caller.principalId(), "domain.delete").in(name));
  }

  /** A forward whose principal has grants in all domains would send to the next owner. */
  private void deleteForwardsTo(Caller caller, String name) {
    SqlStatement.RowMapper<Map.Entry<Long, QueueAddress>> sources =
        row -> Map.entry(row.number(), new QueueAddress(row.text(), row.text()));
    for (Map.Entry<Long, QueueAddress> source : FORWARDS.list(entities, sources, name)) {
      if (DELETE_FORWARD.execute(entities, source.getKey(), name) > 0) {
        audit.record(
            AuditEntry.of(caller.principalId(), "forward.delete")
                .on(source.getValue())
                .withDetail("the domain " + name + " was deleted"));
      }
    }
  }

  private void requireEmpty(long id, String name) {
    KINDS.forEach(
        kind ->
            requireNone(
                kind,
                new SqlStatement("SELECT 1 FROM " + kind + " WHERE domain_id = ? LIMIT 1"),
                id));
    requireNone("record of the inbox", INBOX, name);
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

  /** Returns those of the names that no domain has, in their order. Checks no grant. */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public List<String> missing(List<String> names) {
    if (names.isEmpty()) {
      return names;
    }
    List<String> present =
        entities
            .createQuery("select d.name from Domain d where d.name in :names", String.class)
            .setParameter("names", names)
            .getResultList();
    return names.stream().filter(name -> !present.contains(name)).toList();
  }

  private Optional<Domain> find(String name) {
    return entities
        .createQuery("select d from Domain d where d.name = :name", Domain.class)
        .setParameter("name", name)
        .getResultStream()
        .findFirst();
  }
}
