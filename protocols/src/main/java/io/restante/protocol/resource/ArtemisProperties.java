package io.restante.protocol.resource;

import io.restante.engine.body.AmqpMessage;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.identifier.JmsNames;
import io.restante.platform.config.WarningOnce;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import org.apache.qpid.proton.amqp.Binary;

/**
 * The properties by which programs control Artemis.
 *
 * @param id the message id for {@code _AMQ_DUPL_ID}, or null
 * @param deliveryTime {@code _AMQ_SCHED_DELIVERY} in milliseconds since 1970, or 0
 */
record ArtemisProperties(String id, long deliveryTime) {

  static final String DUPLICATE_ID = "_AMQ_DUPL_ID";

  private static final String PREFIX = "_AMQ_";
  private static final String DELIVERY_TIME = "_AMQ_SCHED_DELIVERY";

  /** A bean that sends a dead letter again also sends the properties of its move. */
  private static final Set<String> KNOWN =
      Set.of(
          DUPLICATE_ID,
          DELIVERY_TIME,
          "_AMQ_ORIG_QUEUE",
          "_AMQ_ORIG_ADDRESS",
          "_AMQ_ORIG_MESSAGE_ID",
          "_AMQ_ORIG_ROUTING_TYPE",
          "_AMQ_ACTUAL_EXPIRY");

  /** Reads the properties, and warns once of each that has no effect. */
  static ArtemisProperties of(AmqpMessage sent, boolean isForQueue) {
    Map<?, ?> properties = sent.applicationProperties();
    for (Object key : properties.keySet()) {
      if (key instanceof String name
          && name.startsWith(PREFIX)
          && !KNOWN.contains(name)
          && !(isForQueue && name.equals(AmqpMessage.LAST_VALUE))) {
        WarningOnce.log(
            "A message has the property %s of Artemis. Restante stores it, but it has no effect."
                .formatted(Identifiers.quote(name)));
      }
    }
    return new ArtemisProperties(
        id(properties.get(DUPLICATE_ID)), time(properties.get(DELIVERY_TIME)));
  }

  private static String id(Object value) {
    if (value instanceof Binary bytes) {
      int start = bytes.getArrayOffset();
      return id(HexFormat.of().formatHex(bytes.getArray(), start, start + bytes.getLength()));
    }
    return value == null || value.equals("") ? null : JmsNames.id(value.toString());
  }

  private static long time(Object value) {
    if (value == null || value instanceof Number) {
      return value == null ? 0 : ((Number) value).longValue();
    }
    if (value instanceof String text && text.strip().matches("[0-9]{1,18}")) {
      return Long.parseLong(text.strip());
    }
    throw new ValidationFailedException(DELIVERY_TIME, "must be milliseconds since 1970");
  }
}
