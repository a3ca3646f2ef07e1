package io.restante.ctl.definition;

import io.restante.ctl.terminal.Terminal;
import io.restante.ctl.yaml.Node;
import io.restante.ctl.yaml.YamlException;
import io.restante.error.ValidationFailedException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A value that no output may have.
 *
 * @param kind {@code env} or {@code file}, or null for a value that the definitions have themselves
 * @param value null until it is read, and if its variable or file is missing
 */
record Secret(String kind, String name, String value) {
  private static final int LARGEST_FILE = 64 << 10;

  private static final Shape PLACE = Shapes.object(Map.of("env", Shapes.TEXT, "file", Shapes.TEXT));

  /** Reads {@code {env: NAME}} or {@code {file: PATH}}. */
  static final Shape REFERENCE =
      (field, node) -> {
        if (node instanceof Node.Mapping
            && PLACE.read(field, node) instanceof Map<?, ?> place
            && place.size() == 1) {
          Map.Entry<?, ?> only = place.entrySet().iterator().next();
          return new Secret((String) only.getKey(), (String) only.getValue(), null);
        }
        throw new YamlException(node.line(), field + " must be {env: VARIABLE} or {file: PATH}.");
      };

  static final Shape TEXT_OR_REFERENCE =
      (field, node) ->
          node instanceof Node.Scalar text
              ? new Secret(null, null, text.text())
              : REFERENCE.read(field, node);

  /** Returns a setting in which each reference has its value. */
  static Object resolve(Object setting, Terminal terminal) {
    if (setting instanceof Map<?, ?> entries) {
      Map<Object, Object> resolved = new TreeMap<>();
      entries.forEach((name, each) -> resolved.put(name, resolve(each, terminal)));
      return resolved;
    }
    return setting instanceof Secret secret && secret.kind != null
        ? new Secret(secret.kind, secret.name, secret.read(terminal).orElse(null))
        : setting;
  }

  /**
   * Returns the value.
   *
   * @throws ValidationFailedException if it is missing
   */
  String require(String field) {
    if (value == null) {
      throw new ValidationFailedException(
          field,
          "needs the %s %s, which is missing or empty"
              .formatted(kind.equals("env") ? "variable" : "file", name));
    }
    return value;
  }

  private Optional<String> read(Terminal terminal) {
    return kind.equals("env")
        ? terminal.variable(name)
        : Optional.of(name)
            .filter(file -> Files.exists(terminal.path(file)))
            .map(file -> terminal.read(file, LARGEST_FILE).text().strip())
            .filter(text -> !text.isEmpty());
  }

  @Override
  public String toString() {
    return "a secret";
  }
}
