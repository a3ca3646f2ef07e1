package io.restante.scheduling.due;

import io.restante.engine.resource.ResourceKind;
import io.restante.platform.database.DatabaseTime;
import io.restante.platform.database.SqlStatement;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.List;

/**
 * Finds due schedules and saga deadlines by the index of {@code due_at}, without locks. Rows that
 * are not due are not read.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class DueRows {
  private static final String PAGE =
      """
      SELECT due_at, id, CONCAT(domain_id, ' ', COALESCE(target, name)), content_bytes, refusal
        FROM %1$s FORCE INDEX (%1$s_due)
        WHERE (due_at > ? OR (due_at = ? AND id > ?)) AND due_at <= ? ORDER BY due_at, id LIMIT ?
      """;

  @PersistenceContext private EntityManager entities;

  /** A place in the index. */
  public record Position(Instant dueAt, long id) {
    static final Position FIRST = after(Instant.EPOCH);

    static Position after(Instant time) {
      return new Position(time, Long.MAX_VALUE);
    }
  }

  /**
   * A row.
   *
   * @param target the same for rows that send to the same resource
   * @param refusal the code of its last refusal, or null
   */
  public record DueEntry(Position position, String target, int bytes, String refusal) {}

  public List<DueEntry> page(ResourceKind kind, Position after, Instant until, int limit) {
    return new SqlStatement(PAGE.formatted(kind.label()))
        .list(
            entities,
            row ->
                new DueEntry(
                    new Position(row.instant(), row.number()),
                    row.text(),
                    row.integer(),
                    row.text()),
            after.dueAt(),
            after.dueAt(),
            after.id(),
            until,
            limit);
  }

  /** Returns the time of the database. */
  public Instant now() {
    return DatabaseTime.read(entities);
  }
}
