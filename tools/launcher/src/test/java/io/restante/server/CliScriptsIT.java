package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Applies, damages and undoes the scripts in one session of the CLI, which embeds a server for each
 * stock configuration. A snapshot of the configuration after each step shows what the step did.
 */
@Tag("slow")
class CliScriptsIT {

  private static final String FULL = "standalone-full.xml";
  private static final String HIGH_AVAILABILITY = "standalone-full-ha.xml";

  /** Removes what the scripts of earlier versions did not add. */
  private static final List<String> DAMAGE = List.of("earlier-version");

  private static final String[] ADDED_LATER = {
    "io.restante.sorter",
    "restante.dlq.queue",
    "restante-unavailable",
    "RESTANTE_DB_PASSWORD:not-set"
  };

  /** All scripts of the release, with the one that connected the brokers. */
  private static final Path FORMAT_1 = Path.of("../../compatibility/453e5d3/configuration.cli");

  @TempDir private static Path base;

  @BeforeAll
  static void runScripts() throws IOException {
    WildFlyHome home = WildFlyHome.of(Distribution.current());
    Directories.copy(home.path().resolve("standalone"), base);
    home.runCli(
        base,
        List.of(
            "embed-server --server-config=" + FULL,
            step("stock", List.of()),
            step("applied", CliScripts.CONFIGURATION),
            step("appliedTwice", CliScripts.CONFIGURATION),
            step("default", CliScripts.OF_JMS),
            step("defaultTwice", CliScripts.OF_JMS),
            step("noLocal", Collections.nCopies(2, CliScripts.LOCAL_JMS + "-undo")),
            step("noDefault", Collections.nCopies(2, CliScripts.DEFAULT_JMS + "-undo")),
            step("damaged", DAMAGE),
            step("repaired", CliScripts.CONFIGURATION),
            step("damagedTwice", DAMAGE),
            step("undone", CliScripts.undo()),
            // One server cannot add the registry of Prometheus twice.
            "stop-embedded-server",
            "embed-server --server-config=" + FULL,
            Files.readString(FORMAT_1) + step("format1", List.of()),
            step("upgraded", inTheOrderOfConfigureSh()),
            step("deprecated", List.of("75-cluster-undo", "85-format-1")),
            "stop-embedded-server",
            "embed-server --server-config=" + HIGH_AVAILABILITY,
            step("stock", List.of()),
            step("applied", CliScripts.CONFIGURATION),
            step("undone", CliScripts.undo()),
            "stop-embedded-server"));
  }

  @Test
  void applyingTwiceChangesNothing() throws IOException {
    assertThat(after("applied", FULL))
        .isNotEqualTo(after("stock", FULL))
        .contains("java:jboss/datasources/RestanteDS");
    assertThat(after("appliedTwice", FULL)).isEqualTo(after("applied", FULL));
  }

  @Test
  void onlyTheOptionalScriptChangesTheDefaultsOfMessaging() throws IOException {
    String[] defaults = {
      "activemq-ra.rar", "entries=\"java:/JmsXA java:jboss/DefaultJMSConnectionFactory\""
    };

    assertThat(after("applied", FULL)).contains("io.restante.jms").contains(defaults);
    assertThat(after("default", FULL))
        .doesNotContain(defaults)
        .contains("java:/artemis/JmsXA", "java:/artemis/ConnectionFactory");
    assertThat(after("defaultTwice", FULL)).isEqualTo(after("default", FULL));
    assertThat(after("noDefault", FULL)).isEqualTo(after("applied", FULL));
  }

  @ParameterizedTest
  @ValueSource(strings = {FULL, HIGH_AVAILABILITY})
  void portOfTheApiOffersNothingElse(String configuration) throws IOException {
    String[] endpoints = {
      "<http-acceptor", "http-remoting-connector", "http-invoker", "RemoteConnectionFactory"
    };
    assertThat(after("stock", configuration)).contains(endpoints);
    assertThat(after("applied", configuration))
        .doesNotContain(endpoints)
        .doesNotContain("<cluster-connection");
  }

  /** An upgrade applies the scripts to a configuration of an earlier version. */
  @Test
  void applyingAgainAddsWhatIsMissing() throws IOException {
    assertThat(after("damaged", FULL)).doesNotContain(ADDED_LATER);
    assertThat(after("repaired", FULL).lines().sorted())
        .containsExactlyElementsOf(after("applied", FULL).lines().sorted().toList());
  }

  @Test
  void serverOfFormat1GetsTheConfigurationOfANewInstallation() throws IOException {
    assertThat(after("format1", FULL))
        .contains("restante.wakes", "restante.dlq.wake", "restante-buffer", "restante-peer");
    assertThat(after("upgraded", FULL).lines().sorted())
        .containsExactlyElementsOf(after("applied", FULL).lines().sorted().toList());
    assertThat(after("deprecated", FULL)).isEqualTo(after("upgraded", FULL));
  }

  @Test
  void undoRestoresTheConfigurationEvenIfResourcesAreMissing() throws IOException {
    assertThat(after("damagedTwice", FULL)).doesNotContain(ADDED_LATER);
    assertThat(after("undone", FULL)).isEqualTo(after("stock", FULL));
  }

  /** In this configuration, JGroups connects the nodes and, before the scripts, their brokers. */
  @Test
  void scriptsCanBeAppliedToTheHighAvailabilityConfiguration() throws IOException {
    assertThat(after("applied", HIGH_AVAILABILITY))
        .contains("jgroups")
        .contains("java:jboss/datasources/RestanteDS")
        .contains("jms-queue name=\"restante.redrive\"");
    assertThat(after("undone", HIGH_AVAILABILITY)).isEqualTo(after("stock", HIGH_AVAILABILITY));
  }

  @Test
  void everyScriptIsListedAndHasAnUndoScript() throws IOException {
    try (var files = Files.list(Path.of("../../jms-config/src/main/cli"))) {
      var names =
          files
              .map(file -> file.getFileName().toString())
              .filter(name -> name.endsWith(".cli"))
              .sorted()
              .toList();
      var expected =
          Stream.of(
                  List.of(
                      CliScripts.DRIVER_MODULE,
                      CliScripts.UNDERTOW_MODULE,
                      CliScripts.ADAPTER_MODULE),
                  CliScripts.CONFIGURATION,
                  CliScripts.OPTIONAL,
                  List.of("08-no-micrometer", "08-shared"))
              .flatMap(List::stream)
              .flatMap(name -> Stream.of(name + ".cli", name + "-undo.cli"))
              .toList();
      assertThat(names).containsAll(expected);
      assertThat(names)
          .filteredOn(name -> !expected.contains(name))
          .containsExactly("75-cluster-undo.cli", "85-format-1.cli");
    }
  }

  /** Adds the scripts that remove what only format 1 had. */
  private static List<String> inTheOrderOfConfigureSh() {
    return Stream.concat(
            CliScripts.CONFIGURATION.stream(), Stream.of("75-cluster-undo", "85-format-1"))
        .sorted()
        .toList();
  }

  /** Returns commands that run the scripts and then copy the configuration file. */
  private static String step(String name, List<String> scripts) {
    return CliScripts.text(scripts) + ":take-snapshot(name=" + name + ".)";
  }

  private static String after(String step, String configuration) throws IOException {
    return Files.readString(
        base.resolve("configuration/standalone_xml_history/snapshot")
            .resolve(step + "." + configuration));
  }
}
