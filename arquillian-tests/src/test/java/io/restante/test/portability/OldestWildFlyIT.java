package io.restante.test.portability;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.restante.client.RestanteClient;
import io.restante.test.client.request.QueueScenarios;
import io.restante.test.client.request.TopicScenarios;
import io.restante.test.failover.Page;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.Program;
import io.restante.test.harness.RestClient;
import io.restante.test.jms.Application;
import io.restante.test.queue.RestQueue;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs Restante on the oldest supported WildFly by the page "shared server", and removes it.
 */
@OnOwnServer
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OldestWildFlyIT {
  private static final String CONFIGURATION =
      "wildfly/standalone/configuration/standalone-full.xml";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private static Path directory;

  @AutoClose private static Machine machine;
  private static Node node;
  private static Page page;
  private static Program server;
  private static String original;

  @BeforeAll
  static void install() throws IOException {
    machine = new Machine(directory, Machine.OLDEST_WILDFLY);
    machine.environment().put("RESTANTE_NODE", "node1");
    machine.environment().put("JBOSS_JAVA_SIZING", "-Xms512m -Xmx1g -XX:MetaspaceSize=256m");
    machine.environment().put("RESTANTE_PUSH_ALLOWED_HOSTS", "127.0.0.1");
    node = machine.node(machine.offset());
    original = machine.read(CONFIGURATION);
    page = new Page("shared-server.md");
    page.replace("http://localhost:8080", node.root().toString());
    page.replace(
        "--server-config",
        "-Djboss.socket.binding.port-offset=" + machine.offset() + " --server-config");

    machine.run(page.blockWith("unzip"));
    machine.run(page.blockWith("configure.sh print"));
    assertThat(machine.run(page.blockWith("configure.sh apply"))).doesNotContain("2.3.27");
    machine.run(page.blockWith("cp restante.ear"));
    start();
    machine.run(page.blockWith("health/ready"));
  }

  /** The start warns of each internal part of the server that it misses. */
  @Test
  @Order(1)
  void startHasNoWarningOfRestante() {
    assertThat(machine.read("server.log").lines())
        .filteredOn(line -> line.contains(" ERROR ") || line.contains(" WARN  [io.restante"))
        .isEmpty();
  }

  @Test
  void servesAMailboxAQueueAmqpAndMetrics() {
    assertAll(
        node::assertServesMailbox,
        node::assertServesQueue,
        node::assertServesAmqp,
        node::assertServesMetrics);
  }

  @Test
  void servesEachRouteOfQueuesAndTopics() {
    TestDomain domain = TestDomain.newDomain(node.admin());
    try (RestanteClient client =
        RestanteClient.builder()
            .endpoint(node.root() + "/restante/v1")
            .token(node::token)
            .build()) {
      assertAll(
          Stream.concat(
              new QueueScenarios(client, domain).all(), new TopicScenarios(client, domain).all()));
    }
  }

  /** A shared server keeps the limit of its listener, which is 10 MiB. */
  @Test
  void acceptsALargeMessage() {
    RestQueue queue =
        RestQueue.in(TestDomain.newDomain(node.admin()), Map.of("payloadLimitBytes", 12 << 20));

    queue.enqueue("large", Application.body("x".repeat(11 << 20))).expect(201);

    assertThat(queue.drain()).containsExactly("large");
  }

  @Test
  void openApiDocumentEqualsThatOfTheCurrentWildFly() throws IOException {
    JsonNode expected = new ObjectMapper().readTree(new File("src/test/resources/openapi.json"));

    JsonNode document =
        RestClient.at(node.root()).get("/restante/openapi?format=JSON").expect(200).json();

    for (String part : List.of("/paths", "/components/schemas")) {
      assertThat(expected.at(part).fieldNames())
          .toIterable()
          .isNotEmpty()
          .allMatch(name -> expected.at(part).get(name).equals(document.at(part).get(name)));
    }
  }

  @Test
  void mdbOnItsOwnDatasourceRecoversAfterAKill() {
    BeanOnOwnDatasource bean = new BeanOnOwnDatasource(machine, node);
    bean.deploy();

    bean.assertRecovers(
        List.of(node),
        doomed -> {
          machine.kill("org.jboss.as.standalone");
          start();
        });

    bean.undeploy();
  }

  @Test
  @Order(Order.DEFAULT + 1)
  void clientsGet503WithoutTheEar() {
    Path deployments = machine.home().resolve("standalone/deployments");
    machine.run("rm wildfly/standalone/deployments/restante.ear");
    patiently().until(() -> Files.exists(deployments.resolve("restante.ear.undeployed")));

    assertThat(node.admin().get("/whoami").expect(503).code()).isEqualTo("UNAVAILABLE");
  }

  @Test
  @Order(Order.DEFAULT + 2)
  void undoRestoresTheConfiguration() {
    stop();

    machine.run(page.blockWith("configure.sh undo"));

    assertThat(machine.read(CONFIGURATION)).isEqualTo(original);
    assertThat(page.unusedCommands()).isEmpty();
  }

  /** Without {@code --shared}, other scripts run. This server has its own Micrometer subsystem. */
  @Test
  @Order(Order.DEFAULT + 3)
  @SuppressWarnings("JUnitMethodInvoked") // The same checks, on another configuration.
  void alsoRunsOnAServerOfItsOwn() {
    // Without an endpoint, the subsystem sends nothing, and its registry counts nothing.
    machine.run(
        """
        wildfly/bin/jboss-cli.sh --commands='embed-server --server-config=standalone-full.xml,\
        /extension=org.wildfly.extension.micrometer:add,/subsystem=micrometer:add'
        """);
    original = machine.read(CONFIGURATION);
    machine.run("restante-cli/configure.sh apply");
    machine.run(page.blockWith("cp restante.ear"));
    start();

    servesAMailboxAQueueAmqpAndMetrics();
    assertThat(node.admin().get("/metrics").text()).containsPattern("_seconds_bucket.*} [1-9]");
    clientsGet503WithoutTheEar();
    undoRestoresTheConfiguration();
  }

  private static void stop() {
    machine.cli(":shutdown");
    patiently().until(() -> !server.isAlive());
  }

  private static void start() {
    server = machine.start(page.blockWith("standalone.sh"), "server.log");
    patiently()
        .atMost(Machine.LIMIT)
        .until(
            () ->
                !server.isAlive() || machine.read("server.log").matches("(?s).*WFLYSRV002[56].*"));
    assertThat(machine.read("server.log")).contains("WFLYSRV0025");
    node.awaitReady();
  }
}
