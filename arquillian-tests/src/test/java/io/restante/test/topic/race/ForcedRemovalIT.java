package io.restante.test.topic.race;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.contract.OwnResources;
import io.restante.test.contract.ResourceRows;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import io.restante.test.topic.RestTopic;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A forced purge or deletion of a topic meets a transaction that has locked a group. */
@ExtendWith(OwnResources.class)
record ForcedRemovalIT(TestDomain domain) {

  private static final Duration LIMIT = Duration.ofSeconds(30);

  private static final String WAITING_READS =
      "SELECT COUNT(*) FROM information_schema.processlist WHERE state LIKE 'Waiting for table%'"
          + " AND info LIKE '%LEFT JOIN topic_body b%'";

  /**
   * A table lock stops the receive after it has locked its group.
   *
   * @param forgotten whether the rows of the events are deleted, and not only their bodies
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void receiveNeitherPassesNorParksEventsThatAForcedPurgeRemoves(boolean forgotten)
      throws SQLException {
    RestTopic topic = RestTopic.in(domain, Map.of());
    RestGroup group = RestGroup.of(topic, Map.of());
    group.publish("e1", "e2", "e3");
    String removed = " WHERE position <= 2 AND topic_id = " + key(topic);

    CompletableFuture<Reply> receive;
    try (Connection database = TestServer.openDatabase();
        Statement statement = database.createStatement()) {
      statement.execute("LOCK TABLES topic_body WRITE");
      receive = group.receiveAsync(Map.of("maxEvents", 10));
      await().atMost(LIMIT).until(() -> Rows.count(WAITING_READS) > 0);
      topic.purge(Map.of("through", 2, "force", true)).expect(200);
      statement.execute("DELETE FROM topic_body" + removed);
      if (forgotten) {
        Rows.change("DELETE FROM topic_event" + removed);
      }
      statement.execute("UNLOCK TABLES");
    }

    assertThat(RestGroup.deliveries(receive.join())).isEmpty();
    assertThat(group.counter("checkpoint")).isZero();
    assertThat(Rows.count("SELECT COUNT(*) FROM topic_dead_letter WHERE topic_id = ?", key(topic)))
        .isZero();
    Refusals.require(group.receive(Map.of()), 410, "HISTORY_UNAVAILABLE");
    group.seek(Map.of("after", 2)).expect(200);
    group.resume().expect(200);
    assertThat(group.consume(10)).containsExactly("e3");
    assertThat(group.check()).isEmpty();
  }

  /** The test locks the second of three groups and then deletes it, as a request does. */
  @Test
  void forcedDeletionLocksTheTopicAndThenItsGroupsByAscendingId() throws SQLException {
    RestTopic topic = RestTopic.in(domain, Map.of());
    topic.publish("e1").expect(201);
    List.of("a", "b", "c").forEach(name -> RestGroup.named(topic, name).put(Map.of()).expect(201));
    long key = key(topic);
    List<String> groups =
        Rows.texts("SELECT id FROM topic_group WHERE topic_id = ? ORDER BY id", key);

    CompletableFuture<Reply> deletion;
    try (Connection database = TestServer.openDatabase();
        Statement statement = database.createStatement()) {
      database.setAutoCommit(false);
      statement.execute(
          "SELECT * FROM topic_progress WHERE group_id = " + groups.get(1) + " FOR UPDATE");
      deletion = topic.caller().sendAsync("DELETE", topic.path() + "?force=true", null);
      await()
          .atMost(LIMIT)
          .until(
              () ->
                  isLocked("topic_counter WHERE topic_id = " + key)
                      && isLocked("topic_progress WHERE group_id = " + groups.get(0))
                      && !isLocked("topic_progress WHERE group_id = " + groups.get(2)));

      // This fails if the waiting deletion has locked a row or an index entry of the group.
      statement.execute(
          "SET STATEMENT innodb_lock_wait_timeout = 0 FOR DELETE FROM topic_group WHERE id = "
              + groups.get(1));
      database.commit();
    }

    deletion.join().expect(204);
    assertThat(Rows.count("SELECT COUNT(*) FROM topic_progress WHERE topic_id = ?", key)).isZero();
  }

  private static boolean isLocked(String row) {
    return Rows.select("SELECT * FROM " + row + " FOR UPDATE SKIP LOCKED").isEmpty();
  }

  private static long key(RestTopic topic) {
    return ResourceRows.of("topic", topic.domain(), topic.name()).key();
  }
}
