package io.restante.bench.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.restante.bench.Client;
import io.restante.bench.Costs;
import io.restante.bench.HttpConnection;
import io.restante.bench.ListPages;
import io.restante.bench.Load;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;

/** The case {@code lists}: one client reads all pages of the lists that grow with a fleet. */
record FleetLists(Costs costs, int devices) {
  private static final ObjectMapper JSON = new ObjectMapper();

  void run(String name) {
    measure(name, "v1/domains/main/mailboxes", "mailboxes");
    measure(name, "v1/principals", "principals");
    costs.figures().print(name + ".");
  }

  private void measure(String name, String path, String field) {
    StatementRunner sql = new StatementRunner(costs.servers().database());
    String figure = name + "." + field;
    long rows = sql.status("ROWS_READ");
    Load load =
        costs.measure(
            figure, () -> Load.times(1, 1, i -> Client.of(() -> count(path, field), () -> {})));
    if (load.messages() < devices) {
      throw new IllegalStateException("The list has only " + load.messages() + " " + field);
    }
    double read = sql.status("ROWS_READ") - rows;
    costs.figures().add(figure + ".rowsFor100", 100 * read / load.messages());
  }

  private int count(String path, String field) {
    URI root = costs.servers().wildFly().rootUri();
    try (HttpConnection connection = new HttpConnection(root, costs.servers().token())) {
      return ListPages.count(page -> get(connection, page), root.getPath() + path, field);
    }
  }

  private static JsonNode get(HttpConnection connection, String path) {
    connection.expect(200, "GET", path, null, new byte[0]);
    try {
      return JSON.readTree(connection.body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
