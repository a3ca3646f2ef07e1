package io.restante.ctl.artemis;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reports the elements and attributes of the messaging subsystem that the check does not know. */
final class KnownNames {
  private static final String ADVICE =
      "The check does not know it, and Restante ignores it. Correct its name, or make sure that no application depends on it.";
  private static final Map<String, List<String>> ATTRIBUTES = load();

  private KnownNames() {}

  /** Checks an element and its descendants. Shows no value, because it could be a password. */
  static void check(Element element, Report report) {
    List<String> known = ATTRIBUTES.get(element.name());
    if (known == null) {
      report.problem(element.where(), "the unknown element " + element.name(), ADVICE);
      return;
    }
    for (String name : element.attributes().keySet()) {
      if (!known.contains(name) && !name.equals("schemaLocation")) {
        report.problem(
            element.where(), "the unknown attribute " + name + " of " + element.name(), ADVICE);
      }
    }
    element.children().forEach(child -> check(child, report));
  }

  private static Map<String, List<String>> load() {
    Map<String, List<String>> attributes = new HashMap<>();
    try (InputStream file = KnownNames.class.getResourceAsStream("known-names.txt")) {
      String text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
      for (String line : text.replaceAll("#.*\\R", "").replaceAll("\\R +", " ").lines().toList()) {
        String[] sides = line.split(": ?", 2);
        for (String element : sides[0].split(" ", -1)) {
          attributes.put(element, List.of(sides[1].split(" ", -1)));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return attributes;
  }
}
