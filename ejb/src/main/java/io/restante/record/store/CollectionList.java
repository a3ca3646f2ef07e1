package io.restante.record.store;

import io.restante.access.Capability;
import io.restante.database.Row;
import io.restante.resource.ListedKind;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** The list of collections. */
public final class CollectionList implements ListedKind<CollectionRow> {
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
    return Map.of("recordCount", "r.record_count", "recordBytes", "r.record_bytes");
  }

  @Override
  public CollectionRow read(String domain, String name, Row row) throws SQLException {
    return CollectionRow.read(row);
  }
}
