package io.restante.release;

import java.util.List;

/**
 * A program or a library that a release contains.
 *
 * @param type the type in CycloneDX
 * @param licenses the names of its licences
 */
record Component(
    String type, String group, String name, String version, String purl, List<String> licenses) {

  static Component library(String group, String name, String version, List<String> licenses) {
    String purl = "pkg:maven/%s/%s@%s?type=jar".formatted(group, name, version);
    return new Component("library", group, name, version, purl, licenses);
  }

  static Component wildFly(String version) {
    String purl = "pkg:maven/org.wildfly/wildfly-dist@" + version + "?type=zip";
    return new Component(
        "application", "org.wildfly", "wildfly-dist", version, purl, List.of("Apache-2.0"));
  }

  /** Returns the server itself. The Maven artifact that carries it states another licence. */
  static Component mariaDb(String version) {
    String purl = "pkg:github/mariadb/server@mariadb-" + version;
    return new Component(
        "application", "org.mariadb", "mariadb-server", version, purl, List.of("GPL-2.0-only"));
  }
}
