package io.restante.engine.prepared;

import io.restante.engine.resource.MessageVolume;
import io.restante.engine.resource.ResourceId;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Compares the reservations of a resource with the rows of the {@linkplain PreparedCommit prepared
 * commits}, and repairs them.
 */
@ApplicationScoped
public class ReservationCheck {
  /** One statement sees one moment, so the comparison needs no lock. */
  private static final String COMPARE =
      """
      SELECT prepared, 0, 0, 0, 0 FROM %s WHERE %s = ?1 AND prepared IS NOT NULL
      UNION ALL SELECT NULL, millis, nonce, COUNT(*), SUM(body_bytes) FROM prepared_part
        WHERE resource_id = ?1 AND kind = ?2 AND item_id IS NOT NULL GROUP BY millis, nonce
      """;

  @PersistenceContext private EntityManager entities;
  @Inject private PreparedStore store;

  private record ComparedRow(String column, CommitId commit, MessageVolume room) {}

  private record Mismatch(SendReservations noted, Map<CommitId, MessageVolume> ofRows) {}

  public boolean isConsistent(ResourceId resource) {
    return difference(resource).isEmpty();
  }

  /** Repairs a locked resource. */
  public void repair(ResourceId resource) {
    difference(resource)
        .ifPresent(
            found -> {
              found.noted().repair(found.ofRows());
              store.save(resource, found.noted());
            });
  }

  private Optional<Mismatch> difference(ResourceId resource) {
    PreparedStore.CounterTable counters = PreparedStore.COUNTERS.get(resource.kind());
    if (counters == null) {
      return Optional.empty();
    }
    List<ComparedRow> lines =
        SqlStatement.numbered(COMPARE.formatted(counters.table(), counters.id()))
            .list(
                entities,
                row ->
                    new ComparedRow(
                        row.text(),
                        new CommitId(row.number(), row.number()),
                        new MessageVolume(row.number(), row.number())),
                resource.id(),
                resource.kind().name());
    SendReservations noted =
        new SendReservations(
            lines.stream()
                .map(ComparedRow::column)
                .filter(Objects::nonNull)
                .findAny()
                .orElse(null));
    Map<CommitId, MessageVolume> ofRows =
        lines.stream()
            .filter(line -> line.column() == null)
            .collect(Collectors.toMap(ComparedRow::commit, ComparedRow::room));
    return noted.byCommit().equals(ofRows)
        ? Optional.empty()
        : Optional.of(new Mismatch(noted, ofRows));
  }
}
