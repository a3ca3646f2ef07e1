package io.restante.record.store;

import io.restante.gauge.GaugedKind;
import io.restante.gauge.Measure;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.util.List;
import java.util.Map;

/** The gauges of collections. */
@ApplicationScoped
class CollectionGauges {

  @Produces
  GaugedKind gauges() {
    return new GaugedKind.Named(
        "collection",
        "collections",
        "collection r FORCE INDEX (PRIMARY)",
        "r.id",
        Map.of("name", "r.name"),
        List.of(
            Measure.sum("stored_records", "Records", "r.record_count"),
            Measure.sum("stored_bytes", "Bytes of the records", "r.record_bytes"),
            Measure.quota("Used share of the fullest quota", CollectionList.FULL_PERCENT)));
  }
}
