package io.restante.engine.body;

import static io.restante.queue.VerifiedSender.DEVICE_PROPERTY;
import static io.restante.queue.VerifiedSender.SENDER_PROPERTY;

import io.restante.platform.config.WarningOnce;
import io.restante.queue.VerifiedSender;
import java.util.Map;
import java.util.TreeMap;

/**
 * The two reserved properties that show a verified sender. A producer may send headers or
 * properties with these names, as a consumer does that passes a message on. They are stored with
 * the content, but no consumer and no selector sees them.
 */
public final class VerifiedProperties {
  private static final String HIDDEN =
      "A producer has set restanteVerifiedSender or restanteVerifiedDevice. Consumers do not get its values, because only the forward of a mailbox can set them.";

  private VerifiedProperties() {}

  /** Returns true if a key of headers or of application properties is reserved. */
  public static boolean isReserved(Object key) {
    String name = String.valueOf(key);
    return name.equals(SENDER_PROPERTY) || name.equals(DEVICE_PROPERTY);
  }

  /** Returns the value of a reserved property, or null. The sender may be null. */
  public static String value(VerifiedSender sender, String name) {
    if (sender == null) {
      return null;
    }
    return name.equals(SENDER_PROPERTY) ? sender.principalId() : sender.device();
  }

  /**
   * Returns content for JMS and AMQP, whose reserved properties are those of its verified sender.
   * If nothing needs to change, an AMQP message keeps its bytes.
   *
   * @param sent the application properties of the content, or its headers if it has no AMQP form
   */
  public static MessageBody apply(MessageBody content, Map<?, ?> sent) {
    VerifiedSender sender = content.verifiedSender();
    if (hasReserved(sent)) {
      WarningOnce.log(HIDDEN);
    } else if (sender == null) {
      return content;
    }
    Map<String, String> verified = new TreeMap<>();
    verified.put(SENDER_PROPERTY, value(sender, SENDER_PROPERTY));
    verified.put(DEVICE_PROPERTY, value(sender, DEVICE_PROPERTY));
    Map<String, String> headers = new TreeMap<>(content.headers());
    verified.forEach((name, value) -> headers.compute(name, (_, _) -> value));
    return new MessageBody(
        content.payload(),
        headers,
        content.contentType(),
        content.amqp() == null
            ? null
            : AmqpMessage.read(content.amqp().bytes())
                .withProperties(new TreeMap<String, Object>(verified))
                .stored(),
        sender);
  }

  /** Returns headers without the reserved names. */
  static Map<String, String> removeFrom(Map<String, String> headers) {
    if (!headers.containsKey(SENDER_PROPERTY) && !headers.containsKey(DEVICE_PROPERTY)) {
      return headers;
    }
    WarningOnce.log(HIDDEN);
    Map<String, String> others = new TreeMap<>(headers);
    others.keySet().removeIf(VerifiedProperties::isReserved);
    return others;
  }

  private static boolean hasReserved(Map<?, ?> properties) {
    for (Object key : properties.keySet()) {
      if (isReserved(key)) {
        return true;
      }
    }
    return false;
  }
}
