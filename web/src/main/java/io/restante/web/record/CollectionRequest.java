package io.restante.web.record;

import io.restante.record.store.CollectionSettings;

/**
 * The settings of a collection. An absent field keeps its value, or gets the default in a new
 * collection.
 */
public record CollectionRequest(
    Long maxRecords, Long maxBytes, Integer maxRecordBytes, Long ttlSeconds) {
  CollectionSettings applyTo(CollectionSettings present) {
    return new CollectionSettings(
        maxRecords == null ? present.maxRecords() : maxRecords,
        maxBytes == null ? present.maxBytes() : maxBytes,
        maxRecordBytes == null ? present.maxRecordBytes() : maxRecordBytes,
        ttlSeconds == null ? present.ttlSeconds() : ttlSeconds);
  }
}
