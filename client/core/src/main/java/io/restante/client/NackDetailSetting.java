package io.restante.client;

import java.util.Locale;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Lets an operator keep the texts of exceptions out of nacks, without a change of the program. */
final class NackDetailSetting {
  private static final String PROPERTY = "restante.nack-detail";
  private static final String VARIABLE = "RESTANTE_NACK_DETAIL";

  private NackDetailSetting() {}

  /**
   * Returns the default of {@code nackDetail}. The system property takes precedence.
   *
   * @throws IllegalArgumentException for a wrong value, which must not let the texts pass unnoticed
   */
  static Function<Throwable, String> read(
      UnaryOperator<String> properties, UnaryOperator<String> variables) {
    String property = properties.apply(PROPERTY);
    String value = property == null ? variables.apply(VARIABLE) : property;
    // Spring and MicroProfile Config read the same names, and accept these spellings.
    return switch (value == null ? "" : value.strip().toLowerCase(Locale.ROOT)) {
      case "", "true", "on", "yes", "1" -> Throwable::toString;
      case "false", "off", "no", "0" -> failure -> null;
      default ->
          throw new IllegalArgumentException(
              (property == null ? VARIABLE : PROPERTY) + " must be true or false.");
    };
  }
}
