package io.restante.junit;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The options of the extension: system properties, or else environment variables. */
final class Options {
  private Options() {}

  /**
   * Returns {@code restante.test.<name>} or {@code RESTANTE_TEST_<NAME>}. An empty value counts as
   * none.
   */
  static Optional<String> get(String name) {
    return Stream.of(
            System.getProperty("restante.test." + name),
            System.getenv("RESTANTE_TEST_" + name.toUpperCase(Locale.ROOT)))
        .filter(value -> value != null && !value.isBlank())
        .map(String::strip)
        .findFirst();
  }
}
