package io.restante.test.guide;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.server.Distribution;
import io.restante.server.RunRestante;
import io.restante.server.WildFlyServer;
import io.restante.server.postgres.SystemPostgres;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.Program;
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
import java.util.Set;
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
 * Runs each command of the guide "Move from Artemis". The server zip is built after this module,
 * and one build cannot run in another one. So scripts take the places of {@code mvnw} and of the
 * zip's {@code bin}, and use what this build has made.
 */
@Tag("system")
class MoveGuideIT {

  private static final Pattern BLOCK = Pattern.compile("(?s)```(sh|sql|xml)\n(.*?)```");
  private static final String UNIT =
      """
      <persistence-unit name="shop"><jta-data-source>java:jboss/datasources/ShopDS</jta-data-source>
      <properties></properties></persistence-unit>
      """;
  private static final String DRAFTS =
      """
      <messaging-deployment xmlns="urn:jboss:messaging-activemq-deployment:1.0"><server><jms-destinations>
      <jms-queue name="drafts"><entry name="java:/jms/drafts"/><durable>false</durable></jms-queue>
      </jms-destinations></server></messaging-deployment>
      """;

  @TempDir private Path directory;

  private final List<String> blocks = new ArrayList<>();
  private final Set<String> used = new HashSet<>();
  private final Path wildFly = Distribution.current().directory().resolve("wildfly");
  private SystemPostgres postgres;
  private Program launcher;

  @BeforeEach
  void prepare() throws Exception {
    String guide = Files.readString(Path.of("../docs/guides/move-from-artemis.md"));
    // ManagedDomainIT runs this section.
    BLOCK
        .matcher(guide.replaceFirst("(?s)\n## Move a managed domain\n.*?(?=\n## )", ""))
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
    Files.copy(
        InsideServer.jarOf(Class.forName("org.postgresql.Driver")).toPath(),
        directory.resolve("postgresql.jar"));
    Files.writeString(directory.resolve("mvnw"), "ln -s \"$PROJECT/ctl\" ctl");
    Path bin = Files.createDirectory(directory.resolve("bin"));
    Files.writeString(
        bin.resolve("restantectl"),
        "exec java -jar \"$PROJECT/ctl/target/restantectl.jar\" \"$@\"");
    Files.writeString(
        bin.resolve("restante"),
        "exec java -cp '%s' -Drestante.ear='%s' -Drestante.distribution=\"$STOCK/..\" %s"
            .formatted(
                System.getProperty("java.class.path"),
                System.getProperty("restante.ear"),
                RunRestante.class.getName()));
    run(
        """
        chmod +x mvnw bin/*
        cp -r "$PROJECT"/jms-config/target/cli/* "$STOCK/standalone/configuration/standalone-full.xml" .
        chmod +x configure.sh
        cp -r "$STOCK" "$JBOSS_HOME"
        """);
  }

  @AfterEach
  void stop() {
    if (launcher != null) {
      launcher.killWithChildren();
    }
    postgres.close();
  }

  @Test
  void eachCommandWorks() throws Exception {
    assertThat(run(block("./mvnw") + block("from-artemis"))).contains("restante.yaml");
    launcher = start(block("bin/restante dev"), "run.log");
    patiently()
        .atMost(WildFlyServer.START_LIMIT)
        .until(
            () -> read("run.log"), log -> !launcher.isAlive() || log.contains("Restante is ready"));
    assertThat(read("run.log")).contains("Restante is ready");

    try (Connection shop = DriverManager.getConnection(postgres.jdbcUrl());
        Statement statement = shop.createStatement()) {
      statement.execute(block("CREATE TABLE"));
    }
    run(block("data-source add") + block("jms-queue add") + block("apply restante.yaml"));
    assertBeanCommits("OWN_DATASOURCE");

    run(block("data-source remove") + block("deployment-overlay"));
    assertBeanCommits("RESTANTE_DS");

    run("cli 'undeploy shop.war'; cli 'deployment-overlay remove --name=shop'");
    String undo =
        block("undo --only").strip()
            + " --connect --timeout=60000 --controller=$(value consoleUrl | cut -d/ -f3)";
    assertThat(run("! " + undo)).contains("Nothing was changed", "but JBOSS_HOME is");
    assertThat(run("! JBOSS_HOME=$(value wildflyHome) ./configure.sh print"))
        .contains("Nothing was changed", "jboss.server.base.dir");
    run("JBOSS_HOME=$(value wildflyHome) " + undo);
    assertThat(read(".restante/wildfly/configuration/standalone-full.xml"))
        .doesNotContain("java:/artemis/JmsXA");
    assertOldMessagesStayAhead();
    // ManagedDomainIT shows the effect on an MDB.
    Files.writeString(directory.resolve("jboss-ejb3.xml"), block("<jboss:ejb-jar"));
    run(block("add --name=backlog") + block("remove --name=backlog"));

    assertThat(run(block("  ./configure.sh apply --shared"))).contains("cannot be kept apart");
    String own = "own/standalone/configuration/standalone-full.xml";
    String onArtemis = read(own);
    run(block("true ./configure.sh"));
    assertThat(read(own)).contains("java:/artemis/JmsXA", "<http-acceptor");
    run(block("undo --only"));
    assertThat(read(own)).isEqualTo(onArtemis);
    assertThat(used).containsAll(blocks);
  }

  private void assertOldMessagesStayAhead() throws Exception {
    ShrinkWrap.create(WebArchive.class)
        .addClass(StartupProducer.class)
        .addAsWebInfResource(new StringAsset(DRAFTS), "shop-jms.xml")
        .as(ZipExporter.class)
        .exportTo(directory.resolve("shop.war").toFile(), true);
    reload();
    run(block("/path/to/shop.war'") + block("deployment disable"));

    assertThat(run(block("--to billing-backlog") + block("move --all")))
        .contains(
            "invoices: would move 2 messages",
            "invoices: moved 2 messages",
            "drafts: moved 1 message")
        .containsPattern("jms.queue.invoices +0 +0 +/domains/main/queues/invoices");

    run(onThisMachine("jboss-cli.sh --connect --file=93-default-jms.cli"));
    reload();
    run(block("deployment enable"));
    assertThat(run("restantectl receive invoices --max 4 --wait 20"))
        .containsSubsequence("old-1", "old-2", "new-1", "new-2");
    assertThat(run("restantectl receive billing-backlog")).contains("\"old\"");
  }

  private void reload() throws Exception {
    run("cli reload");
    patiently().untilAsserted(() -> run("restantectl list queues"));
  }

  private void assertBeanCommits(String path) throws Exception {
    run(block("/path/to/shop.war'") + "restantectl send orders 17");
    patiently()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> assertThat(run(block("list beans"))).contains(path, "shipping"));
  }

  private String block(String part) {
    String block = blocks.stream().filter(each -> each.contains(part)).findFirst().orElseThrow();
    used.add(block);
    return onThisMachine(block);
  }

  private String onThisMachine(String script) {
    return script
        .replace("/path/to/", "")
        .replace("localhost:5432/shop", "127.0.0.1:" + postgres.port() + "/postgres")
        .replace(
            "jboss-cli.sh --connect",
            "\"$STOCK/bin/jboss-cli.sh\" --connect --timeout=60000 --controller=$(value consoleUrl | cut -d/ -f3)");
  }

  private static String persistence(String unit) {
    return "<persistence xmlns='https://jakarta.ee/xml/ns/persistence' version='3.0'>%s</persistence>"
        .formatted(
            unit.replace(
                "</properties>",
                "<property name='hibernate.hbm2ddl.auto' value='create-only'/><property name='hibernate.hbm2ddl.create_namespaces' value='true'/></properties>"));
  }

  private String run(String script) throws IOException {
    return start(block("export PATH") + block("cli()") + script, "command.log").awaitSuccess();
  }

  private Program start(String script, String log) throws IOException {
    return Program.of("sh", "-ec", script)
        .firstOnPath(Program.JDK)
        .variable("PROJECT", Path.of("..").toRealPath().toString())
        .variable("STOCK", wildFly.toString())
        .variable("JBOSS_HOME", directory.resolve("own").toString())
        .variable("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m")
        .in(directory)
        .output(directory.resolve(log))
        .limit(Duration.ofMinutes(5))
        .start();
  }

  private String read(String file) throws IOException {
    return Files.readString(directory.resolve(file));
  }
}
