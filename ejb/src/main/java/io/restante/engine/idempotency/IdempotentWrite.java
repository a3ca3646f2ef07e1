package io.restante.engine.idempotency;

import java.util.Optional;

/**
 * The way in which the answer to a write is stored.
 *
 * @param key empty if the caller sent no Idempotency-Key. Then the answer is not stored
 * @param encrypted whether the answer contains a secret, and so must be encrypted
 * @param resource the resource that the write changes
 */
public record IdempotentWrite(Optional<IdempotencyKey> key, boolean encrypted, String resource) {}
