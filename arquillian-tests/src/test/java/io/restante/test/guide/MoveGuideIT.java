package io.restante.test.guide;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.server.Distribution;
import io.restante.server.RunRestante;
import io.restante.server.postgres.SystemPostgres;
import io.restante.test.harness.InsideServer;
import io.restante.test.jms.readme.Booking;
import io.restante.test.jms.readme.Orders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs each command of the guide "Move from Artemis". One build cannot run in another one. So a
 * script takes the place of {@code mvnw}, and uses what this build has made.
 */
@Tag("system")
class MoveGuideIT {

  private static final Pattern BLOCK = Pattern.compile("(?s)```(sh|sql|xml)\n(.*?)```");
  private static final String UNIT =
      """
      <persistence-unit name="shop"><jta-data-source>java:jboss/datasources/ShopDS</jta-data-source>
      <properties></properties></persistence-unit>
      """;

  @TempDir private Path directory;

  private final List<String> blocks = new ArrayList<>();
  private final Set<String> used = new HashSet<>();
  private final Path wildFly = Distribution.current().directory().resolve("wildfly");
  private SystemPostgres postgres;
  private Process launcher;

  @BeforeEach
  void prepare() throws Exception {
    BLOCK
        .matcher(Files.readString(Path.of("../docs/guides/move-from-artemis.md")))
        .results()
        .forEach(block -> blocks.add(block.group(2)));
    postgres = new SystemPostgres("");
    ShrinkWrap.create(WebArchive.class)
        .addClasses(Orders.class, Booking.class)
        .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml")
        .addAsResource(new StringAsset(persistence(UNIT)), "META-INF/persistence.xml")
        .as(ZipExporter.class)
        .exportTo(directory.resolve("shop.war").toFile());
    Files.writeString(
        directory.resolve("persistence.xml"), persistence(block("<persistence-unit")));
    Files.writeString(
        directory.resolve("mvnw"),
        """
        case $* in
        *package*-pl?ctl*) ln -s "$PROJECT/ctl" ctl ;;
        *dependency:copy*) mkdir target; cp '%s' target ;;
        -Prun) exec java -cp '%s' -Drestante.ear='%s' -Drestante.distribution="$STOCK/.." %s ;;
        *) exit 2 ;;
        esac
        """
            .formatted(
                InsideServer.jarOf(Class.forName("org.postgresql.Driver")),
                System.getProperty("java.class.path"),
                System.getProperty("restante.ear"),
                RunRestante.class.getName()));
    run(
        """
        chmod +x mvnw
        ln -s "$PROJECT/example" example
        cp -r "$PROJECT"/jms-config/target/cli/* "$STOCK/standalone/configuration/standalone-full.xml" .
        chmod +x configure.sh
        cp -r "$STOCK" "$JBOSS_HOME"
        """);
  }

  @AfterEach
  void stop() {
    if (launcher != null) {
      List<ProcessHandle> servers = launcher.descendants().toList();
      launcher.destroyForcibly();
      servers.forEach(ProcessHandle::destroyForcibly);
      servers.forEach(server -> server.onExit().orTimeout(1, TimeUnit.MINUTES).join());
    }
    postgres.close();
  }

  @Test
  void eachCommandWorks() throws Exception {
    assertThat(run(block("from-artemis"))).contains("restante.yaml");
    launcher = start(block("-Prun"), "run.log");
    patiently().until(() -> !launcher.isAlive() || read("run.log").contains("Restante is ready"));
    assertThat(read("run.log")).contains("Restante is ready");

    try (Connection shop = DriverManager.getConnection(postgres.jdbcUrl());
        Statement statement = shop.createStatement()) {
      statement.execute(block("CREATE TABLE"));
    }
    run(block("data-source add") + block("jms-queue add") + block("apply restante.yaml"));
    assertBeanCommits("OWN_DATASOURCE");

    run("rm .restante/wildfly/deployments/shop.war");
    patiently()
        .until(
            () ->
                Files.exists(
                    directory.resolve(".restante/wildfly/deployments/shop.war.undeployed")));
    run(block("data-source remove") + block("deployment-overlay"));
    assertBeanCommits("RESTANTE_DS");

    assertThat(run(block("message-count"))).contains("jms.queue.orders");
    run(block("-undo.cli"));
    assertThat(read(".restante/wildfly/configuration/standalone-full.xml"))
        .doesNotContain("java:/artemis/JmsXA");

    assertThat(run(block("  ./configure.sh apply --shared"))).contains("cannot be kept apart");
    run(block("true ./configure.sh"));
    assertThat(read("own/standalone/configuration/standalone-full.xml"))
        .contains("java:/artemis/JmsXA", "<http-acceptor");
    assertThat(used).containsAll(blocks);
  }

  private void assertBeanCommits(String path) throws Exception {
    run(
        block("deploy.sh /path/to/shop.war")
            + "java -jar ctl/target/restantectl.jar send orders 17");
    patiently()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> assertThat(run(block("/admin/beans"))).contains(path, "shipping"));
  }

  private String block(String part) {
    String block = blocks.stream().filter(each -> each.contains(part)).findFirst().orElseThrow();
    used.add(block);
    return block
        .replace("/path/to/", "")
        .replace("localhost:5432/shop", "127.0.0.1:" + postgres.port() + "/postgres")
        .replace(
            "jboss-cli.sh --connect",
            "\"$STOCK/bin/jboss-cli.sh\" --connect --controller=$(sed -n 's#.*consoleUrl.*//\\([^/]*\\)/.*#\\1#p' .restante/run.json)");
  }

  private static String persistence(String unit) {
    return "<persistence xmlns='https://jakarta.ee/xml/ns/persistence' version='3.0'>%s</persistence>"
        .formatted(
            unit.replace(
                "</properties>",
                "<property name='hibernate.hbm2ddl.auto' value='create-only'/><property name='hibernate.hbm2ddl.create_namespaces' value='true'/></properties>"));
  }

  private String run(String script) throws Exception {
    Process shell = start(script, "command.log");
    assertThat(shell.waitFor(5, TimeUnit.MINUTES)).as(script).isTrue();
    assertThat(shell.exitValue()).as("%s%n%s", script, read("command.log")).isZero();
    return read("command.log");
  }

  private Process start(String script, String log) throws IOException {
    ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script);
    Map<String, String> variables = shell.environment();
    variables.put("PATH", System.getProperty("java.home") + "/bin:" + variables.get("PATH"));
    variables.put("PROJECT", Path.of("..").toRealPath().toString());
    variables.put("STOCK", wildFly.toString());
    variables.put("JBOSS_HOME", directory.resolve("own").toString());
    variables.put("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m");
    return shell
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve(log).toFile())
        .start();
  }

  private String read(String file) throws IOException {
    return Files.readString(directory.resolve(file));
  }
}
