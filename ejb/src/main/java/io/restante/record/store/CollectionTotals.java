package io.restante.record.store;

import io.restante.engine.consistency.ResourceTotals;
import io.restante.platform.database.ResultRow;
import java.sql.SQLException;

/**
 * The numbers of a collection, by its counters or by its rows.
 *
 * @param nextRevision by the rows, it is one more than the highest revision
 */
public record CollectionTotals(long recordCount, long recordBytes, long nextRevision)
    implements ResourceTotals<CollectionTotals> {
  static CollectionTotals read(ResultRow row) throws SQLException {
    return new CollectionTotals(row.number(), row.number(), row.number());
  }

  CollectionTotals plus(long records, long bytes, long revisions) {
    return new CollectionTotals(
        recordCount + records, recordBytes + bytes, nextRevision + revisions);
  }

  @Override
  public CollectionTotals notBelow(CollectionTotals counters) {
    return new CollectionTotals(
        recordCount, recordBytes, Math.max(nextRevision, counters.nextRevision));
  }

  @Override
  public boolean matches(CollectionTotals rows) {
    return equals(rows.notBelow(this));
  }

  @Override
  public String text() {
    return "records %d (%d bytes), next %d".formatted(recordCount, recordBytes, nextRevision);
  }
}
