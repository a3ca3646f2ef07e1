package io.restante.engine.resource;

/** A number of messages and the sum of their bytes. */
public record MessageVolume(long messages, long bytes) {
  public static final MessageVolume NONE = new MessageVolume(0, 0);

  public MessageVolume minus(MessageVolume other) {
    return new MessageVolume(messages - other.messages, bytes - other.bytes);
  }

  public MessageVolume plus(MessageVolume other) {
    return new MessageVolume(messages + other.messages, bytes + other.bytes);
  }

  public MessageVolume atMost(MessageVolume other) {
    return new MessageVolume(Math.min(messages, other.messages), Math.min(bytes, other.bytes));
  }
}
