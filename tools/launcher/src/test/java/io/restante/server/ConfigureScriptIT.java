package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks and the choices of {@code configure.sh}, on a stock WildFly that is stopped. */
@Tag("system")
class ConfigureScriptIT {

  private static final String MICROMETER = "urn:wildfly:micrometer";
  private static final String EMBED = "embed-server --server-config=" + WildFlyHome.CONFIG;

  @TempDir Path directory;

  private StockServer server;
  private String original;

  @BeforeEach
  void unpack() {
    server = new StockServer(directory);
    original = server.configuration();
  }

  @Test
  void wrongCommandLineChangesNothing() throws IOException {
    assertRefused("apply --sharde", "--sharde is unknown");
    assertRefused("aply", "must be apply, undo, print or modules");
    assertRefused("apply --profile full", "both --profile and --server-group");
    assertRefused("apply --profile --shared", "--profile needs a name");
    assertRefused("apply --micrometer --no-micrometer", "contradicts");
    assertRefused("modules --no-micrometer", "only option is --shared");
    assertRefused("apply --only=93-default-jms", "an option of \"undo\"");
    assertRefused("undo --only=72-adapter", "--only takes 90-tls");
    assertRefused("undo --only=", "--only takes 90-tls");
    assertRefused("undo --only=,", "--only takes 90-tls");
    assertRefused("undo --only=93-default-jms", "the scripts were not applied");
    server.environment.put("RESTANTE_DEFAULT_JMS", "perhaps");
    assertRefused("apply", "must be true or false");
  }

  @Test
  void onlyANewSwitchIncludesThePlainFactoryByItself() throws IOException {
    String plain = "value=\"java:/artemis/ConnectionFactory\"";
    assertThat(server.configure("print")).doesNotContain(plain);
    server.environment.put("RESTANTE_DEFAULT_JMS", "true");
    assertThat(server.configure("print"))
        .containsSubsequence(plain, "value=\"java:/artemis/JmsXA\"");

    write(original.replace("entries=\"java:/ConnectionFactory\"", "entries=\"java:/Own\""));
    assertThat(server.configure("print")).doesNotContain(plain);

    write(
        original.replace(
            "<remote-naming/>",
            "<bindings><lookup name=\"java:/JmsXA\" lookup=\"java:/restante/ConnectionFactory\"/></bindings>"));
    assertThat(server.configure("print")).doesNotContain(plain).contains("stays on Artemis");
    server.environment.put("RESTANTE_LOCAL_JMS", "true");
    assertThat(server.configure("print")).contains(plain);

    write(original);
    server.environment.put("RESTANTE_LOCAL_JMS", "false");
    assertThat(server.configure("print")).doesNotContain(plain, "stays on Artemis");
  }

  @Test
  void onlyADefaultNodeIdentifierWithoutUnfinishedTransactionsIsReplaced() throws IOException {
    String change = "name=node-identifier";
    assertThat(server.configure("print")).containsPattern("RESTANTE_NODE:restante-[0-9a-f]{12}}");
    assertThat(printed("--shared"))
        .containsPattern("jboss.tx.node.id:restante-[0-9a-f]{12}}")
        .doesNotContain("default-timeout")
        .isNotEqualTo(printed("--shared"));

    for (String own : List.of("shop-1", "${jboss.tx.node.id:restante-0123456789ab}")) {
      write(original.replace("${jboss.tx.node.id:1}", own));
      assertThat(server.configure("print")).doesNotContain(change).contains("default-timeout");
    }

    write(original);
    Path log =
        server.home.resolve(
            "standalone/data/tx-object-store/ShadowNoFileLockStore/defaultStore/StateManager/BasicAction/TwoPhaseCoordinator/AtomicAction");
    Files.createFile(Files.createDirectories(log).resolve("0_ffff7f000001_1_1_1"));
    assertThat(server.configure("print")).doesNotContain(change).contains("unfinished XA");
  }

  @Test
  void serverWithAnApplicationCountsAsShared() throws IOException {
    Path deployments = server.home.resolve("standalone/deployments");
    Files.createFile(deployments.resolve("restante.ear"));
    assertThat(server.configure("print")).contains("---- 40-http");

    Path archive = Files.createFile(deployments.resolve("shop.war"));
    assertThat(server.configure("print")).contains("shop.war").doesNotContain("---- 40-http");

    Files.delete(archive);
    write(
        original
            .strip()
            .replaceFirst(
                "</server>$",
                "<deployments><deployment name=\"crm.ear\"><content/></deployment></deployments>$0"));
    assertThat(server.configure("print")).contains("crm.ear").doesNotContain("---- 40-http");
  }

  @Test
  void unsupportedServerIsRefusedWithTheCause() throws IOException {
    write(original.replaceFirst("(?s)<subsystem[^>]*messaging.*?</subsystem>", "<!-- $0 -->"));
    assertRefused("apply --shared", "lacks subsystem=messaging-activemq");
    write(original.replaceFirst("<https-listener[^>]*>", ""));
    assertRefused("apply", "https-listener=https");
    write(original);

    Path modules = server.home.resolve("modules/system/layers/base");
    Path product = modules.resolve("org/jboss/as/product/main");
    Directories.delete(product);
    Files.createDirectories(product);
    Path jar = Files.createFile(product.resolve("wildfly-feature-pack-product-conf-34.0.1.jar"));
    assertRefused("apply", "WildFly 34.0.1 is too old");
    Files.move(jar, product.resolve("wildfly-feature-pack-product-conf-41.0.0.jar"));
    assertThat(server.configure("print")).contains("Warning: this is WildFly 41.0.0");

    Directories.delete(modules.resolve("io/prometheus"));
    assertRefused("apply --micrometer", "no registry for Prometheus");
    Directories.delete(modules.resolve("io/micrometer"));
    assertRefused("apply", "lacks the module io.micrometer");
  }

  /** ManagedDomainIT has a real domain, which is running or stopped. */
  @Test
  void configurationIsNotGuessedIfWildFlyHasLastRunWithAnother() throws IOException {
    String domain = "apply --profile=full --server-group=a";
    Path hosts = Files.createDirectories(server.home.resolve("domain/configuration"));
    String host = "<host><domain-controller><%s/></domain-controller></host>";
    Files.writeString(hosts.resolve("domain.xml"), "<domain></domain>");
    Files.writeString(hosts.resolve("host.xml"), host.formatted("local"));
    Files.writeString(hosts.resolve("host-secondary.xml"), host.formatted("remote"));
    recordStart("standalone", "standalone");
    assertAcceptsTheDefault();

    recordStart("standalone", "standalone-full-ha");
    assertRefused("apply", "last run with standalone-full-ha.xml");
    assertRefused("undo", "RESTANTE_SERVER_CONFIG");
    recordStart("host", "host");
    assertRefused("apply --shared", "last run as a managed domain");
    assertRefused(domain, "the domain has no server group a");
    server.environment.put("RESTANTE_SERVER_CONFIG", WildFlyHome.CONFIG);
    assertAcceptsTheDefault();
    server.environment.remove("RESTANTE_SERVER_CONFIG");
    recordStart("standalone", "standalone-full");
    assertAcceptsTheDefault();

    recordStart("host", "host-secondary");
    assertRefused(domain, "not the domain controller");
    server.environment.put("JAVA_OPTS", "-Djboss.domain.base.dir=" + directory);
    assertRefused("apply", "JAVA_OPTS names the directory of a managed domain");
  }

  @Test
  void allGroupsOfAProfileMustBeNamed() throws IOException {
    String domain =
        """
        <domain>
          <profiles><profile name="full">%s</profile></profiles>
          <server-groups>
            <server-group name="a" profile="full"><socket-binding-group ref="own"/></server-group>
            <server-group profile='full'
                name = 'b'><socket-binding-group ref="own" /></server-group>
          </server-groups>
        </domain>
        """
            .formatted(original.split("</?profile>", -1)[1]);
    Path file = Files.writeString(directory.resolve("domain.xml"), domain.replace("\n", "\r\n"));
    server.environment.put("RESTANTE_SERVER_CONFIG", file.toString());

    assertRefused("apply", "--profile=full --server-group=b");
    assertRefused("apply --profile=full --server-group=c", "no server group c");
    assertRefused("apply --profile=full --server-group=a", "group b also uses the profile");
    assertThat(server.configure("print", "--profile", "full", "--server-group=a,b"))
        .contains(
            "/profile=full/subsystem=datasources/data-source=RestanteDS:add",
            "/server-group=a/system-property=io.restante.threads:add",
            "/server-group=b/system-property=io.restante.threads:add",
            "/socket-binding-group=own/")
        .doesNotContain(" /subsystem=", "\n/subsystem=", "subsystem=micrometer");

    String properties =
        """
        <system-properties>
          <property name="otel.logs.exporter"/><property name="wildfly.multiple.metrics.warn"/>
        </system-properties>
        """;
    Files.writeString(
        file,
        domain
            .replace("</profile>", "<subsystem xmlns='urn:wildfly:opentelemetry:1.1'/></profile>")
            .replaceFirst("</server-group>", properties + "$0"));
    assertRefused("apply --profile=full --server-group=a,b", "group b lacks their system");
  }

  @Test
  void printedCommandsLeaveNothingForApplyAndTheChoiceOfMicrometerLasts() throws IOException {
    Map<Path, String> before = files();
    String commands = printed("--shared");
    assertThat(files()).isEqualTo(before);
    server.configure("modules", "--shared");
    execute(commands);
    String executed = server.configuration();
    assertThat(server.configure("apply"))
        .containsSubsequence("WELD-001409", "unchanged  the module", "unchanged  10-driver")
        .doesNotContain("success", "The location");
    assertThat(server.configuration()).contains(MICROMETER).isEqualTo(executed);

    server.configure("apply", "--no-micrometer");
    assertThat(server.configuration()).doesNotContain(MICROMETER, "extension.micrometer");
    assertThat(printed("--shared")).doesNotContain("subsystem=micrometer");
    assertThat(printed("--micrometer")).contains("subsystem=micrometer:add");
    server.configure("undo");
    assertThat(server.configuration()).isEqualTo(original);
  }

  @Test
  void interruptedAndFailedRunsAreCompleted() throws IOException {
    String commands = printed("--micrometer");
    execute(
        commands.substring(0, commands.indexOf("if (outcome != success) of /subsystem=microm")));
    assertThat(server.configuration()).contains("extension.micrometer").doesNotContain(MICROMETER);
    Path driver = Files.createDirectories(server.home.resolve("modules/io/restante/driver/main"));
    Files.writeString(driver.resolve("restante-driver.jar"), "half of a jar");

    server.environment.put("RESTANTE_TLS_KEYSTORE", directory.resolve("missing.p12").toString());
    assertThatThrownBy(() -> server.configure("apply"))
        .hasMessageContainingAll("ended with code 1", "failed at 90-tls", "missing.p12");
    server.environment.remove("RESTANTE_TLS_KEYSTORE");

    assertThat(server.configure("apply")).doesNotContain("success").contains("apply: done.");
    assertThat(driver.resolve("module.xml")).exists();
    assertThat(driver.resolve("restante-driver.jar")).binaryContent().startsWith('P', 'K');
    Path complete = WildFlyHome.of(Distribution.current()).configuration();
    assertThat(complete.resolve(WildFlyHome.CONFIG)).hasContent(server.configurationOfAnyNode());
  }

  @Test
  void ownMicrometerSubsystemStays() throws IOException {
    execute("/extension=org.wildfly.extension.micrometer:add\n/subsystem=micrometer:add");
    String own = server.configuration();

    assertThat(server.configure("apply")).contains("the server's own");
    assertThat(server.configuration()).doesNotContain("/prometheus");
    assertThat(printed("--no-micrometer")).doesNotContain("subsystem=micrometer");
    server.configure("undo");
    assertThat(server.configuration()).isEqualTo(own);
  }

  private void assertRefused(String arguments, String cause) throws IOException {
    Map<Path, String> before = files();
    assertThatThrownBy(() -> server.configure(arguments.split(" ", -1)))
        .hasMessageContainingAll("Nothing was changed", cause);
    assertThat(files()).isEqualTo(before);
  }

  private void assertAcceptsTheDefault() {
    assertThat(server.configure("print")).contains("/standalone-full.xml.\n");
  }

  /** Copies a configuration as WildFly does at a start. */
  private void recordStart(String kind, String name) throws IOException {
    Path configurations =
        server.home.resolve(kind.equals("host") ? "domain" : kind).resolve("configuration");
    Files.copy(
        configurations.resolve(name + ".xml"),
        Files.createDirectories(configurations.resolve(kind + "_xml_history"))
            .resolve(name + ".boot.xml"),
        StandardCopyOption.COPY_ATTRIBUTES);
  }

  /** Returns the output of {@code print}, without the notes that precede it on standard error. */
  private String printed(String option) {
    String output = server.configure("print", option);
    return output.substring(output.indexOf("# The commands"));
  }

  private void execute(String commands) throws IOException {
    Path file = Files.write(directory.resolve("own.cli"), List.of(EMBED, commands));
    server.run("sh", server.home + "/bin/jboss-cli.sh", "--file=" + file);
  }

  private void write(String configuration) throws IOException {
    Files.writeString(
        server.home.resolve("standalone/configuration").resolve(WildFlyHome.CONFIG), configuration);
  }

  /** Returns the size and the time of each file of the server. */
  private Map<Path, String> files() throws IOException {
    Map<Path, String> files = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(server.home)) {
      for (Path path : paths.toList()) {
        files.put(path, Files.size(path) + " " + Files.getLastModifiedTime(path));
      }
    }
    return files;
  }
}
