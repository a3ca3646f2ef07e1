package io.restante.resource;

/** The state of something after a request, and whether the request has created it. */
public record Change<T>(T state, boolean created) {
  public static <T> Change<T> created(T state) {
    return new Change<>(state, true);
  }

  /** Returns the state of a resource that existed before. The request may have changed it. */
  public static <T> Change<T> existing(T state) {
    return new Change<>(state, false);
  }
}
