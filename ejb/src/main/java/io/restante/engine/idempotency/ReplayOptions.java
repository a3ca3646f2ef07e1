package io.restante.engine.idempotency;

/**
 * Describes how the answer to a command is stored, so that a retry gets it again.
 *
 * @param resource the resource that the command changes
 * @param encrypted whether the answer contains a secret, and so must be encrypted
 */
public record ReplayOptions<T>(
    IdempotencyKey key, WriteAnswer.Renderer<T> renderer, String resource, boolean encrypted) {}
