package io.restante.record;

import java.time.Instant;

/**
 * A record with its value.
 *
 * @param key the key of the record
 * @param revision a number that rises with each write. A collection uses no revision twice
 * @param updatedAt the time of the last write
 * @param expiresAt the time from which on the record does not exist, or null
 * @param value a JSON value, as text
 */
public record StoredRecord(
    String key, long revision, Instant updatedAt, Instant expiresAt, String value) {}
