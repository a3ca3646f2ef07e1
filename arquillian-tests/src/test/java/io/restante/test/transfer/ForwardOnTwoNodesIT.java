package io.restante.test.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.TwoNodes;
import io.restante.test.queue.RestQueue;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Two nodes that forward the same queue. */
@OnTwoNodes
class ForwardOnTwoNodesIT extends ForwardCase {

  /** After 64 failures, the next one is followed by a wait of five minutes. */
  private static final String BACK_OFF =
      """
      UPDATE queue_forward SET failures = 64, failing_since = created_at, last_error = 'NOT_FOUND',
        next_at = '%s', revision = revision + 1 WHERE queue_id = %d
      """;

  private static final String WAITING_NODES =
      """
      SELECT COUNT(*) FROM information_schema.processlist
        WHERE id <> CONNECTION_ID() AND info LIKE '%queue_forward%for update%'
      """;

  private final OwnServer nodes = TwoNodes.running();

  ForwardOnTwoNodesIT() {
    super(TwoNodes.running().admin(0));
  }

  @Test
  void bothNodesForwardAndEachMessageArrivesOnce() {
    double first = acknowledgedBy(0);
    double second = acknowledgedBy(1);
    List<String> sent = new ArrayList<>();
    forward(source, target).expect(201);

    eventually(
        () -> {
          for (int node = 0; node < 2; node++) {
            List<String> ids = ids(TestDomain.unique("m"), 100);
            sent.addAll(ids);
            source.as(nodes.admin(node)).enqueueAll(ids);
          }
          assertThat(acknowledgedBy(0)).isGreaterThan(first);
          assertThat(acknowledgedBy(1)).isGreaterThan(second);
        });

    awaitEmpty(source);
    assertThat(target.drain().stream().sorted()).isEqualTo(sent.stream().sorted().toList());
  }

  @Test
  void orderOfEachKeyIsKeptThroughABackOff() {
    List<String> keys = List.of("a", "b", "c");
    RestQueue from = RestQueue.in(paris, STRICT);
    RestQueue to =
        RestQueue.in(berlin, Map.of("ordering", "STRICT_PER_KEY", "maxStoredMessages", 20));
    forward(from, to).expect(201);
    for (int i = 0; i < 15; i++) {
      for (String key : keys) {
        from.as(nodes.admin(i % 2)).enqueueOrdered(key + i, key).expect(201);
      }
    }

    awaitFailing(from, "RESOURCE_EXHAUSTED");
    to.put(Map.of("maxStoredMessages", 100)).expect(200);

    awaitEmpty(from);
    List<String> arrived = to.drain();
    keys.forEach(
        key -> assertThat(arrived).filteredOn(id -> id.startsWith(key)).isEqualTo(ids(key, 15)));
  }

  @Test
  void oneOfTwoNodesThatFindAProbeDueRunsIt() throws SQLException {
    forward(source, target).expect(201);
    deleteQueue(target);
    try (Connection holder = nodes.openDatabase()) {
      long id = select(holder, "SELECT id FROM queue WHERE name = '" + source.name() + "'");
      String row = " FROM queue_forward WHERE queue_id = " + id;
      nodes.executeBesideTheNodes(BACK_OFF.formatted("2100-01-01", id));
      source.enqueueAll(ids("m", 300));
      holder.setAutoCommit(false);
      // A node may begin the probe between the update and the lock.
      eventually(
          () -> {
            holder.rollback();
            nodes.executeBesideTheNodes(BACK_OFF.formatted("2000-01-01", id));
            assertThat(select(holder, "SELECT YEAR(next_at)" + row + " FOR UPDATE"))
                .isEqualTo(2000);
          });
      long revision = select(holder, "SELECT revision" + row);
      eventually(() -> assertThat(select(holder, WAITING_NODES)).isGreaterThanOrEqualTo(2));

      holder.commit();

      holder.setAutoCommit(true);
      eventually(() -> assertThat(select(holder, "SELECT failures" + row)).isEqualTo(65));
      assertThat(select(holder, "SELECT revision" + row))
          .as("the revision after the begin and the result of one probe")
          .isEqualTo(revision + 2);
    }
    target.put(Map.of()).expect(201);
    forward(source, target).expect(200);
    awaitEmpty(source);
    assertThat(target.counter("storedMessages")).isEqualTo(300);
  }

  private static long select(Connection database, String sql) throws SQLException {
    try (Statement statement = database.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      row.next();
      return row.getLong(1);
    }
  }

  private double acknowledgedBy(int node) {
    return Metrics.of(nodes.node(node), metricOf("ACKED"));
  }
}
