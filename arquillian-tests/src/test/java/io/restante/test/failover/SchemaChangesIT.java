package io.restante.test.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.RestanteClient;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tables change beside writes of each kind. Galera aborts the open transactions for each change,
 * and does not always tell their clients.
 */
@OnOwnServer
@Isolated
@Tag("system")
class SchemaChangesIT {
  private static final int CHANGES = 500;

  private static final List<String> TABLES =
      List.of(
          ("queue queue_counter topic_counter queue_message queue_body queue_intake queue_gate mailbox envelope"
                  + " topic topic_event topic_group topic_delivery record saga schedule"
                  + " idempotency_record outbox shop.booking")
              .split(" ", 0));

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private GaleraCluster galera;
  private OwnServer own;

  @AfterEach
  void stop() {
    if (own != null) {
      own.close();
    }
    galera.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void noAnsweredWriteIsLost(boolean onGalera) throws IOException, SQLException {
    GaleraServer writer = start(onGalera);
    RestanteClient client =
        RestanteClient.builder()
            .endpoint(own.baseUri(0).toString())
            .token(own::adminToken)
            .timeout(Duration.ofMinutes(3))
            .build();
    Book batches = new BatchBook(TestDomain.newDomain(own.admin(0)));
    try (JavaClientBook java = new JavaClientBook(client);
        StepBook steps = new StepBook(own, writer::connect).deployOn(0);
        Books books = new Books(own, List.of(own.admin(0), own.admin(0)), java, steps, batches);
        Connection snapshot = writer.connect();
        Statement reader = snapshot.createStatement()) {
      // The purge of MariaDB 10.11 can hang if a table changes many times in a second.
      reader.execute("SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ");
      reader.execute("START TRANSACTION WITH CONSISTENT SNAPSHOT");
      books.withoutPauses();
      books.start();
      books.awaitProgress();

      for (int i = 0; i < CHANGES; i++) {
        long before = books.steps();
        change(writer, i);
        Program.patiently().pollInterval(Duration.ofMillis(5)).until(() -> books.steps() > before);
      }

      books.awaitProgress();
      books.verify();
      System.out.printf("Steps beside %d schema changes: %d%n", CHANGES, books.steps());
    }
    if (onGalera) {
      assertThat(writer.counter("wsrep_local_bf_aborts")).isGreaterThan(CHANGES / 10);
    }
  }

  /** Returns the writer. A change on another server can hang Galera, with a conflict of locks. */
  private GaleraServer start(boolean onGalera) throws IOException, SQLException {
    galera = new GaleraCluster(new Page(), directory);
    own = OwnServer.builder().databaseUrl(0, galera.url()).build();
    galera.startSingleServer(own.database().password());
    galera.addShop();
    own.node(0).start().awaitReady();
    if (onGalera) {
      galera.switchGaleraOn();
      galera.servers().get(1).join();
      own.node(0).awaitReady();
    }
    return galera.servers().get(0);
  }

  /** Adds a column to one table after another, and then drops these columns. */
  private static void change(GaleraServer server, int number) {
    String table = TABLES.get(number % TABLES.size());
    String sql =
        "ALTER TABLE %s %s"
            .formatted(
                table.contains(".") ? table : "restante." + table,
                number / TABLES.size() % 2 == 0 ? "ADD probe INT NULL" : "DROP probe");
    Program.patiently()
        .pollDelay(Duration.ZERO)
        .ignoreExceptionsInstanceOf(SQLTransactionRollbackException.class)
        .untilAsserted(() -> server.execute(sql));
  }
}
