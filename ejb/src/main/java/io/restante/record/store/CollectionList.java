package io.restante.record.store;

import io.restante.access.Capability;
import io.restante.database.Row;
import io.restante.resource.ListedKind;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** The list of collections. */
public final class CollectionList implements ListedKind<CollectionRow> {
  static final String FULL_PERCENT =
      "GREATEST(100 * r.record_count DIV r.max_records, 100 * r.record_bytes DIV r.max_bytes)";

  @Override
  public String collection() {
    return "collections";
  }

  @Override
  public List<Capability> readers() {
    return List.of(Capability.RECORD_MANAGE);
  }

  @Override
  public String tables() {
    return "collection r FORCE INDEX (collection_name)";
  }

  @Override
  public String columns() {
    return CollectionRow.COLUMNS;
  }

  @Override
  public String inconsistent() {
    return "r.inconsistent_since IS NOT NULL";
  }

  @Override
  public Map<String, String> numbers() {
    return Map.of(
        "recordCount",
        "r.record_count",
        "recordBytes",
        "r.record_bytes",
        "fullPercent",
        FULL_PERCENT);
  }

  @Override
  public CollectionRow read(String domain, String name, Row row) throws SQLException {
    return CollectionRow.read(row);
  }
}
