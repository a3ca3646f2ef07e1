package io.restante.engine.idempotency;

/**
 * Makes a request safe to retry: has its Idempotency-Key, and the renderer of the answer that is
 * stored.
 */
public record ReplayableRequest<T>(IdempotencyKey key, WriteAnswer.Renderer<T> renderer) {
  /** Adds the details that only the write knows. */
  public ReplayOptions<T> on(String resource, boolean encrypted) {
    return new ReplayOptions<>(key, renderer, resource, encrypted);
  }
}
