package io.restante.release;

import java.util.List;
import java.util.Properties;

/**
 * The values that Maven Central requires, and that only the owner of the project knows.
 *
 * @param url the address of the project's repository for a browser
 * @param git the address for {@code git clone}
 * @param key the id of the key with which GnuPG signs
 */
record CentralPublisher(String url, String git, String developer, String email, String key) {
  private static final List<String> NAMES =
      List.of("central.url", "central.git", "central.developer", "central.email", "central.key");

  static CentralPublisher of(Properties properties) {
    List<String> missing =
        NAMES.stream().filter(name -> properties.getProperty(name, "").isBlank()).toList();
    if (!missing.isEmpty()) {
      throw new IllegalArgumentException(
          "The bundle for Maven Central needs -D"
              + String.join(", -D", missing)
              + ". See CONTRIBUTING.md.");
    }
    List<String> values = NAMES.stream().map(name -> properties.getProperty(name).strip()).toList();
    return new CentralPublisher(
        values.get(0), values.get(1), values.get(2), values.get(3), values.get(4));
  }

  /** Each pom gets the values, because Maven appends the module's name to an inherited address. */
  String addTo(String pom) {
    int end = pom.lastIndexOf("</project>");
    return pom.substring(0, end)
        + """
          <url>%1$s</url>
          <developers>
            <developer>
              <name>%3$s</name>
              <email>%4$s</email>
            </developer>
          </developers>
          <scm>
            <url>%1$s</url>
            <connection>scm:git:%2$s</connection>
            <developerConnection>scm:git:%2$s</developerConnection>
          </scm>
        """
            .formatted(escaped(url), escaped(git), escaped(developer), escaped(email))
        + pom.substring(end);
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
