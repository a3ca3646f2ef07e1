package io.restante.platform.database;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;
import java.util.Optional;

/** Runs the queries of background scans. Each sees committed rows, and locks nothing. */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class TableReader {
  /** The first condition is constant. If there are too few ids for a slice, no range is read. */
  private static final String SLICE_END =
      "SELECT id FROM %1$s FORCE INDEX (PRIMARY) WHERE (SELECT MAX(id) FROM %1$s) > ?1 + %2$d"
          + " AND id > ?1 ORDER BY id LIMIT 1 OFFSET %2$d";

  @PersistenceContext private EntityManager entities;

  public <T> List<T> list(
      SqlStatement query, SqlStatement.RowMapper<T> mapper, Object... parameters) {
    return query.list(entities, mapper, parameters);
  }

  /** Returns the last id of the next slice of a {@link RollingScan}, if enough rows follow. */
  public Optional<Long> sliceEnd(String table, long after) {
    return SqlStatement.numbered(SLICE_END.formatted(table, RollingScan.SLICE_ROWS - 1))
        .list(entities, ResultRow::number, after)
        .stream()
        .findFirst();
  }
}
