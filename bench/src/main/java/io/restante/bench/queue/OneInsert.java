package io.restante.bench.queue;

import io.restante.bench.Client;
import io.restante.bench.JdbcSystem;
import io.restante.bench.RestSystem;
import io.restante.bench.Texts;
import java.sql.PreparedStatement;
import java.sql.Statement;

/**
 * The least that a database does for a send: one insert into a table with one key, and a commit.
 */
record OneInsert(JdbcSystem database) {
  private static final byte[] BODY = Texts.ascii(Texts.random(RestSystem.BODY_BYTES));

  Client client() {
    return database.client(
        connection -> {
          try (Statement statement = connection.createStatement()) {
            statement.execute(
                "CREATE TABLE IF NOT EXISTS bench_insert (id BIGINT AUTO_INCREMENT PRIMARY KEY, body BLOB NOT NULL)");
          }
          PreparedStatement insert =
              connection.prepareStatement("INSERT INTO bench_insert (body) VALUES (?)");
          return () -> {
            insert.setBytes(1, BODY);
            insert.executeUpdate();
            connection.commit();
            return 1;
          };
        });
  }
}
