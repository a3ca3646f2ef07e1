package io.restante.access.service;

import io.restante.access.Caller;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.Tuple;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads tokens, subjects, grants and names for the {@link PolicyCache}, each with one statement for
 * many keys. It runs outside the transaction of the caller, so that the cache has only committed
 * data.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class PolicyReader {
  private static final String TOKENS =
      "select t.tokenHash, p.principalId, t.id, t.expiresAt, t.lastUsedOn"
          + " from AccessToken t join t.principal p"
          + " where t.tokenHash in :keys and t.revokedAt is null and p.disabledAt is null";
  private static final String SUBJECTS =
      "select p.subject, p.principalId, (select i.issuer from StoredIssuer i) from Principal p"
          + " where p.subject in :keys and p.disabledAt is null";
  private static final String GRANTS =
      "select p.principalId, g from Principal p"
          + " left join GrantRecord g on g.principal = p.id and p.disabledAt is null"
          + " where p.principalId in :keys order by g.id";
  private static final String APPLICATION_IDS =
      "select p.name, p.principalId, p.kind from Principal p"
          + " where p.name in :keys and p.disabledAt is null";
  private static final String APPLICATION_NAMES =
      "select p.principalId, p.name, p.kind from Principal p"
          + " where p.principalId in :keys and p.disabledAt is null";

  @PersistenceContext private EntityManager entities;

  /** Returns the owners of tokens, without revoked tokens and disabled principals. */
  public Map<TokenHash, TokenOwner> owners(Collection<TokenHash> hashes) {
    Map<TokenHash, TokenOwner> found = new HashMap<>();
    for (Tuple row : select(TOKENS, hashes.stream().map(TokenHash::bytes).toList())) {
      found.put(
          new TokenHash(row.get(0, byte[].class)),
          new TokenOwner(
              new Caller(row.get(1, String.class)),
              row.get(2, Long.class),
              row.get(3, Instant.class),
              row.get(4, Instant.class)));
    }
    return found;
  }

  /** Returns the principals with these subjects, unless they are disabled. */
  public Map<String, SubjectOwner> subjectOwners(Collection<String> subjects) {
    Map<String, SubjectOwner> found = new HashMap<>();
    for (Tuple row : select(SUBJECTS, subjects)) {
      found.put(
          row.get(0, String.class),
          new SubjectOwner(new Caller(row.get(1, String.class)), row.get(2, String.class)));
    }
    return found;
  }

  /** Returns the grants of the principals that exist. A disabled principal has none. */
  public Map<String, List<Grant>> grants(Collection<String> principalIds) {
    Map<String, List<Grant>> found = new HashMap<>();
    for (Tuple row : select(GRANTS, principalIds)) {
      List<Grant> held = found.computeIfAbsent(row.get(0, String.class), id -> new ArrayList<>());
      if (row.get(1) instanceof GrantRecord stored) {
        held.add(stored.grant());
      }
    }
    found.replaceAll((id, held) -> List.copyOf(held));
    return found;
  }

  /** Returns the ids of the enabled applications with these names. */
  public Map<String, String> applicationIds(Collection<String> names) {
    return ofApplications(APPLICATION_IDS, names);
  }

  /** Returns the names of the enabled applications with these ids. */
  public Map<String, String> applicationNames(Collection<String> principalIds) {
    return ofApplications(APPLICATION_NAMES, principalIds);
  }

  private Map<String, String> ofApplications(String query, Collection<String> keys) {
    Map<String, String> found = new HashMap<>();
    for (Tuple row : select(query, keys)) {
      if (row.get(2, PrincipalKind.class) == PrincipalKind.APPLICATION) {
        found.put(row.get(0, String.class), row.get(1, String.class));
      }
    }
    return found;
  }

  private List<Tuple> select(String query, Collection<?> keys) {
    return entities.createQuery(query, Tuple.class).setParameter("keys", keys).getResultList();
  }
}
