package io.restante.record;

import io.restante.access.Protection;
import java.time.Instant;

/**
 * A record with its value.
 *
 * @param key the key of the record
 * @param revision a number that rises with each write. A collection uses no revision twice
 * @param updatedAt the time of the last write
 * @param expiresAt the time from which on the record does not exist, or null
 * @param value a JSON value, as text
 * @param redacted the parts that were left out if they were there, because the caller lacks {@code
 *     protected:read}. Null if the content is complete
 */
public record StoredRecord(
    String key,
    long revision,
    Instant updatedAt,
    Instant expiresAt,
    String value,
    Protection redacted) {}
