package io.restante.test.failover;

import static io.restante.test.harness.Program.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.jms.Application;
import io.restante.test.topic.RestTopic;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The beans of two nodes work through a strict queue, while nodes and Galera servers fail, and
 * commits lose their answers.
 */
@OnOwnServer
@Isolated
@Tag("system")
class BeansOnGaleraIT {
  private static final String NAME = "ledger";
  private static final int MESSAGES = 10_000;
  private static final int KEYS = 50;
  private static final int BATCH = 100;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private GaleraCluster galera;
  private Relay relay;
  private OwnServer own;
  private final List<Application> applications = new ArrayList<>();
  private final List<String> sent = new ArrayList<>();

  @BeforeEach
  void start() throws IOException, SQLException {
    galera = new GaleraCluster(new Page(), directory);
    relay = new Relay();
    URI proxy = URI.create(galera.url().replace("jdbc:", ""));
    relay.redirect(proxy.getPort());
    own =
        OwnServer.builder()
            .nodes(2)
            .script("93-default-jms")
            .databaseUrl(same -> galera.url().replace(proxy.getAuthority(), relay.address()))
            .build();
    galera.startSingleServer(own.database().password());
    galera.addShop();
    own.node(0).start().awaitReady();
    galera.switchGaleraOn();
    galera.addServers();
    own.node(1).start();
    for (int node = 0; node < own.size(); node++) {
      own.node(node).awaitReady();
      applications.add(new Application(own, node, NAME).bean());
    }
  }

  @AfterEach
  void stop() throws IOException {
    if (own != null) {
      own.close();
    }
    relay.close();
    galera.close();
  }

  @Test
  void eachMessageHasOneRowAndOneReplyAndEachKeyKeepsItsOrder() {
    Application first = applications.get(0);
    first
        .source()
        .put(
            Map.of(
                "ordering",
                "STRICT_PER_KEY",
                "maxLeaseSeconds",
                6,
                "maxAttempts",
                1000,
                "retryBaseMillis",
                0))
        .expect(201);
    applications.forEach(Application::deploy);

    underLoad(() -> own.node(0).kill(), () -> own.node(0).start().awaitReady());
    underLoad(() -> first.manage("suspend"), () -> first.manage("resume"));
    underLoad(
        () -> first.manage("redeploy", "deployment", "restante.ear"),
        () -> own.node(0).awaitReady());
    underLoad(() -> relay.cutCommits(20), () -> patiently().until(relay::hasCutTheCommits));
    underLoad(() -> galera.writer().close(), () -> {});
    underLoad(() -> own.node(1).kill(), () -> {});
    while (rows().size() < MESSAGES) {
      awaitProgress();
    }
    patiently()
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(first.source().counter("storedMessages")).isZero());

    List<String> rows = rows();
    assertThat(sent).hasSize(MESSAGES);
    assertThat(byKey(rows)).isEqualTo(byKey(sent));
    assertThat(byKey(first.takeReplies())).isEqualTo(byKey(sent));
  }

  /** Sends a sixth of the messages, and causes a fault while the beans work on them. */
  private void underLoad(Runnable fault, Runnable repair) {
    int end = Math.min(MESSAGES, sent.size() + 17 * BATCH);
    while (sent.size() < end) {
      sendBatch();
    }
    awaitProgress();
    assertThat(rows().size()).as("rows before the fault").isLessThan(end);
    fault.run();
    awaitProgress();
    repair.run();
  }

  private void awaitProgress() {
    int wanted = Math.min(sent.size(), rows().size() + BATCH);
    patiently().pollInterval(Duration.ofSeconds(1)).until(() -> rows().size() >= wanted);
  }

  private void sendBatch() {
    List<Map<String, Object>> items = new ArrayList<>();
    for (int i = 0; i < BATCH; i++) {
      String key = "k" + sent.size() % KEYS;
      String text = key + "-" + sent.size() + "-" + NAME;
      Map<String, Object> item = new HashMap<>(Application.body(text));
      item.putAll(Map.of("queue", NAME, "messageId", text, "orderingKey", key));
      items.add(item);
      sent.add(text);
    }
    patiently()
        .untilAsserted(
            () ->
                assertThat(
                        RestTopic.statuses(
                            own.admin(0).post("/domains/main/messages", Map.of("items", items))))
                    .hasSize(BATCH)
                    .isSubsetOf(200, 201));
  }

  /** Reads through the proxy, as the nodes do. */
  private List<String> rows() {
    return patiently()
        .ignoreExceptions()
        .until(
            () ->
                Application.rows(
                    () ->
                        DriverManager.getConnection(
                            galera.url(), "restante", own.database().password()),
                    NAME),
            Objects::nonNull);
  }

  private static Map<String, List<String>> byKey(List<String> texts) {
    return texts.stream().collect(Collectors.groupingBy(text -> text.split("-", 2)[0]));
  }
}
