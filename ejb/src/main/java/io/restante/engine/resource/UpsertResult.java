package io.restante.engine.resource;

/**
 * The result of a request that creates or updates: the state afterwards, and whether the request
 * has created it.
 */
public record UpsertResult<T>(T state, boolean created) {
  public static <T> UpsertResult<T> created(T state) {
    return new UpsertResult<>(state, true);
  }

  /** Returns the state of a resource that existed before. The request may have changed it. */
  public static <T> UpsertResult<T> existing(T state) {
    return new UpsertResult<>(state, false);
  }
}
