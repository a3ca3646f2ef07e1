package io.restante.web.record;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.restante.record.store.CollectionSettings;
import io.restante.web.json.ProtectedParts;
import io.restante.web.request.Defaults;

/**
 * The settings of a collection. An absent field keeps its value, or gets the default in a new
 * collection.
 */
public record CollectionRequest(
    Long maxRecords,
    Long maxBytes,
    Integer maxRecordBytes,
    Long ttlSeconds,
    @JsonProperty("protected") ProtectedParts protection) {
  CollectionSettings applyTo(CollectionSettings present) {
    long bytes = maxBytes == null ? present.maxBytes() : maxBytes;
    int usual = CollectionSettings.DEFAULT.maxRecordBytes();
    return new CollectionSettings(
        maxRecords == null ? present.maxRecords() : maxRecords,
        bytes,
        maxRecordBytes == null
            ? (int) Defaults.atMost(present.maxRecordBytes(), usual, present.maxBytes(), bytes)
            : maxRecordBytes,
        ttlSeconds == null ? present.ttlSeconds() : ttlSeconds);
  }
}
