package io.restante.access.service;

import io.restante.error.NotFoundException;
import io.restante.identifier.Identifiers;
import io.restante.platform.database.BoundedSweep;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.OwnedRows;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.pool.IdleTransactionLimit;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Collectors;

/**
 * Tables {@code principal}, {@code access_token} and {@code access_grant}. A change of a principal
 * or its grants locks the row of the principal first. So does the revocation of a token.
 */
@ApplicationScoped
class PrincipalStore {
  private static final SqlStatement DELETE_TOKENS =
      new SqlStatement("DELETE FROM access_token WHERE principal = ? LIMIT ?");

  private static final OwnedRows TOKENS_AND_GRANTS =
      new OwnedRows(
          new OwnedRows.Table("access_token", "access_token_principal", "principal"),
          new OwnedRows.Table("access_grant", "access_grant_once", "principal"));

  private static final OwnedRows.Table PRINCIPALS =
      new OwnedRows.Table("principal", "PRIMARY", "id");

  private static final String BY_IDS =
      """
      SELECT p.* FROM JSON_TABLE(:ids, '$[*]' COLUMNS (id BIGINT PATH '$')) k
      STRAIGHT_JOIN principal p FORCE INDEX (PRIMARY) ON p.id = k.id
      """;

  private static final SqlStatement DELETE_GRANTS =
      new SqlStatement(
          """
          DELETE g FROM JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k
          STRAIGHT_JOIN access_grant g FORCE INDEX (PRIMARY) ON g.id = k.id
          """);

  @PersistenceContext private EntityManager entities;
  @Inject private IdleTransactionLimit idleLimit;

  void add(Object entity) {
    entities.persist(entity);
  }

  /**
   * Returns principals, oldest first: after the one with an id, or from the first if it is null.
   */
  List<Principal> oldest(String after, int limit) {
    return entities
        .createQuery("select p from Principal p where p.id > :after order by p.id", Principal.class)
        .setParameter("after", after == null ? 0L : require(after).id())
        .setMaxResults(limit)
        .getResultList();
  }

  PrincipalSearch search(PrincipalFilter filter) {
    return new PrincipalSearch(entities, filter);
  }

  Optional<Principal> find(String principalId) {
    return entities
        .createQuery("select p from Principal p where p.principalId = :id", Principal.class)
        .setParameter("id", principalId)
        .getResultStream()
        .findFirst();
  }

  Optional<Principal> findBySubject(String subject) {
    return entities
        .createQuery("select p from Principal p where p.subject = :subject", Principal.class)
        .setParameter("subject", subject)
        .getResultStream()
        .findFirst();
  }

  Optional<Principal> findByName(String name) {
    return entities
        .createQuery("select p from Principal p where p.name = :name", Principal.class)
        .setParameter("name", name)
        .getResultStream()
        .findFirst();
  }

  Principal require(String principalId) {
    Identifiers.requireConfidential("principal", principalId);
    return find(principalId).orElseThrow(NotFoundException::new);
  }

  Principal lock(String principalId) {
    Identifiers.requireConfidential("principal", principalId);
    idleLimit.apply();
    return entities
        .createQuery("select p from Principal p where p.principalId = :id", Principal.class)
        .setParameter("id", principalId)
        .setLockMode(LockModeType.PESSIMISTIC_WRITE)
        .getResultStream()
        .findFirst()
        .orElseThrow(NotFoundException::new);
  }

  /** Returns those principals that exist, read without a lock. */
  List<Principal> readAll(Collection<Long> ids) {
    return byIds(BY_IDS, ids);
  }

  /** Locks those principals that exist, in the order of the ids. */
  List<Principal> lockAll(Collection<Long> ids) {
    if (ids.isEmpty()) {
      return List.of();
    }
    idleLimit.apply();
    return byIds(BY_IDS + " FOR UPDATE", ids);
  }

  @SuppressWarnings("unchecked")
  private List<Principal> byIds(String sql, Collection<Long> ids) {
    return entities
        .createNativeQuery(sql, Principal.class)
        .setParameter("ids", JsonList.ofIds(ids))
        .getResultList();
  }

  /** Returns the grants of principals by the ids of their rows. */
  Map<Long, List<GrantRecord>> grantsOf(List<Principal> principals) {
    if (principals.isEmpty()) {
      return Map.of();
    }
    return entities
        .createQuery(
            "select g from GrantRecord g where g.principal in :keys order by g.id",
            GrantRecord.class)
        .setParameter("keys", principals.stream().map(Principal::id).toList())
        .getResultList()
        .stream()
        .collect(Collectors.groupingBy(GrantRecord::principal));
  }

  List<Grant> grantsOf(Principal principal) {
    return entities
        .createQuery(
            "select g from GrantRecord g where g.principal = :principal order by g.id",
            GrantRecord.class)
        .setParameter("principal", principal.id())
        .getResultStream()
        .map(GrantRecord::grant)
        .toList();
  }

  /** Deletes grants of locked principals. */
  void deleteGrants(List<GrantRecord> grants) {
    DELETE_GRANTS.execute(entities, JsonList.ofIds(grants.stream().map(GrantRecord::id).toList()));
  }

  void replaceGrants(Principal principal, List<Grant> grants) {
    entities
        .createQuery("delete from GrantRecord g where g.principal = :principal")
        .setParameter("principal", principal.id())
        .executeUpdate();
    grants.stream()
        .distinct()
        .forEach(grant -> entities.persist(new GrantRecord(principal, grant)));
  }

  /** Returns tokens, oldest first: after the one with an id, or from the first if it is null. */
  List<AccessToken> tokensOf(Principal principal, String after, int limit) {
    return entities
        .createQuery(
            "select t from AccessToken t where t.principal = :principal and t.id > :after order by t.id",
            AccessToken.class)
        .setParameter("after", after == null ? 0L : requireToken(principal, after).id())
        .setMaxResults(limit)
        .setParameter("principal", principal)
        .getResultList();
  }

  /**
   * Returns true for each locked principal that this transaction can delete, and false for one with
   * many rows. Deletes a batch of the tokens of a principal that is alone. Principals for which the
   * transaction has no room are absent.
   */
  Map<Long, Boolean> prepareDeletion(SortedSet<Long> locked) {
    if (locked.size() != 1) {
      return TOKENS_AND_GRANTS.choose(entities, locked);
    }
    int tokens = DELETE_TOKENS.execute(entities, locked.first(), BoundedSweep.BATCH_SIZE);
    return Map.of(locked.first(), tokens < BoundedSweep.BATCH_SIZE);
  }

  /** Deletes locked principals. A foreign key deletes their rows in {@code device}. */
  void deleteWithTokensAndGrants(SortedSet<Long> ids) {
    TOKENS_AND_GRANTS.delete(entities, ids);
    PRINCIPALS.delete(entities, ids);
  }

  AccessToken requireToken(Principal principal, String tokenId) {
    Identifiers.requireConfidential("token", tokenId);
    return entities
        .createQuery(
            "select t from AccessToken t where t.principal = :principal and t.tokenId = :id",
            AccessToken.class)
        .setParameter("principal", principal)
        .setParameter("id", tokenId)
        .getResultStream()
        .findFirst()
        .orElseThrow(NotFoundException::new);
  }

  Optional<AccessToken> findToken(byte[] hash) {
    return entities
        .createQuery("select t from AccessToken t where t.tokenHash = :hash", AccessToken.class)
        .setParameter("hash", hash)
        .getResultStream()
        .findFirst();
  }
}
