package io.restante.test.portability;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.server.Ports;
import io.restante.test.failover.Page;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.Program;
import io.restante.test.queue.RestQueue;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.qpid.jms.JmsConnectionFactory;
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
 * Follows docs/operations/managed-domain.md, with two servers on one host, and in between the guide
 * for the move from Artemis. The tests run in the order of the page, because they share the domain.
 */
@OnOwnServer
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ManagedDomainIT {
  private static final String GROUP = "main-server-group";
  private static final String STOP = "/server-group=" + GROUP + ":stop-servers(blocking=true)";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private static Path directory;

  @AutoClose private static Machine machine;
  private static Page page;
  private static Program host;
  private static Server one;
  private static Server two;
  private static String original;

  private record Server(String name, int offset, int amqpPort) {
    Server(String name) {
      this(name, Machine.freeOffset(), Ports.free());
    }

    Node node() {
      return machine.node(offset);
    }

    JMSContext amqp() {
      return new JmsConnectionFactory("test", machine.token(), "amqp://127.0.0.1:" + amqpPort)
          .createContext();
    }

    String log() {
      return machine.read("wildfly/domain/servers/" + name + "/log/server.log");
    }

    String readTransactionId() {
      return "/host=primary/server=%s/subsystem=transactions".formatted(name)
          + ":read-attribute(name=node-identifier,resolve-expressions=true)\n";
    }

    String xml() {
      return """
          <server name="%s" group="%s" auto-start="false">
            <socket-bindings port-offset="%d"/>
          </server>
          """
          .formatted(name, GROUP, offset);
    }
  }

  @BeforeAll
  static void install() throws IOException {
    machine = new Machine(directory, Machine.CURRENT_WILDFLY);
    one = new Server("server-one");
    two = new Server("server-two");
    page = new Page("managed-domain.md");
    useFreePorts();
    moveVariablesTo(directory.resolve("environment"));

    machine.run(page.blockWith("configure.sh modules"));
    host = machine.start(page.blockWith("bin/domain.sh"), "domain.log");
    patiently()
        .atMost(Machine.LIMIT)
        .until(() -> machine.read("domain.log").contains("WFLYSRV0025"));
    machine.cli(
        page.blockWith("max-heap-size")
            + page.blockWith("jboss.tx.node.id")
            + page.blockWith("restante.amqp.port"));
    original = configuration();
    machine.run(page.blockWith("configure.sh apply"));
    machine.cli(page.block("4. Deploy and start", 0) + page.blockWith("start-servers"));
    one.node().awaitReady();
    two.node().awaitReady();
  }

  @Test
  @Order(1)
  void eachServerHasItsOwnNameAndTransactionIdentifier() {
    assertThat(machine.run(page.blockWith("curl")))
        .contains("\"primary:server-one\"", "\"primary:server-two\"");
    assertThat(machine.cli(one.readTransactionId() + two.readTransactionId()))
        .contains("\"primary-one\"", "\"primary-two\"");
    assertThat((one.log() + two.log()).lines()).noneMatch(line -> line.contains(" ERROR "));
  }

  @Test
  @Order(2)
  void eachServerServesMailboxesQueuesAmqpAndMetrics() {
    for (Node node : List.of(one.node(), two.node())) {
      node.assertServesMailbox();
      node.assertServesQueue();
      node.assertServesAmqp();
      node.assertServesMetrics();
    }
  }

  @Test
  @Order(3)
  void messageGoesFromTheAmqpPortOfOneServerToThatOfTheOther() {
    String queue = RestQueue.in(TestDomain.newDomain(one.node().admin()), Map.of()).path();

    try (JMSContext sender = one.amqp();
        JMSContext receiver = two.amqp()) {
      JMSConsumer consumer = receiver.createConsumer(receiver.createQueue(queue));
      sender.createProducer().send(sender.createQueue(queue), "hello");

      assertThat(consumer.receiveBody(String.class, 60_000)).isEqualTo("hello");
    }
  }

  @Test
  @Order(4)
  void settingOfTheGroupReachesBothRunningServers() {
    String property =
        "/server-group=" + GROUP + "/system-property=restante.ratelimit.submit.per-minute";

    machine.cli(property + ":add(value=6001,boot-time=false)");
    try {
      for (Server server : List.of(one, two)) {
        patiently()
            .until(
                () -> {
                  // A node reads its limits again when a request needs them.
                  server.node().admin().get("/admin/nodes").expect(200);
                  return server.log().contains("Changed while running");
                });
      }
    } finally {
      machine.cli(property + ":remove");
    }
  }

  @Test
  @Order(5)
  void undoIsRefusedWhileTheServersRun() {
    String before = configuration();

    assertThat(machine.run("! " + page.blockWith("configure.sh undo")))
        .contains("Nothing was changed", "stop-servers");
    assertThat(configuration()).isEqualTo(before);
  }

  @Test
  @Order(6)
  void scriptsAndEarAreUpgradedWhileTheServersRun() {
    String before = configuration();

    machine.run(page.blockWith("configure.sh apply"));
    machine.cli(page.blockWith("rolling-to-servers"));

    assertThat(configuration()).isEqualTo(before);
    for (Server server : List.of(one, two)) {
      server.node().awaitReady();
      assertThat(server.log().lines())
          .filteredOn(line -> line.contains(" started on primary:" + server.name()))
          .hasSize(2);
    }
  }

  @Test
  @Order(7)
  void commandsForAStandaloneServerAreRefused() throws IOException {
    String before = configuration();

    new MoveInDomain(machine, one.node(), two.node()).assertStandaloneCommandsAreRefused();

    assertThat(configuration()).isEqualTo(before);
  }

  @Test
  @Order(8)
  void applicationMovesFromArtemisAndBack() throws IOException {
    MoveInDomain move = new MoveInDomain(machine, one.node(), two.node());
    move.deployOnArtemisWithBacklog();
    String onArtemis = configuration();

    move.checkAndMoveTheBacklog();
    move.switchToRestante();
    move.assertOldMessagesComeFirstAndInOrder();
    move.goBack();

    move.assertRunsOnArtemisAgain();
    assertThat(configuration()).isEqualTo(onArtemis);
    move.undeploy();
  }

  @Test
  @Order(9)
  void otherServerFinishesTheCommitsOfAKilledBean() {
    BeanOnOwnDatasource bean = new BeanOnOwnDatasource(machine, one.node());
    bean.deploy("full", GROUP);
    try {
      bean.assertRecovers(
          List.of(one.node(), two.node()),
          node -> machine.kill("-D[Server:" + (node.equals(one.node()) ? one : two).name() + "]"));
    } finally {
      machine.cli(STOP);
      bean.undeploy("full", GROUP);
    }
  }

  @Test
  @Order(10)
  void undoRestoresTheConfiguration() {
    assertUndoRestores();
    assertThat(page.unusedCommands()).isEmpty();
  }

  @Test
  @Order(11)
  void groupThatIsNotSharedRunsTheEarThatTheConsoleHasDeployed() {
    machine.run(page.blockWith("configure.sh apply").replace(" --shared", ""));
    DomainConsole.deploy(machine, GROUP);

    String identifier =
        machine.cli(
            """
            /host=primary/server-config=server-one/system-property=jboss.tx.node.id:remove
            /host=primary/server-config=server-one:start(blocking=true)
            """
                + one.readTransactionId());

    assertThat(identifier).contains("\"primary:server-one\"");
    one.node().awaitReady();
    one.node().assertServesMailbox();
    one.node().assertServesMetrics();
    assertUndoRestores();
  }

  @Test
  @Order(12)
  void scriptsConfigureARunningServerAndRestoreAStoppedDomain() {
    String undo = page.blockWith("configure.sh undo").replace(" --connect", "");
    machine.cli("/host=primary/server-config=server-two:start(blocking=true)");

    machine.run(page.blockWith("configure.sh apply"));
    assertThat(configuration()).contains("RestanteDS");
    assertThat(machine.run("! " + undo)).contains("would overwrite the changes");
    machine.cli("shutdown --host=primary");
    patiently().until(() -> !host.isAlive());
    assertThat(machine.run("! restante-cli/configure.sh apply --shared"))
        .contains("has last run as a managed domain");
    machine.run(undo);

    assertThat(configuration()).isEqualTo(original);
  }

  private static void assertUndoRestores() {
    machine.cli(page.block("Undo", 0));
    machine.run(page.blockWith("configure.sh undo"));
    assertThat(configuration()).isEqualTo(original);
  }

  private static String configuration() {
    return machine.read("wildfly/domain/configuration/domain.xml");
  }

  /** The servers do not start with the host, because the page would only stop them again. */
  private static void useFreePorts() throws IOException {
    Path file = machine.home().resolve("domain/configuration/host.xml");
    Files.writeString(
        file,
        Files.readString(file)
            .replace(":9990}", ":" + machine.managementPort() + "}")
            .replaceFirst("(?s)(?<=<servers>).*(?=</servers>)", one.xml() + two.xml()));
    page.replace("localhost:8080", one.node().root().getAuthority());
    page.replace("localhost:8230", two.node().root().getAuthority());
    page.replace("5672", Integer.toString(one.amqpPort()));
    page.replace("5822", Integer.toString(two.amqpPort()));
  }

  /** Afterwards, the variables reach the servers only in the way that the page shows. */
  private static void moveVariablesTo(Path file) throws IOException {
    Map<String, String> variables = machine.environment();
    List<String> names =
        variables.keySet().stream().filter(name -> name.startsWith("RESTANTE_")).toList();
    Files.write(file, names.stream().map(name -> name + "='" + variables.get(name) + "'").toList());
    names.forEach(variables::remove);
    page.replace("/etc/restante/environment", file.toString());
  }
}
