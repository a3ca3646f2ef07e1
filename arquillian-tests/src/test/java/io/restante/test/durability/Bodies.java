package io.restante.test.durability;

import java.nio.charset.StandardCharsets;

/** Bodies that are computed from their message ids, so that every client can check them. */
final class Bodies {

  private static final int MAX_REPEATS = 100;

  private Bodies() {}

  /** Returns the message id, repeated 0 to 99 times. */
  static byte[] of(String messageId) {
    int repeats = Math.floorMod(messageId.hashCode(), MAX_REPEATS);
    return messageId.repeat(repeats).getBytes(StandardCharsets.UTF_8);
  }
}
