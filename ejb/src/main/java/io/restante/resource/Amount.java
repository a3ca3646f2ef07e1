package io.restante.resource;

/** A number of messages and the sum of their bytes. */
public record Amount(long messages, long bytes) {
  public static final Amount NONE = new Amount(0, 0);

  public Amount minus(Amount other) {
    return new Amount(messages - other.messages, bytes - other.bytes);
  }

  public Amount plus(Amount other) {
    return new Amount(messages + other.messages, bytes + other.bytes);
  }

  public Amount atMost(Amount other) {
    return new Amount(Math.min(messages, other.messages), Math.min(bytes, other.bytes));
  }
}
