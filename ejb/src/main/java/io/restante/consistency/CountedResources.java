package io.restante.consistency;

import io.restante.database.Row;
import io.restante.database.Sql;
import io.restante.resource.NameRange;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Compares and repairs the resources of one kind, in the transaction of its caller. */
public abstract class CountedResources<F extends ResourceTotals<F>> implements SequencedResources {
  private static final String IDS =
      """
      SELECT %2$s FROM %1$s JOIN domain d ON d.id = r.domain_id
        WHERE %2$s > ?1 AND r.name >= ?2 AND r.name < ?3 AND (?4 IS NULL OR d.name = ?4)
        ORDER BY %2$s LIMIT ?5
      """;

  private final Sql ids;
  private final Sql mark;
  private final Sql countMarked;

  @PersistenceContext protected EntityManager entities;

  /**
   * @param named the tables of the resources. The one with name and domain has the alias {@code r}
   * @param id the id of a resource in these tables
   * @param counters the table of the counters
   * @param key the id of a resource in this table
   */
  protected CountedResources(String named, String id, String counters, String key) {
    ids = Sql.numbered(IDS.formatted(named, id));
    mark = new Sql("UPDATE %s SET inconsistent_since = ? WHERE %s = ?".formatted(counters, key));
    countMarked =
        new Sql("SELECT COUNT(*) FROM " + counters + " c WHERE c.inconsistent_since IS NOT NULL");
  }

  /**
   * Returns ids in ascending order.
   *
   * @param domain null for all domains
   * @param after the last id of the previous page, or 0
   */
  public List<Long> ids(String domain, NameRange names, long after, int limit) {
    return ids.list(entities, Row::number, after, names.lowest(), names.end(), domain, limit);
  }

  public abstract Optional<Long> find(String domain, String name);

  /** Locks a resource. Returns false if it does not exist. */
  public abstract boolean lock(long id);

  /** Compares a resource by one statement, without a lock. */
  public abstract Optional<Comparison<F>> compare(long id);

  /** Marks a locked resource as inconsistent, so that it accepts no writes. */
  public void mark(long id, Instant now) {
    mark.execute(entities, now, id);
  }

  /** Sets the counters of a locked resource, and removes its mark. */
  public abstract void repair(long id, F counters);

  /** Returns how many resources are marked as inconsistent. */
  public long countMarked() {
    return countMarked.list(entities, Row::number).get(0);
  }
}
