package io.restante.engine.body;

import java.nio.ByteBuffer;
import java.util.Set;
import org.apache.qpid.proton.amqp.Symbol;

/**
 * The annotations that Restante adds to a message before it stores it. The sender does not know
 * them, so they count for no limit and no quota.
 */
public final class InternalAnnotations {
  public static final Symbol CLIENT = Symbol.valueOf(AmqpMessage.OWN_ANNOTATIONS + "client");
  public static final Symbol CONNECTION =
      Symbol.valueOf(AmqpMessage.OWN_ANNOTATIONS + "connection");
  public static final Symbol DELAYED_EVENT = Symbol.valueOf(AmqpMessage.OWN_ANNOTATIONS + "event");

  /**
   * These annotations together have fewer bytes. A sender that uses their names gains no more than
   * this.
   */
  static final int MAX_BYTES = 512;

  private static final Set<Symbol> ALL = Set.of(CLIENT, CONNECTION, DELAYED_EVENT);

  private InternalAnnotations() {}

  /** Returns the size of {@link MessageBody#bytes} without these annotations. */
  public static int sizeWithout(byte[] body) {
    if (ByteBuffer.wrap(body).getInt() != MessageBody.AMQP) {
      return body.length;
    }
    int marks =
        AmqpMessage.annotationBytes(
            body, Integer.BYTES, key -> key instanceof Symbol name && ALL.contains(name));
    return body.length - Math.min(marks, MAX_BYTES);
  }
}
