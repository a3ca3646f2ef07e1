package io.restante.test.portability;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.failover.Page;
import io.restante.test.harness.RestClient;
import io.restante.test.portability.shop.SendServlet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/**
 * Follows the guide "Move from Artemis" in a running domain that has Restante. The application has
 * a backlog in a queue and in a subscription, on each of two servers.
 */
final class MoveInDomain {
  private static final String GUIDE = "../guides/move-from-artemis.md";
  private static final String GROUP = "main-server-group";
  private static final int BACKLOG = 100;

  private final Machine machine;
  private final Node one;
  private final Node two;
  private final Page steps = new Page(GUIDE).section("Move a managed domain");
  private final Page guide = new Page(GUIDE);

  MoveInDomain(Machine machine, Node one, Node two) throws IOException {
    this.machine = machine;
    this.one = one;
    this.two = two;
    steps.replace("localhost:8080", one.root().getAuthority());
    steps.replace("localhost:8230", two.root().getAuthority());
    guide.replace("./configure.sh", "restante-cli/configure.sh");
    guide.replace(
        "jboss-cli.sh --connect", "\"$JBOSS_HOME/bin/jboss-cli.sh\" --connect --timeout=60000");
    guide.replace("deployment-overlay add", "deployment-overlay add --server-groups=" + GROUP);
  }

  /** Runs the commands for a standalone server, which must fail and change no file of it. */
  void assertStandaloneCommandsAreRefused() {
    String standalone = "wildfly/standalone/configuration/standalone-full.xml";
    String before = machine.read(standalone);

    for (String command : List.of("./configure.sh apply", "true ./configure", "undo --only")) {
      assertThat(machine.run("! " + guide.blockWith(command)))
          .contains("Nothing was changed, because a managed domain runs");
    }
    for (String script : List.of("93-default-jms-undo", "94-local-jms")) {
      assertThat(
              machine.run(
                  guide.local("! jboss-cli.sh --connect --file=restante-cli/" + script + ".cli")))
          .contains("Nothing was changed, because this is a managed domain");
    }

    assertThat(machine.read(standalone)).isEqualTo(before);
  }

  void deployOnArtemisWithBacklog() {
    ShrinkWrap.create(WebArchive.class)
        .addPackage(SendServlet.class.getPackage())
        .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml")
        .as(ZipExporter.class)
        .exportTo(file("shop.war").toFile());
    machine.cli("deploy shop.war --server-groups=" + GROUP);
    awaitConsumersInArtemis();
    machine.cli(stopDelivery("server-one") + stopDelivery("server-two"));
    assertThat(List.of(send(one, "a", BACKLOG), send(two, "b", BACKLOG))).containsOnly("Artemis");
  }

  void checkAndMoveTheBacklog() {
    assertThat(restantectl("! " + steps.blockWith("from-artemis")))
        .contains("PROBLEM an MDB with maxSession=1 on several nodes");
    restantectl(steps.blockWith("restantectl apply"));
    // The remedies of the finding.
    one.admin()
        .put(
            "/domains/main/queues/invoices",
            "{\"ordering\":\"STRICT_PER_KEY\",\"messageGroups\":false}")
        .expect(200);
    one.admin().put("/domains/main/topics/prices/groups/billing", "{\"maxWindow\":1}").expect(200);
    one.admin()
        .put("/domains/main/queues/billing-backlog", "{\"ordering\":\"STRICT_PER_KEY\"}")
        .expect(201);
    machine.cli(steps.blockWith(":undeploy"));

    for (Node node : List.of(one, two)) {
      restantectl("export RESTANTE_URL=" + node.root() + "\n" + guide.blockWith("--to billing"));
    }
    assertThat(restantectl(steps.blockWith("move --all")).lines())
        .filteredOn(line -> line.contains("invoices: moved " + BACKLOG + " messages"))
        .hasSize(2);
  }

  void switchToRestante() throws IOException {
    machine.cli(steps.blockWith("stop-servers"));
    machine.run(steps.blockWith("configure.sh apply"));
    startServers();
    Files.writeString(file("jboss-ejb3.xml"), guide.blockWith("<jboss:ejb-jar"));
    machine.run(guide.blockWith("add --name=backlog"));
    machine.cli(steps.blockWith(":deploy"));
  }

  void assertOldMessagesComeFirstAndInOrder() {
    assertThat(List.of(send(one, "c", BACKLOG), send(two, "d", 1))).containsOnly("Restante");
    List<String> old = Stream.concat(texts("a", BACKLOG), texts("b", BACKLOG)).toList();
    List<String> all =
        Stream.of(old.stream(), texts("c", BACKLOG), texts("d", 1)).flatMap(each -> each).toList();

    assertThat(awaitReceipts("invoices", all.size())).containsExactlyElementsOf(all);
    assertThat(awaitReceipts("prices", old.size())).containsExactlyElementsOf(old);
    machine.run(guide.blockWith("remove --name=backlog"));
    assertThat(awaitReceipts("prices", all.size())).containsExactlyElementsOf(all);
  }

  void goBack() throws IOException {
    String undo = steps.blockWith("configure.sh undo");
    assertThat(machine.run("! " + undo)).contains("needs stopped servers");
    machine.cli(steps.blockWith("stop-servers"));
    machine.run(undo);
    Files.delete(machine.home().resolve("invoices.txt"));
    Files.delete(machine.home().resolve("prices.txt"));
    startServers();
  }

  void assertRunsOnArtemisAgain() {
    awaitConsumersInArtemis();

    assertThat(List.of(send(one, "e", 1), send(two, "f", 1))).containsOnly("Artemis");

    for (String destination : List.of("invoices", "prices")) {
      assertThat(awaitReceipts(destination, 2))
          .containsExactlyInAnyOrder("Artemis e-0", "Artemis f-0");
    }
    assertThat(steps.unusedCommands()).isEmpty();
  }

  void undeploy() {
    machine.cli("undeploy shop.war --server-groups=" + GROUP);
  }

  private void startServers() {
    machine.cli(steps.blockWith("start-servers"));
    one.awaitReady();
    two.awaitReady();
  }

  /** The resource adapter of Artemis connects an MDB after its deployment. */
  private void awaitConsumersInArtemis() {
    for (Node node : List.of(one, two)) {
      patiently()
          .untilAsserted(
              () ->
                  assertThat(node.admin().get("/admin/artemis/queues").json().path("items"))
                      .filteredOn(queue -> queue.path("consumers").asInt() > 0)
                      .extracting(queue -> queue.path("name").asText())
                      .contains("billing", "jms.queue.invoices"));
    }
  }

  private List<String> awaitReceipts(String destination, int count) {
    return patiently()
        .ignoreExceptions()
        .until(
            () -> machine.read("wildfly/" + destination + ".txt").lines().toList(),
            lines -> lines.size() >= count);
  }

  private String restantectl(String script) {
    return machine.run(
        """
        restantectl() { java -jar '%s' "$@"; }
        export RESTANTE_TOKEN=%s
        %s
        """
            .formatted(System.getProperty("restante.ctl"), machine.token(), script));
  }

  private Path file(String name) {
    return machine.home().resolveSibling(name);
  }

  /** Returns the provider of {@code java:/ConnectionFactory}. */
  private static String send(Node node, String text, int count) {
    return RestClient.at(node.root().resolve("/shop"))
        .get("/send?text=" + text + "&count=" + count)
        .expect(200)
        .text();
  }

  private static Stream<String> texts(String text, int count) {
    return IntStream.range(0, count).mapToObj(i -> "Restante " + text + "-" + i);
  }

  private static String stopDelivery(String server) {
    return """
        %1$s=Invoices:stop-delivery
        %1$s=Billing:stop-delivery
        """
        .formatted(
            "/host=primary/server=%s/deployment=shop.war/subsystem=ejb3/message-driven-bean"
                .formatted(server));
  }
}
