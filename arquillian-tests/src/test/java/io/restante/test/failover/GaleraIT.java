package io.restante.test.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.server.Distribution;
import io.restante.server.Ports;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Debian's MariaDB as a Galera cluster of one node, with the default {@code max_allowed_packet}.
 */
@OnOwnServer
@Tag("system")
class GaleraIT {

  /** The checksum of V010 in the databases of the releases. */
  private static final int CHECKSUM = 1_978_238_881;

  private static final int LARGE = 250_000;
  private static final int BATCH = 100;

  @TempDir private static Path programs;
  private static OwnServer own;

  @BeforeAll
  static void start() throws IOException {
    own =
        OwnServer.builder()
            .databasePrograms(debiansMariaDb())
            .databaseOption("--max-allowed-packet=16M")
            .databaseOption("--binlog-format=ROW")
            .databaseOption("--innodb-autoinc-lock-mode=2")
            .databaseOption("--wsrep-on")
            .databaseOption("--wsrep-provider=/usr/lib/galera/libgalera_smm.so")
            .databaseOption("--wsrep-cluster-address=gcomm://")
            .databaseOption("--wsrep-node-address=127.0.0.1")
            .databaseOption(
                "--wsrep-provider-options=gmcast.listen_addr=tcp://127.0.0.1:" + Ports.free())
            .databaseUrl(
                url ->
                    url.replace("jdbc:mariadb:", "jdbc:mariadb:sequential:")
                        + "?galeraAllowedState=4")
            .start();
  }

  @AfterAll
  static void stop() {
    own.close();
  }

  @Test
  void allKindsOfResourcesWork() {
    try (Books books = new Books(own)) {
      books.start();
      for (int round = 0; round < 3; round++) {
        books.awaitProgress();
      }
      books.verify();
    }
  }

  @Test
  void historyHasTheChecksumsOfTheReleasedMigrations() throws SQLException {
    try (Connection connection = own.openDatabase();
        Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                """
                SELECT @@wsrep_on, cache_size <= 1, checksum
                FROM topic_transaction, flyway_schema_history WHERE version = '010'
                """)) {
      row.next();
      assertThat(List.of(row.getBoolean(1), row.getBoolean(2))).containsOnly(true);
      assertThat(row.getInt(3)).isEqualTo(CHECKSUM);
    }
  }

  @Test
  void batchesCanBeLargerThanAPacket() {
    TestDomain domain = TestDomain.newDomain(own.admin(0));
    RestMailbox mailbox = domain.mailbox();
    RestQueue queue = RestQueue.in(domain, Map.of());
    RestTopic topic = RestTopic.in(domain, Map.of());
    Map<String, String> payload = Map.of("payload", RestTopic.payloadOf(LARGE));

    List<Reply> replies =
        List.of(
            own.admin(0)
                .post(
                    "/domains/%s/envelopes".formatted(domain.domain()),
                    Map.of(
                        "items",
                        batch(
                            id ->
                                RestMailbox.envelope(
                                    id, new byte[LARGE], Map.of("mailbox", mailbox.name()))))),
            own.admin(0)
                .post(
                    "/domains/%s/messages".formatted(domain.domain()),
                    Map.of(
                        "items",
                        batch(
                            id ->
                                RestQueue.message(
                                    id,
                                    Map.of(
                                        "queue",
                                        queue.name(),
                                        "payload",
                                        payload.get("payload")))))),
            topic.publishBatch(batch(id -> topic.item(id, payload))));

    assertThat(replies)
        .allSatisfy(
            reply -> assertThat(RestTopic.statuses(reply)).hasSize(BATCH).containsOnly(201));
  }

  private static List<Map<String, Object>> batch(Function<String, Map<String, Object>> item) {
    return IntStream.range(0, BATCH).mapToObj(i -> item.apply("large-" + i)).toList();
  }

  /** Gives Debian's programs the layout that the launcher expects. This test needs no client. */
  private static Distribution debiansMariaDb() throws IOException {
    Path home = programs.resolve("mariadb");
    Path bin = Files.createDirectories(home.resolve("bin"));
    Path scripts = Files.createDirectories(home.resolve("scripts"));
    String script = "#!/bin/sh\nexec %s \"$@\" --basedir=/usr\n";
    Files.writeString(bin.resolve("mariadbd"), script.formatted("/usr/sbin/mariadbd"));
    Files.writeString(
        scripts.resolve("mariadb-install-db"), script.formatted("/usr/bin/mariadb-install-db"));
    for (String unused : List.of("mariadb", "mariadb-dump", "my_print_defaults", "resolveip")) {
      Files.createFile(bin.resolve(unused));
    }
    return new Distribution(programs);
  }
}
