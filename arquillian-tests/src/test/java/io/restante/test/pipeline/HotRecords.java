package io.restante.test.pipeline;

import io.restante.test.fixture.TestDomain;
import io.restante.test.record.RestCollection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;

/** The requests for records whose statements {@link HotStatementsIT} checks. */
final class HotRecords {
  private static final int FILLING = 1_000;

  private static final String MORE_COLLECTIONS =
      """
      INSERT INTO collection (domain_id, name, max_records, max_bytes, max_record_bytes,
        record_count, record_bytes, next_revision, created_at)
      SELECT (SELECT MIN(id) FROM domain), CONCAT('more-', s.seq), 1, 1, 1, 0, 0, 1,
        UTC_TIMESTAMP(3) FROM seq_1_to_1000 s
      """;

  private final RestCollection stock;
  private final RestCollection other;

  HotRecords(TestDomain fixture) {
    stock = RestCollection.in(fixture, Map.of("maxRecords", FILLING, "ttlSeconds", 86_400));
    other = RestCollection.in(fixture, Map.of());
  }

  /** Stores many rows, because the database reads small tables as a whole. */
  void fill(Statement statement) throws SQLException {
    stock.writeAll(RestCollection.keys(FILLING));
    statement.execute(MORE_COLLECTIONS);
  }

  /** Reads and writes records. One write looks for room, and one record is left for the timer. */
  void use() {
    stock.write("new", 1).expect(429);
    stock.writeToAll(List.of(stock.name(), other.name()), "k0001", "text").expect(200);
    stock.read("k0001").expect(200);
    stock.list("").expect(200);
    stock.list("prefix=k01").expect(200);
    stock.deleteRecord("k0001").expect(204);
    stock.write("new", 1, 1).expect(201);
  }

  /** Returns true if the timer has removed the record that {@link #use} has left for it. */
  boolean expired() {
    return stock.counter("recordCount") < FILLING;
  }
}
