package io.restante.test.amqp.protocols;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.test.queue.RestQueue;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/** A way to use a queue, as the administrator. It holds at most one delivery. */
interface Protocol extends AutoCloseable {
  /**
   * The content of a message.
   *
   * @param contentType null for JSON
   * @param text the JSON, the text, or the bytes in hexadecimal
   */
  record Body(String contentType, String text, Map<String, String> headers) {
    static Body of(String contentType, byte[] bytes, Map<String, String> headers) {
      return new Body(
          contentType,
          isBinary(contentType) ? HexFormat.of().formatHex(bytes) : new String(bytes, UTF_8),
          headers);
    }

    byte[] bytes() {
      return isBinary(contentType) ? HexFormat.of().parseHex(text) : text.getBytes(UTF_8);
    }

    private static boolean isBinary(String contentType) {
      return contentType != null && !contentType.startsWith("text/");
    }
  }

  record Received(String messageId, int attempt, Body body) {}

  enum Outcome {
    ACK,
    NACK,
    PARK,
    RELEASE
  }

  /**
   * Returns {@code STORED}, or the code of the refusal.
   *
   * @param key the ordering key, or null
   */
  String send(RestQueue queue, String messageId, String key, Body body) throws Exception;

  Optional<Received> receive(RestQueue queue) throws Exception;

  /** Settles the last delivery, and waits for the commit. */
  void settle(RestQueue queue, Outcome outcome) throws Exception;

  @Override
  default void close() {}
}
