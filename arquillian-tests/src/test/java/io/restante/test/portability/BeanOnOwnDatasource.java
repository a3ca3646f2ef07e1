package io.restante.test.portability;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.server.EmbeddedMariaDb;
import io.restante.test.decision.Ledger;
import io.restante.test.decision.ShopDatabase;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;

/** An MDB that writes a row and sends a reply. Its datasource has its own driver, and no XA. */
final class BeanOnOwnDatasource {
  private static final int SLOTS = 2;
  private static final String COMMITTED = "committed";

  private final Machine machine;
  private final EmbeddedMariaDb database;
  private final RestQueue orders;
  private final RestQueue replies;

  BeanOnOwnDatasource(Machine machine, Node node) {
    this.machine = machine;
    database = machine.database();
    sql("CREATE TABLE entry (id SERIAL PRIMARY KEY, text VARCHAR(200))");
    sql(Ledger.table("mariadb"));
    assertThat(node.admin().put("/domains/main", "{}").status()).isIn(200, 201);
    orders = RestQueue.named(node.admin(), "main", "orders");
    replies = RestQueue.named(node.admin(), "main", "replies");
    orders.put(Map.of()).expect(201);
    replies.put(Map.of()).expect(201);
    Ledger.archive("ledger", Map.of(orders.name(), SLOTS), "")
        .as(ZipExporter.class)
        .exportTo(machine.home().resolveSibling("ledger.war").toFile());
  }

  void deploy() {
    deployWith("", "");
  }

  void deploy(String profile, String serverGroup) {
    deployWith("--profile=" + profile, "--server-groups=" + serverGroup);
  }

  void undeploy() {
    undeployWith("", "");
  }

  void undeploy(String profile, String serverGroup) {
    undeployWith("--profile=" + profile, "--server-groups=" + serverGroup);
  }

  /**
   * Lets a node die with two commits in doubt. The datasource has committed only one of them.
   *
   * @param nodes all nodes with the bean
   * @param kill kills a node. If it is the only one, this also starts it again
   */
  void assertRecovers(List<Node> nodes, Consumer<Node> kill) {
    List<String> texts = new ArrayList<>(List.of(COMMITTED));
    hold(COMMITTED, "ended", nodes);
    Node doomed = holders(COMMITTED, nodes).get(0);
    String last;
    do {
      // The other nodes take a message only while they have a free slot.
      last = "prepared" + texts.size();
      texts.add(last);
      hold(last, "prepared", nodes);
    } while (!holders(last, nodes).contains(doomed));
    assertThat(sql("SELECT text FROM entry")).containsExactly(COMMITTED);
    assertThat(Ledger.take(replies)).isEmpty();
    List<Node> others = nodes.stream().filter(node -> !node.equals(doomed)).toList();
    others.forEach(node -> texts.forEach(ledger(node)::open));

    kill.accept(doomed);

    RestClient admin = (others.isEmpty() ? doomed : others.get(0)).admin();
    patiently()
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              openIfRunning(doomed, texts);
              assertThat(orders.as(admin).counter("storedMessages")).isZero();
            });
    assertThat(sql("SELECT text FROM entry")).containsExactlyInAnyOrderElementsOf(texts);
    assertThat(Ledger.take(replies.as(admin))).containsExactlyInAnyOrderElementsOf(texts);
    assertThat(admin.get("/admin/commits").expect(200).json().required("commits")).isEmpty();
  }

  /** Sends a message, and returns when its delivery waits at a moment of its commit. */
  private void hold(String text, String moment, List<Node> nodes) {
    Ledger.enqueue(orders, text, Ledger.step("Shop", replies, text) + ";" + moment + " " + text);
    patiently().until(() -> !holders(text, nodes).isEmpty());
  }

  private static List<Node> holders(String gate, List<Node> nodes) {
    return nodes.stream().filter(node -> ledger(node).waiting().contains(gate)).toList();
  }

  private static void openIfRunning(Node node, List<String> gates) {
    try {
      gates.forEach(ledger(node)::open);
    } catch (CompletionException ignored) {
      // The node is down, or has not deployed the bean yet.
    }
  }

  private static Ledger ledger(Node node) {
    return new Ledger(RestClient.at(node.root().resolve("/ledger")));
  }

  private void deployWith(String profileOption, String groupOption) {
    machine.cli(
        """
        deploy "%3$s" --name=shop-driver.jar --runtime-name=shop-driver.jar %2$s
        data-source %1$s add --name=Shop --jndi-name=java:jboss/datasources/Shop \
        --driver-name=shop-driver.jar --connection-url=%4$s --user-name=%5$s --password="%6$s"
        deploy ledger.war %2$s
        """
            .formatted(
                profileOption,
                groupOption,
                InsideServer.jarOf(org.mariadb.jdbc.Driver.class),
                url(),
                database.user(),
                database.password()));
  }

  private void undeployWith(String profileOption, String groupOption) {
    machine.cli(
        """
        undeploy ledger.war %2$s
        data-source %1$s remove --name=Shop --headers={allow-resource-service-restart=true}
        undeploy shop-driver.jar %2$s
        """
            .formatted(profileOption, groupOption));
  }

  private List<String> sql(String statement) {
    return ShopDatabase.column(
        () -> DriverManager.getConnection(url(), database.user(), database.password()), statement);
  }

  private String url() {
    return "jdbc:mariadb://127.0.0.1:" + database.port() + "/shop";
  }
}
