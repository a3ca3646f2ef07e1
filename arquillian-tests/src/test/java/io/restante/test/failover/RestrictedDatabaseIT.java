package io.restante.test.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A node migrates and works on a database with {@code sql_safe_updates} that prepares no statement.
 */
@OnOwnServer
class RestrictedDatabaseIT {
  @Test
  void allKindsOfResourcesAndABeanWork() throws SQLException, IOException {
    try (OwnServer own = OwnServer.builder().build()) {
      own.database().start();
      own.administerDatabase("SET GLOBAL sql_safe_updates = 1, max_prepared_stmt_count = 0");
      own.node(0).start().awaitReady();
      Book batches = new BatchBook(TestDomain.newDomain(own.admin(0)));
      try (StepBook steps = new StepBook(own, own::openDatabase).deployOn(0);
          Books books = new Books(own, steps, batches)) {
        books.start();
        for (int limit : List.of(0, 0, 50, 50)) {
          own.administerDatabase("SET GLOBAL max_prepared_stmt_count = " + limit);
          books.awaitProgress();
        }

        books.verify();
      }
      assertThat(Files.readString(own.node(0).serverLog()))
          .contains("Raise max_prepared_stmt_count")
          .doesNotContain("database error 1175", "database error 1064");
    }
  }
}
