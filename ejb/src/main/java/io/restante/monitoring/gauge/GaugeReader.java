package io.restante.monitoring.gauge;

import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the gauge values of resources from the database. Each call is one statement, which locks
 * nothing.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class GaugeReader {
  private static final String PAGE =
      "SELECT %1$s, d.name, %2$s FROM (SELECT CAST(?1 AS DATETIME(3)) AS now) clock"
          + " STRAIGHT_JOIN %3$s STRAIGHT_JOIN domain d ON d.id = r.domain_id"
          + " WHERE %1$s > ?2 ORDER BY %1$s LIMIT ?3";

  @PersistenceContext private EntityManager entities;
  @Inject private Clock clock;

  /**
   * The numbers of one resource.
   *
   * @param labels names and values in turn
   * @param values in the order of the gauge definitions. NaN if the resource does not have a number
   */
  public record ResourceValues(long id, String[] labels, double[] values) {}

  /** Returns resources by ascending id. */
  public List<ResourceValues> page(GaugedKind.Named kind, long after, int limit) {
    List<String> labels = List.copyOf(kind.labels().keySet());
    String columns =
        Stream.concat(
                labels.stream().map(kind.labels()::get),
                kind.measures().stream().map(GaugeDefinition::sql))
            .collect(Collectors.joining(", "));
    return SqlStatement.numbered(PAGE.formatted(kind.id(), columns, kind.tables()))
        .list(
            entities,
            row ->
                new ResourceValues(
                    row.number(), labels(row, labels), values(row, kind.measures().size())),
            clock.instant(),
            after,
            limit);
  }

  /** Returns the total of each gauge over all rows. */
  public double[] totals(String tables, List<GaugeDefinition> measures) {
    String columns =
        measures.stream().map(GaugeDefinition::totalSql).collect(Collectors.joining(", "));
    return new SqlStatement("SELECT " + columns + " FROM " + tables)
        .list(entities, row -> values(row, measures.size()))
        .get(0);
  }

  private static String[] labels(ResultRow row, List<String> names) throws SQLException {
    List<String> labels = new ArrayList<>(List.of("domain", row.text()));
    for (String name : names) {
      labels.add(name);
      labels.add(row.text());
    }
    return labels.toArray(String[]::new);
  }

  private static double[] values(ResultRow row, int count) throws SQLException {
    double[] values = new double[count];
    for (int i = 0; i < count; i++) {
      values[i] = row.realOrNaN();
    }
    return values;
  }
}
