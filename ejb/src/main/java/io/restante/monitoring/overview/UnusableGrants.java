package io.restante.monitoring.overview;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.access.service.Grant;
import io.restante.access.service.GrantWarnings;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The findings of grants that can never match, for administrators. */
@ApplicationScoped
class UnusableGrants implements OverviewPart {

  private static final SqlStatement UNUSUAL =
      new SqlStatement(
          """
          SELECT p.principal_id, g.domain, g.capability, g.resource FROM access_grant g
          STRAIGHT_JOIN principal p ON p.id = g.principal AND p.disabled_at IS NULL
          WHERE g.domain IN (?, '*') AND CONCAT(g.capability, '=', g.resource) NOT REGEXP ? LIMIT 1000
          """);

  @PersistenceContext private EntityManager entities;
  @Inject private AccessControl access;

  /** The search reads all grants. A change on this node shows at once. */
  private final Cache<String, List<OverviewFinding>> found =
      Caffeine.newBuilder().maximumSize(100).expireAfterWrite(Duration.ofSeconds(30)).build();

  @Override
  public void addTo(OverviewBuilder overview) {
    if (access.isAdministrator(overview.caller())) {
      found
          .get(access.changes() + " " + overview.domain(), same -> search(overview.domain()))
          .forEach(overview::add);
    }
  }

  /** Returns few, so that they leave room for the findings of other kinds. */
  private List<OverviewFinding> search(String domain) {
    return UNUSUAL
        .list(entities, UnusableGrants::read, domain, GrantWarnings.usualGrants())
        .stream()
        .flatMap(Optional::stream)
        .limit(20)
        .toList();
  }

  private static Optional<OverviewFinding> read(ResultRow row) throws SQLException {
    String principal = "principals/" + row.text();
    return GrantWarnings.of(
            new Grant(row.text(), Capability.parse("capability", row.text()), row.text()))
        .map(
            warning ->
                new OverviewFinding("GRANT_NEVER_MATCHES", principal, null, null, null, warning));
  }
}
