package io.restante.protocol.resource;

import io.restante.engine.body.AmqpMessage;
import io.restante.identifier.Ids;
import java.util.Map;
import java.util.Objects;
import org.apache.qpid.proton.amqp.Symbol;

/**
 * Tells a replace key that a sender has set from one that it has only received. A consumer that
 * passes a message on also sends its properties, and would replace messages in the next queue. So
 * each delivery repeats the key in an annotation, which clients pass on too.
 */
final class ReplaceKeys {
  static final String PROPERTY = "restanteReplaceKey";

  /** The name of the annotation, without its prefix. The resource adapter also has this name. */
  static final String RECEIVED = "received-replace-key";

  private static final Symbol ANNOTATION = Symbol.valueOf(AmqpMessage.OWN_ANNOTATIONS + RECEIVED);

  private ReplaceKeys() {}

  /** Returns the key that a receiver finds among the properties, or null. */
  static String shownIn(Map<?, ?> properties) {
    return Objects.toString(properties.get(PROPERTY), null);
  }

  /** Returns the key by which a message replaces others, or null. */
  static String chosenFor(AmqpMessage sent) {
    String key = shownIn(sent.applicationProperties());
    return key == null || key.equals(sent.annotation(ANNOTATION))
        ? null
        : Ids.require(PROPERTY, key);
  }
}
