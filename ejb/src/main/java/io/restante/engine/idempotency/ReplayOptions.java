package io.restante.engine.idempotency;

/**
 * The way in which the answer to a command is stored for retries.
 *
 * @param resource the resource that the command changes
 * @param encrypted whether the answer contains a secret, and so must be encrypted
 */
public record ReplayOptions<T>(
    IdempotencyKey key, WriteAnswer.Renderer<T> renderer, String resource, boolean encrypted) {}
