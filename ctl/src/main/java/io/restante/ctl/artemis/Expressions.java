package io.restante.ctl.artemis;

import io.restante.identifier.Identifiers;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Resolves {@code ${name,other:default}} as WildFly does. Only values that the check needs are
 * resolved, so it never meets a password.
 */
final class Expressions {
  private static final int LONGEST = 10_000;

  /** It ends properties that refer to each other. */
  private static final int MAX_STEPS = 100;

  private final Map<String, String> properties = new HashMap<>();
  private final Map<String, String> environment;
  private final Report report;
  private Map<String, String> ofArchive = Map.of();

  /** The properties of the file take precedence over the given ones, as in WildFly. */
  Expressions(
      Element server, Map<String, String> given, Map<String, String> environment, Report report) {
    this.environment = environment;
    this.report = report;
    properties.putAll(given);
    for (Element all : server.all("system-properties")) {
      for (Element property : all.children()) {
        String value = property.raw("value").orElse("");
        property.raw("name").ifPresent(name -> properties.put(name, resolved(value).orElse(value)));
      }
    }
  }

  /**
   * Returns a value of an element. One that cannot be resolved is reported, and counts as absent.
   */
  Optional<String> of(Element element, String name) {
    return element.raw(name).flatMap(text -> of(text, name, element.where()));
  }

  Optional<String> of(String text, String name, String where) {
    Optional<String> value = resolved(text);
    if (value.isEmpty()) {
      report.problem(
          where,
          "%s %s has no value".formatted(name, Identifiers.quote(text)),
          "It is left out. Give its property with -D NAME=VALUE, and run the check again.");
    }
    return value;
  }

  /** Returns the items of an attribute that has spaces between them. */
  List<String> list(Element element, String name) {
    return of(element, name)
        .filter(all -> !all.isEmpty())
        .map(all -> List.of(all.split("\\s+", -1)))
        .orElse(List.of());
  }

  /** Returns a value, or nothing without a report. */
  Optional<String> resolved(String text) {
    String value = text;
    for (int step = 0; step < MAX_STEPS && value.length() <= LONGEST; step++) {
      int start = value.indexOf("${");
      if (start < 0) {
        return Optional.of(value.strip());
      }
      // A name may be made of another expression. A default is resolved only if it is needed.
      for (int inner = value.indexOf("${", start + 2);
          inner > 0 && value.substring(start, inner).matches("[^:}]*");
          inner = value.indexOf("${", start + 2)) {
        start = inner;
      }
      int end = closingBrace(value, start + 1);
      Optional<String> found = end < 0 ? Optional.empty() : choose(value.substring(start + 2, end));
      if (found.isEmpty()) {
        break;
      }
      value = value.substring(0, start) + found.get() + value.substring(end + 1);
    }
    return Optional.empty();
  }

  /** Sets the {@code jboss.properties} of the archive that is read next. */
  void useOfArchive(Map<String, String> own) {
    ofArchive = own;
  }

  private Optional<String> choose(String expression) {
    String[] parts = expression.split(":", 2);
    // Two colons begin a value of a vault, or an encrypted one.
    return Stream.of(parts[0].split(",", -1))
        .map(name -> lookUp(name.strip()))
        .filter(Objects::nonNull)
        .findFirst()
        .or(() -> Stream.of(parts).skip(1).filter(usual -> !usual.startsWith(":")).findFirst());
  }

  private String lookUp(String name) {
    String variable =
        name.startsWith("env.")
            ? name.substring(4)
            : name.replaceAll("[^A-Za-z0-9]", "_").toUpperCase(Locale.ROOT);
    return ofArchive.getOrDefault(name, properties.getOrDefault(name, environment.get(variable)));
  }

  private static int closingBrace(String text, int opening) {
    int depth = 0;
    for (int i = opening; i < text.length(); i++) {
      depth += text.charAt(i) == '{' ? 1 : text.charAt(i) == '}' ? -1 : 0;
      if (depth == 0) {
        return i;
      }
    }
    return -1;
  }
}
