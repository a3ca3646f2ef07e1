package io.restante.engine.body;

import io.restante.identifier.Headers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.qpid.proton.amqp.messaging.ApplicationProperties;
import org.apache.qpid.proton.amqp.messaging.Properties;

/** The conversion between headers and the properties of an AMQP message. */
final class AmqpHeaders {
  /** A field of the section {@code properties} that is a header. */
  private record Field(
      String header, Function<Properties, Object> get, BiConsumer<Properties, String> set) {}

  private static final List<Field> FIELDS =
      List.of(
          new Field(MessageHead.SUBJECT, Properties::getSubject, Properties::setSubject),
          new Field(
              MessageHead.CORRELATION_ID,
              Properties::getCorrelationId,
              Properties::setCorrelationId),
          new Field("amqp.reply-to", Properties::getReplyTo, Properties::setReplyTo));

  private AmqpHeaders() {}

  /** Returns the first properties that obey the rule for headers. */
  static Map<String, String> of(AmqpMessage message) {
    return of(message, UnaryOperator.identity());
  }

  /**
   * @param decimals decodes decimals. If it leaves them as they are, they are left out
   */
  static Map<String, String> of(AmqpMessage message, UnaryOperator<Object> decimals) {
    Map<String, String> headers = new TreeMap<>();
    forEach(
        message,
        (name, value) -> {
          String text = AmqpValues.text(decimals.apply(value));
          if (headers.size() < Headers.MOST && Headers.isValid(name, text)) {
            headers.putIfAbsent(name, text);
          }
        });
    return headers;
  }

  /** Returns each property that has a value, also those that break the rule for headers. */
  static Map<String, String> all(AmqpMessage message) {
    Map<String, String> headers = new TreeMap<>();
    forEach(
        message,
        (name, value) ->
            headers.computeIfAbsent(
                name, same -> AmqpValues.text(AmqpDecimals.decodeDescribed(value))));
    return headers;
  }

  /** Returns true if each property is a string, and is one of the headers. */
  static boolean areComplete(AmqpMessage message) {
    List<Object> values = new ArrayList<>();
    forEach(message, (name, value) -> values.add(value));
    return values.size() == of(message).size()
        && values.stream().allMatch(String.class::isInstance);
  }

  /** Returns the names of all properties, also of those that are no valid headers. */
  static List<String> names(AmqpMessage message) {
    List<String> names = new ArrayList<>();
    forEach(message, (name, value) -> names.add(name));
    return names;
  }

  /** Sets the fields that are headers. Returns the other headers, or null if there are none. */
  static ApplicationProperties apply(Map<String, String> headers, Properties properties) {
    Map<String, Object> others = new TreeMap<>(headers);
    for (Field field : FIELDS) {
      if (others.remove(field.header()) instanceof String value) {
        field.set().accept(properties, value);
      }
    }
    return others.isEmpty() ? null : new ApplicationProperties(others);
  }

  static void remove(Properties properties, Predicate<String> hidden) {
    FIELDS.stream()
        .filter(field -> hidden.test(field.header()))
        .forEach(field -> field.set().accept(properties, null));
  }

  private static void forEach(AmqpMessage message, BiConsumer<String, Object> action) {
    Properties properties = message.properties();
    for (Field field : FIELDS) {
      Object value = field.get().apply(properties);
      if (value != null) {
        action.accept(field.header(), value);
      }
    }
    message
        .applicationProperties()
        .forEach((name, value) -> action.accept(String.valueOf(name), value));
  }
}
