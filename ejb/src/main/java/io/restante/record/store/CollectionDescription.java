package io.restante.record.store;

import io.restante.access.Capability;
import io.restante.engine.resource.ListedKind;
import io.restante.monitoring.gauge.GaugeDefinition;
import io.restante.monitoring.gauge.GaugedKind;
import io.restante.monitoring.overview.AttentionCondition;
import io.restante.monitoring.overview.AttentionReason;
import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewPart;
import io.restante.platform.database.ResultRow;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * Supplies the SQL by which the resource list, the gauges and the overview read key-value
 * collections.
 */
@ApplicationScoped
public class CollectionDescription implements ListedKind<CollectionRow>, OverviewPart {
  private static final String RECORDS = "r.record_count";
  private static final String BYTES = "r.record_bytes";
  private static final String FULL_PERCENT =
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
  public String inconsistentSince() {
    return "r.inconsistent_since";
  }

  @Override
  public Map<String, String> numbers() {
    return Map.of("recordCount", RECORDS, "recordBytes", BYTES, "fullPercent", FULL_PERCENT);
  }

  @Override
  public CollectionRow read(String domain, String name, ResultRow row) throws SQLException {
    return CollectionRow.read(row);
  }

  @Produces
  GaugedKind gauges() {
    return new GaugedKind.Named(
        "collection",
        "collections",
        "collection r FORCE INDEX (PRIMARY)",
        "r.id",
        Map.of("name", "r.name"),
        List.of(
            GaugeDefinition.sum("stored_records", "Records", RECORDS),
            GaugeDefinition.sum("stored_bytes", "Bytes of the records", BYTES),
            GaugeDefinition.quota("Used share of the fullest quota", FULL_PERCENT)));
  }

  @Override
  public void addTo(OverviewBuilder overview) {
    overview
        .rows(this)
        .check(
            AttentionCondition.since(AttentionReason.INCONSISTENT, inconsistentSince()),
            AttentionCondition.nearlyFull(FULL_PERCENT));
  }
}
