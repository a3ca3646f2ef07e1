package io.restante.engine.body;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.access.Caller;
import io.restante.engine.selector.PublisherIdentity;
import io.restante.queue.message.DelayedEvent;
import java.util.Map;
import java.util.UUID;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.MessageAnnotations;
import org.junit.jupiter.api.Test;

class InternalAnnotationsTest {
  private static final AmqpValue TEXT = new AmqpValue("text");
  private static final DelayedEvent LONGEST =
      new DelayedEvent("t".repeat(128), "e".repeat(128), new Caller(UUID.randomUUID().toString()));

  @Test
  void longestMarksAddNothingToAMessageWithoutHeaderAndAnnotations() {
    AmqpMessage sent = AmqpMessage.read(AmqpCodec.encode(TEXT));

    assertThat(InternalAnnotations.sizeWithout(marked(sent))).isEqualTo(stored(sent).length);
  }

  /** The sender may have used the long form of a map, which has six more bytes. */
  @Test
  void annotationsOfTheSenderCount() {
    for (int length = 0; length < 300; length++) {
      AmqpMessage sent = annotated(Symbol.valueOf("x-opt-own"), length);
      int size = stored(sent).length;

      assertThat(InternalAnnotations.sizeWithout(stored(sent))).isEqualTo(size);
      assertThat(InternalAnnotations.sizeWithout(marked(sent))).isIn(size, size - 6);
    }
  }

  @Test
  void dueEventIsNoLargerThanItWasSent() {
    Symbol key = Symbol.valueOf("x-opt-own");
    for (int length = 0; length < 300; length++) {
      AmqpMessage sent = annotated(key, length);

      AmqpMessage due = DelayedEvent.unwrap(LONGEST.wrap(sent).stored(), null);

      assertThat(stored(due).length).isLessThanOrEqualTo(stored(sent).length);
      assertThat(due.annotation(key)).isEqualTo(sent.annotation(key));
    }
  }

  @Test
  void senderCannotHideContentInAMark() {
    byte[] body = stored(annotated(InternalAnnotations.CLIENT, 100_000));

    assertThat(InternalAnnotations.sizeWithout(body))
        .isEqualTo(body.length - InternalAnnotations.MAX_BYTES);
  }

  private static AmqpMessage annotated(Symbol key, int length) {
    return AmqpMessage.read(
        AmqpCodec.encode(new MessageAnnotations(Map.of(key, "x".repeat(length))), TEXT));
  }

  private static byte[] marked(AmqpMessage sent) {
    return stored(LONGEST.wrap(new PublisherIdentity("client", "connection").mark(sent)));
  }

  private static byte[] stored(AmqpMessage message) {
    return AmqpBodies.content(message).bytes();
  }
}
