package io.restante.release;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** The file {@code licenses/libraries.md}. */
final class LicenseTable {

  private LicenseTable() {}

  /** Returns the table of the components of others. Fails if one of them states no licence. */
  static String of(List<Component> components) {
    return """
        # Libraries and programs

        The libraries inside of WildFly are in `wildfly/licenses.html`.

        | component | version | licence |
        |---|---|---|
        """
        + components.stream()
            .filter(component -> !component.group().equals("io.restante"))
            .sorted(Comparator.comparing(Component::group).thenComparing(Component::name))
            .map(LicenseTable::row)
            .collect(Collectors.joining());
  }

  private static String row(Component component) {
    if (component.licenses().isEmpty()) {
      throw new IllegalStateException(component.purl() + " states no licence. Do not ship it");
    }
    return "| %s:%s | %s | %s |\n"
        .formatted(
            component.group(),
            component.name(),
            component.version(),
            String.join(", ", component.licenses()));
  }
}
