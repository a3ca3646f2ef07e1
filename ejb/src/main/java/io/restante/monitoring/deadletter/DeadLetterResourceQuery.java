package io.restante.monitoring.deadletter;

import io.restante.engine.resource.NameRanges;
import io.restante.platform.database.SqlStatement;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.List;

/**
 * A query for a page of the resources that have dead letters.
 *
 * @param names the resources that the caller wants and may read
 * @param rank the rank of the first resource of the page
 * @param name the name of the first resource of the page
 */
public record DeadLetterResourceQuery(
    String domain, long domainId, NameRanges names, long rank, String name, int limit) {
  /**
   * Returns the resources of a kind that has a counter of dead letters, the most first. The texts
   * are SQL.
   *
   * @param tables one of them has the alias {@code r}, and the column {@code domain_id}
   */
  public List<DeadLetterSource.RankedResource> byCounter(
      EntityManager entities, String tables, String id, String nameSql, String counter) {
    List<Object> parameters = new ArrayList<>(List.of(domainId, rank, rank, name));
    parameters.addAll(names.parameters());
    parameters.add(limit);
    return new SqlStatement(
            ("SELECT %1$s, %2$s, %3$s FROM %4$s WHERE r.domain_id = ? AND %1$s > 0"
                    + " AND (%1$s < ? OR %1$s = ? AND %2$s >= ?) AND %5$s ORDER BY 1 DESC, 2 LIMIT ?")
                .formatted(counter, nameSql, id, tables, names.condition(nameSql)))
        .list(
            entities,
            row ->
                new DeadLetterSource.RankedResource(
                    row.number(), row.text(), List.of(row.number())),
            parameters.toArray());
  }
}
