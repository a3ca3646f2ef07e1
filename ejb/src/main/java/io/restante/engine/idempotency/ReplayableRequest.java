package io.restante.engine.idempotency;

/** The Idempotency-Key of a request, and the renderer of its answer. */
public record ReplayableRequest<T>(IdempotencyKey key, WriteAnswer.Renderer<T> renderer) {
  /** Adds the details that only the write knows. */
  public ReplayOptions<T> on(String resource, boolean encrypted) {
    return new ReplayOptions<>(key, renderer, resource, encrypted);
  }
}
