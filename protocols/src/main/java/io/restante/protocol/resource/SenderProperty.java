package io.restante.protocol.resource;

import io.restante.engine.body.AmqpMessage;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import org.apache.qpid.proton.amqp.Symbol;

/**
 * The properties that act with the grants of their sender. A consumer that passes a message on also
 * sends its properties, so a producer could replace messages or cause reports in that consumer's
 * name. So each delivery repeats the value in an annotation, which clients pass on too, and a value
 * that was only received has no effect.
 */
enum SenderProperty {
  REPLACE_KEY("restanteReplaceKey", "received-replace-key"),
  REPORT_TO("restanteReportTo", "received-report-to");

  private final String property;
  private final String annotation;

  SenderProperty(String property, String annotation) {
    this.property = property;
    this.annotation = annotation;
  }

  String property() {
    return property;
  }

  /** Returns the name of the annotation, without its prefix. The resource adapter also has it. */
  String annotation() {
    return annotation;
  }

  /** Returns the value that a receiver finds among the properties, or null. */
  String shownIn(Map<?, ?> properties) {
    return Objects.toString(properties.get(property), null);
  }

  /**
   * Returns the value that the sender itself has set, or null.
   *
   * @param rule gets the name and the value, and returns the value if it is valid
   */
  String chosenFor(AmqpMessage sent, BinaryOperator<String> rule) {
    return isChosen(sent) ? rule.apply(property, shownIn(sent.applicationProperties())) : null;
  }

  boolean isChosen(AmqpMessage sent) {
    String value = shownIn(sent.applicationProperties());
    return value != null
        && !value.equals(sent.annotation(Symbol.valueOf(AmqpMessage.OWN_ANNOTATIONS + annotation)));
  }
}
