package io.restante.access.service;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.Tuple;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reads tokens, subjects, grants and names for the {@link PolicyCache}, each with one statement for
 * many keys. It runs outside the transaction of the caller, so that the cache has only committed
 * data. Each device reads its token and its grants, so these two bypass the mapping (ADR 22).
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class PolicyReader {
  private static final SqlStatement TOKENS =
      new SqlStatement(
          """
          SELECT t.token_hash, p.principal_id, t.id, t.expires_at, t.last_used_on
            FROM JSON_TABLE(?, '$[*]' COLUMNS (hash CHAR(64) CHARACTER SET ascii PATH '$')) k
            STRAIGHT_JOIN access_token t FORCE INDEX (access_token_hash) ON t.token_hash = UNHEX(k.hash)
            STRAIGHT_JOIN principal p FORCE INDEX (PRIMARY) ON p.id = t.principal
            WHERE t.revoked_at IS NULL AND p.disabled_at IS NULL
          """);
  private static final String SUBJECTS =
      "select p.subject, p.principalId, (select i.issuer from StoredIssuer i) from Principal p"
          + " where p.subject in :keys and p.disabledAt is null";
  private static final SqlStatement GRANTS =
      new SqlStatement(
          """
          SELECT p.principal_id, g.id, g.domain, g.capability, g.resource
            FROM JSON_TABLE(?, '$[*]' COLUMNS (
              id VARCHAR(36) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$')) k
            STRAIGHT_JOIN principal p FORCE INDEX (principal_principal_id) ON p.principal_id = k.id
            LEFT JOIN access_grant g FORCE INDEX (access_grant_once)
              ON g.principal = p.id AND p.disabled_at IS NULL
          """);
  private static final String APPLICATION_IDS =
      "select p.name, p.principalId, p.kind from Principal p"
          + " where p.name in :keys and p.disabledAt is null";
  private static final String APPLICATION_NAMES =
      "select p.principalId, p.name, p.kind from Principal p"
          + " where p.principalId in :keys and p.disabledAt is null";

  @PersistenceContext private EntityManager entities;

  /** Returns the owners of tokens, without revoked tokens and disabled principals. */
  public Map<TokenHash, TokenOwner> owners(Collection<TokenHash> hashes) {
    String keys =
        JsonList.of(hashes, (hash, json) -> json.write(HexFormat.of().formatHex(hash.bytes())));
    return TOKENS
        .list(
            entities,
            row ->
                Map.entry(
                    new TokenHash(row.bytes()),
                    new TokenOwner(
                        new Caller(row.text()), row.number(), row.instant(), row.instant())),
            keys)
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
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
    Map<String, SortedMap<Long, Grant>> byId = new HashMap<>();
    String keys = JsonList.of(principalIds, (id, json) -> json.write(id));
    for (GrantRow row : GRANTS.list(entities, GrantRow::read, keys)) {
      SortedMap<Long, Grant> held = byId.computeIfAbsent(row.principalId(), _ -> new TreeMap<>());
      if (row.grant() != null) {
        held.put(row.id(), row.grant());
      }
    }
    Map<String, List<Grant>> found = new HashMap<>();
    byId.forEach((principalId, held) -> found.put(principalId, List.copyOf(held.values())));
    return found;
  }

  /** The id and the grant are null for a principal without grants. */
  private record GrantRow(String principalId, Long id, Grant grant) {
    static GrantRow read(ResultRow row) throws SQLException {
      String principalId = row.text();
      Long id = row.numberOrNull();
      return new GrantRow(
          principalId,
          id,
          id == null
              ? null
              : new Grant(row.text(), Capability.parse("capability", row.text()), row.text()));
    }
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
