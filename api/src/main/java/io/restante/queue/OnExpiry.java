package io.restante.queue;

/** What a queue does with a message that expires. */
public enum OnExpiry {
  /** The message ends as {@link MessageState#EXPIRED}, and its body is deleted. */
  DELETE,
  /** The message becomes a dead letter with the reason {@code EXPIRED}, and loses its expiry. */
  PARK
}
