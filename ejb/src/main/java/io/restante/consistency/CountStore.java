package io.restante.consistency;

import io.restante.database.Row;
import io.restante.database.Sql;
import io.restante.resource.NameRange;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.List;

/**
 * The statements that the checks of all kinds share. Each kind adds its comparison and its repair.
 */
public abstract class CountStore<F extends ResourceTotals<F>> implements CountedResources<F> {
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
  protected CountStore(String named, String id, String counters, String key) {
    ids = Sql.numbered(IDS.formatted(named, id));
    mark = new Sql("UPDATE %s SET inconsistent_since = ? WHERE %s = ?".formatted(counters, key));
    countMarked =
        new Sql("SELECT COUNT(*) FROM " + counters + " c WHERE c.inconsistent_since IS NOT NULL");
  }

  @Override
  public List<Long> ids(String domain, NameRange names, long after, int limit) {
    return ids.list(entities, Row::number, after, names.lowest(), names.end(), domain, limit);
  }

  @Override
  public void mark(long id, Instant now) {
    mark.execute(entities, now, id);
  }

  @Override
  public long countMarked() {
    return countMarked.list(entities, Row::number).get(0);
  }
}
