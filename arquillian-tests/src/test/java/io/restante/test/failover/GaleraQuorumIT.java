package io.restante.test.failover;

import static io.restante.test.harness.Program.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.driver.PrimaryDriver;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Together;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A node on one of two Galera servers, without a proxy. The other server has the greater weight.
 */
@OnOwnServer
@Isolated
@Tag("system")
class GaleraQuorumIT {
  private static final List<String> WAYS = List.of("bean", "jta", "xa");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private static Path directory;

  private static GaleraCluster galera;
  private static GaleraServer writer;
  private static GaleraServer other;
  private static OwnServer own;
  private static String url;

  @BeforeAll
  static void start() throws IOException, SQLException {
    galera = new GaleraCluster(new Page(), directory);
    writer = galera.servers().get(0);
    other = galera.servers().get(1);
    // Without the wait, transactions begin while the other server is frozen, and reach their
    // commit.
    url =
        "jdbc:mariadb://127.0.0.1:%d/restante?galeraAllowedState=4&sessionVariables=wsrep_sync_wait=0"
            .formatted(writer.port());
    own = OwnServer.builder().databaseUrl(0, url).build();
    galera.startSingleServer(own.database().password());
    writer.startCluster();
    other.join();
    writer.awaitSynced();
    other.execute("SET GLOBAL wsrep_provider_options = 'pc.weight=2'");
    // So all commits reach the socket of the frozen server, and not only the first four.
    writer.execute("SET GLOBAL wsrep_provider_options = 'evs.send_window=512'");
    writer.execute("SET GLOBAL wsrep_provider_options = 'evs.user_send_window=256'");
    own.node(0).start().awaitReady();
    try (Management management = own.management(0)) {
      management.deploy(
          ShrinkWrap.create(WebArchive.class, "commits.war")
              .addClass(CommitServlet.class)
              .addAsWebInfResource(InsideServer.dependencies(), "jboss-deployment-structure.xml"));
    }
  }

  @AfterAll
  static void stop() {
    if (own != null) {
      own.close();
    }
    galera.close();
  }

  @Test
  void writeThatIsStoredAfterALossOfTheQuorumIsNotReportedAsUndone() throws Exception {
    TestDomain domain = TestDomain.newDomain(own.admin(0));
    String base = "/domains/" + domain.domain();
    String principal = domain.principalWith("queue:enqueue").id();
    RestQueue queue = RestQueue.in(domain, Map.of());
    RestClient application = RestClient.at(own.rootUri(0).resolve("/commits"));
    Map<String, Callable<Reply>> writes = new LinkedHashMap<>();
    writes.put(base + "/queues/created", () -> domain.admin().put(base + "/queues/created", "{}"));
    writes.put(queue.path() + "/messages/m", () -> queue.enqueue("m"));
    for (String way : WAYS) {
      RestQueue.named(domain, way).put(Map.of()).expect(201);
      String send =
          "/send?way=%s&domain=%s&principal=%s&id=".formatted(way, domain.domain(), principal);
      assertThat(application.post(send + "before", null).text("code")).isEqualTo("STORED");
      writes.put(base + "/queues/" + way + "/messages/m", () -> application.post(send + "m", null));
    }
    String ofXa = base + "/queues/xa/messages/m";
    Callable<Reply> sendBesideXa = writes.remove(ofXa);

    other.freeze(true);
    // The outcome of this commit decides the XA side, so it waits until the quorum is back.
    FutureTask<Reply> besideXa = new FutureTask<>(sendBesideXa);
    new Thread(besideXa, "send beside XA").start();
    List<Reply> answers;
    try {
      answers = Together.call(List.copyOf(writes.values()));
    } finally {
      other.freeze(false);
    }
    writer.awaitSynced();
    own.node(0).awaitReady();

    Map<String, String> ofStored = new LinkedHashMap<>();
    Iterator<Reply> answer = answers.iterator();
    for (String path : writes.keySet()) {
      String code = answer.next().text("code");
      int status = statusOf(domain, path);
      System.out.printf("%s was answered with %s, and is read with %d%n", path, code, status);
      if (status == 200) {
        ofStored.put(path, code);
      }
    }
    assertThat(ofStored).isNotEmpty();
    assertThat(ofStored.values())
        .as("%s", ofStored)
        .isSubsetOf("UNKNOWN_OUTCOME", "HeuristicMixedException");
    String outcome = besideXa.get().text("code");
    assertThat(outcome).doesNotContain("Heuristic", "UNKNOWN", "XAER_RMFAIL");
    assertThat(statusOf(domain, ofXa)).as(outcome).isEqualTo(outcome.equals("STORED") ? 200 : 404);
  }

  private static int statusOf(TestDomain domain, String path) {
    return patiently().until(() -> domain.admin().get(path).status(), each -> each != 503);
  }

  @Test
  void writerThatIsADonorTakesConnectionsAndKeepsItsLongStatements() throws SQLException {
    Properties login = new Properties();
    login.putAll(Map.of("user", "restante", "password", own.database().password()));
    writer.execute("SET GLOBAL wsrep_desync = ON");
    try (Connection connection = new PrimaryDriver().connect(url, login);
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT SLEEP(11)")) {
      assertThat(writer.counter("wsrep_local_state")).isEqualTo(2);
      assertThat(row.next()).isTrue();
    } finally {
      writer.execute("SET GLOBAL wsrep_desync = OFF");
      writer.awaitSynced();
    }
  }
}
