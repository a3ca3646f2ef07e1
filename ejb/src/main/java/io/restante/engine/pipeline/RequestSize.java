package io.restante.engine.pipeline;

/**
 * The size of a request.
 *
 * @param units the units of work, for instance the envelopes that it submits
 * @param bytes the memory that it needs
 */
public record RequestSize(int units, long bytes) {
  public static final RequestSize NONE = new RequestSize(0, 0);

  public RequestSize plus(RequestSize other) {
    return new RequestSize(units + other.units, bytes + other.bytes);
  }
}
