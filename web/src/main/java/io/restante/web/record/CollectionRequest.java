package io.restante.web.record;

import io.restante.record.store.CollectionSettings;
import io.restante.web.request.Defaults;

/**
 * The settings of a collection. An absent field keeps its value, or gets the default in a new
 * collection.
 */
public record CollectionRequest(
    Long maxRecords, Long maxBytes, Integer maxRecordBytes, Long ttlSeconds) {
  CollectionSettings applyTo(CollectionSettings present) {
    long bytes = maxBytes == null ? present.maxBytes() : maxBytes;
    long usualLimit = Math.min(CollectionSettings.DEFAULT.maxRecordBytes(), present.maxBytes());
    return new CollectionSettings(
        maxRecords == null ? present.maxRecords() : maxRecords,
        bytes,
        maxRecordBytes == null
            ? (int) Defaults.atMost(present.maxRecordBytes(), usualLimit, bytes)
            : maxRecordBytes,
        ttlSeconds == null ? present.ttlSeconds() : ttlSeconds);
  }
}
