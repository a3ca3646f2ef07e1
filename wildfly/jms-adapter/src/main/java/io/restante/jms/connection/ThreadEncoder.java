package io.restante.jms.connection;

import java.util.List;
import java.util.Map;
import org.apache.qpid.jms.provider.amqp.message.AmqpCodec;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;

/**
 * The encoder that Qpid JMS has for each thread. It keeps the last long string, list and map that
 * it has encoded, so each thread of the server would keep the body of its last message.
 */
final class ThreadEncoder {
  private static final int MAX_KEPT_BYTES = 64 << 10;

  /** Values above 255 bytes have their own encodings, and these keep the body. */
  private static final AmqpValue REPLACEMENT = new AmqpValue(List.of(Map.of("", " ".repeat(256))));

  private ThreadEncoder() {}

  /** Lets the encoder of this thread forget a message that it has just encoded. */
  static void forget(byte[] message) {
    if (message.length > MAX_KEPT_BYTES) {
      AmqpCodec.encode(REPLACEMENT).release();
    }
  }
}
