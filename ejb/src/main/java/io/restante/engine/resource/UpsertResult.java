package io.restante.engine.resource;

/** The state of something after a request, and whether the request has created it. */
public record UpsertResult<T>(T state, boolean created) {
  public static <T> UpsertResult<T> created(T state) {
    return new UpsertResult<>(state, true);
  }

  /** Returns the state of a resource that existed before. The request may have changed it. */
  public static <T> UpsertResult<T> existing(T state) {
    return new UpsertResult<>(state, false);
  }
}
