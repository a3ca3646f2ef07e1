package io.restante.access.service;

import jakarta.persistence.EntityManager;
import jakarta.persistence.Query;
import java.util.List;

/**
 * Reads the principals that a filter selects, without locks.
 *
 * <p>Few principals may have a grant on a resource, or a whole fleet. If they are few, the search
 * begins with their grants, and sorts them. Otherwise it reads the principals by name, and checks
 * the grants of each until the page is full. The statements fix this order, because the estimates
 * of the database do not tell the two cases apart.
 *
 * <p>The names of a fleet are adjacent, but those of other fleets can precede them. So the first
 * page also begins with the grants, unless most principals have one.
 */
final class PrincipalSearch {
  /** The most grants that each page reads and sorts. */
  private static final int FEW_GRANTS = 500;

  /** Names have only visible ASCII characters. */
  private static final char PREFIX_RANGE_END = '\u007f';

  private static final String ON_RESOURCE =
      "g.domain IN ('*', :domain) AND g.resource IN (:patterns)";

  private static final String GRANTS =
      " FROM access_grant g FORCE INDEX (access_grant_resource) WHERE " + ON_RESOURCE;

  private static final String FROM_GRANTS =
      " FROM (SELECT DISTINCT g.principal"
          + GRANTS
          + ") k STRAIGHT_JOIN principal p FORCE INDEX (PRIMARY) ON p.id = k.principal";

  /** The database could turn {@code EXISTS} into a join that begins with all grants. */
  private static final String HAS_GRANT =
      " AND (SELECT 1 FROM access_grant g FORCE INDEX (access_grant_once)"
          + " WHERE g.principal = p.id AND "
          + ON_RESOURCE
          + " LIMIT 1) IS NOT NULL";

  private final EntityManager entities;
  private final PrincipalFilter filter;
  private final boolean hasFewGrants;

  PrincipalSearch(EntityManager entities, PrincipalFilter filter) {
    this.entities = entities;
    this.filter = filter;
    this.hasFewGrants = isByGrant() && countGrantsUpTo(FEW_GRANTS + 1) <= FEW_GRANTS;
  }

  /**
   * Returns principals in the order of their names.
   *
   * @param total the result of {@link #count}
   */
  @SuppressWarnings("unchecked")
  List<Principal> page(String after, int limit, long total) {
    boolean beginsWithGrants =
        hasFewGrants || (after.isEmpty() && isWideByGrant() && 2 * total < lastId());
    String sql = "SELECT p.*" + rows(beginsWithGrants) + " AND p.name > :after ORDER BY p.name";
    return bind(entities.createNativeQuery(sql, Principal.class))
        .setParameter("after", after)
        .setMaxResults(limit)
        .getResultList();
  }

  long count() {
    String sql = "SELECT COUNT(*)" + rows(hasFewGrants || isWideByGrant());
    return number(bind(entities.createNativeQuery(sql)));
  }

  /** Unless the filter leaves out the fleet, the grants are fewer than the principals to check. */
  private boolean isWideByGrant() {
    return isByGrant()
        && filter.prefix().isEmpty()
        && filter.subject() == null
        && (filter.kind() == null || filter.kind() == PrincipalKind.DEVICE);
  }

  /** Estimates the number of all principals. */
  private long lastId() {
    return number(entities.createNativeQuery("SELECT COALESCE(MAX(p.id), 0) FROM principal p"));
  }

  private long countGrantsUpTo(int limit) {
    String sql = "SELECT COUNT(*) FROM (SELECT 1" + GRANTS + " LIMIT " + limit + ") k";
    return number(bindResource(entities.createNativeQuery(sql)));
  }

  private String rows(boolean beginsWithGrants) {
    return (beginsWithGrants ? FROM_GRANTS : " FROM principal p FORCE INDEX (" + index() + ")")
        + " WHERE p.name >= :lowest AND p.name < :end"
        + (filter.subject() == null ? "" : " AND p.subject = :subject")
        + (filter.kind() == null ? "" : " AND p.kind = :kind")
        + (isByGrant() ? " AND p.disabled_at IS NULL" : "")
        + (isByGrant() && !beginsWithGrants ? HAS_GRANT : "");
  }

  private String index() {
    if (filter.subject() != null) {
      return "principal_subject";
    }
    return filter.kind() == null ? "principal_name" : "principal_kind_name";
  }

  private Query bind(Query query) {
    query.setParameter("lowest", filter.prefix());
    query.setParameter("end", filter.prefix() + PREFIX_RANGE_END);
    if (filter.subject() != null) {
      query.setParameter("subject", filter.subject());
    }
    if (filter.kind() != null) {
      query.setParameter("kind", filter.kind().name());
    }
    return isByGrant() ? bindResource(query) : query;
  }

  private Query bindResource(Query query) {
    return query
        .setParameter("domain", filter.domain())
        .setParameter("patterns", Grant.patternsOf(filter.resource()));
  }

  private boolean isByGrant() {
    return filter.resource() != null;
  }

  private static long number(Query query) {
    return ((Number) query.getSingleResult()).longValue();
  }
}
