package io.restante.engine.consistency;

import io.restante.engine.prepared.ReservationCheck;
import io.restante.engine.resource.NameRange;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Compares and repairs the counters of one kind of resource, in the transaction of its caller.
 *
 * <p>One statement compares a resource. It sees one moment, so counters and rows match although
 * nothing is locked. To mark or repair a resource, a transaction needs its lock.
 */
public abstract class CountStore<F extends ResourceTotals<F>> implements SequencedResources {
  private static final String IDS =
      """
      SELECT %2$s FROM %1$s JOIN domain d ON d.id = r.domain_id
        WHERE %2$s > ?1 AND r.name >= ?2 AND r.name < ?3 AND (?4 IS NULL OR d.name = ?4)
        ORDER BY %2$s LIMIT ?5
      """;

  private static final String MARK = "UPDATE %s SET inconsistent_since = ? WHERE %s = ?";
  private static final String MARKED =
      "SELECT COUNT(*) FROM %s c WHERE c.inconsistent_since IS NOT NULL";

  @PersistenceContext protected EntityManager entities;
  @Inject private ReservationCheck prepared;

  /**
   * The SQL of a kind.
   *
   * @param named the tables of the resources. The one with name and domain has the alias {@code r}
   * @param id the id of a resource in these tables
   * @param counters the table of the counters
   * @param key the id of a resource in this table
   * @param comparison selects the components of a {@link CounterComparison} in their order, for the
   *     resource with the id {@code ?1}
   */
  public record Tables(
      ResourceKind kind,
      String named,
      String id,
      String counters,
      String key,
      SqlStatement comparison) {}

  protected abstract Tables tables();

  /**
   * Returns a condition for the counters {@code c} that holds only if a comparison would find
   * nothing. With such a condition, one statement checks many resources.
   */
  protected Optional<String> provenConsistent() {
    return Optional.empty();
  }

  public abstract Optional<Long> find(String domain, String name);

  /** Locks a resource. Returns false if it does not exist. */
  public abstract boolean lock(long id);

  /** Sets the counters of a locked resource, and removes its mark. */
  public abstract void repair(long id, F counters);

  /** Reads the next columns of a comparison: those of the counters, or those of the rows. */
  protected abstract F totals(ResultRow row) throws SQLException;

  @Override
  public ResourceKind kind() {
    return tables().kind();
  }

  /**
   * Returns ids in ascending order.
   *
   * @param domain null for all domains
   * @param after the last id of the previous page, or 0
   */
  public List<Long> ids(String domain, NameRange names, long after, int limit) {
    return SqlStatement.numbered(IDS.formatted(tables().named(), tables().id()))
        .list(entities, ResultRow::number, after, names.lowest(), names.end(), domain, limit);
  }

  /** Compares a resource without a lock. */
  public Optional<CounterComparison<F>> compare(long id) {
    int faults = prepared.isConsistent(kind().resource(id)) ? 0 : 1;
    return tables().comparison().list(entities, row -> read(row, faults), id).stream().findFirst();
  }

  /** Marks a locked resource as inconsistent, so that it accepts no writes. */
  public void mark(long id, Instant now) {
    new SqlStatement(MARK.formatted(tables().counters(), tables().key()))
        .execute(entities, now, id);
  }

  /** Returns how many resources are marked as inconsistent. */
  public long countMarked() {
    return new SqlStatement(MARKED.formatted(tables().counters()))
        .list(entities, ResultRow::number)
        .get(0);
  }

  private CounterComparison<F> read(ResultRow row, int faults) throws SQLException {
    return new CounterComparison<>(
        row.text(),
        row.text(),
        row.instant(),
        totals(row),
        totals(row),
        row.number() + faults,
        row.number(),
        row.number(),
        row.number());
  }
}
