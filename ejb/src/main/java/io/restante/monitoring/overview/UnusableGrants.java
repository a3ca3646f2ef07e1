package io.restante.monitoring.overview;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.access.service.Grant;
import io.restante.access.service.GrantWarnings;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.RollingScan;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.TableReader;
import io.restante.platform.job.MaintenanceTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The findings of grants that can never match, for administrators. A {@link RollingScan} finds the
 * candidates. A change of grants inserts new rows, so the next search has them also in a large
 * table.
 */
@ApplicationScoped
class UnusableGrants implements OverviewPart {

  private static final int MAX_CANDIDATES = 1_000;

  private static final SqlStatement SLICE =
      new SqlStatement(
          """
          SELECT g.domain, COUNT(*), GROUP_CONCAT(IF(CONCAT(g.capability, '=', g.resource) NOT REGEXP ?
            AND (SELECT p.disabled_at FROM principal p WHERE p.id = g.principal) IS NULL, g.id, NULL) LIMIT %d)
          FROM access_grant g FORCE INDEX (PRIMARY) WHERE g.id > ? AND g.id <= ? GROUP BY g.domain
          """
              .formatted(MAX_CANDIDATES));

  private static final SqlStatement CANDIDATES =
      new SqlStatement(
          """
          SELECT p.principal_id, g.domain, g.capability, g.resource
          FROM JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k
          STRAIGHT_JOIN access_grant g FORCE INDEX (PRIMARY) ON g.id = k.id
          STRAIGHT_JOIN principal p ON p.id = g.principal AND p.disabled_at IS NULL
          WHERE g.domain IN (?, '*') ORDER BY g.principal, g.domain, g.capability, g.resource
          """);

  @Inject private TableReader reader;
  @Inject private AccessControl access;

  private final RollingScan<Slice> scan =
      new RollingScan<>(after -> reader.sliceEnd("access_grant", after), this::readSlice);

  /** Each search continues the scan. A change on this node shows at once. */
  private final Cache<String, List<OverviewFinding>> found =
      Caffeine.newBuilder().maximumSize(100).expireAfterWrite(Duration.ofSeconds(30)).build();

  private record DomainPart(String domain, long rows, String candidates) {}

  private record Slice(long rows, List<DomainPart> withCandidates) implements RollingScan.Summary {}

  /** Without this task, the first overview of a node would read all grants. */
  @Produces
  MaintenanceTask task() {
    return MaintenanceTask.at("12", "examine new grants", scan::addNewSlices).alsoInAPause();
  }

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
    List<Long> ids =
        scan.refresh().stream()
            .flatMap(slice -> slice.withCandidates().stream())
            .filter(part -> part.domain().equals(domain) || part.domain().equals("*"))
            .flatMap(part -> RollingScan.ids(part.candidates()))
            .limit(MAX_CANDIDATES)
            .toList();
    return reader.list(CANDIDATES, UnusableGrants::read, JsonList.ofIds(ids), domain).stream()
        .flatMap(Optional::stream)
        .limit(20)
        .toList();
  }

  private Slice readSlice(long after, long last) {
    List<DomainPart> parts =
        reader.list(
            SLICE,
            row -> new DomainPart(row.text(), row.number(), row.text()),
            GrantWarnings.usualGrants(),
            after,
            last);
    return new Slice(
        parts.stream().mapToLong(DomainPart::rows).sum(),
        parts.stream().filter(part -> part.candidates() != null).toList());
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
