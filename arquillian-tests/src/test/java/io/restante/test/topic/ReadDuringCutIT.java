package io.restante.test.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A read has seen the range of the topic. Before it gets the events, they are removed and their
 * rows are deleted.
 */
@ExtendWith(OwnResources.class)
record ReadDuringCutIT(TestDomain domain) {

  private static final String WAITING_READS =
      "SELECT COUNT(*) FROM information_schema.processlist WHERE state LIKE 'Waiting for table%'"
          + " AND info LIKE '%LEFT JOIN topic_body b%'";

  @ParameterizedTest
  @CsvSource({
    "?after=0, false",
    "?after=0, true",
    "?after=0&type=item.added, true",
    "/1, false",
    "/1, true"
  })
  void readOfRemovedEventsIsRefused(String request, boolean forgotten) throws SQLException {
    Refusals.require(
        readDuring(topic -> topic.purge(2).expect(200), request, forgotten),
        410,
        "HISTORY_UNAVAILABLE");
  }

  @Test
  void readWithoutAPositionBeginsWithTheEventsThatAreLeft() throws SQLException {
    Reply page = readDuring(topic -> topic.purge(2).expect(200), "", false);

    assertThat(RestTopic.ids(page)).containsExactly("e3");
    assertThat(page.json().path("firstPosition").asInt()).isEqualTo(3);
  }

  @Test
  void readOfADeletedTopicIsRefused() throws SQLException {
    Refusals.require(
        readDuring(topic -> topic.delete(true).expect(204), "?after=0", true), 404, "NOT_FOUND");
  }

  /**
   * Stops a read by a table lock, and deletes the bodies of two of three events.
   *
   * @param forgotten whether their rows in {@code topic_event} are deleted, too
   */
  private Reply readDuring(Consumer<RestTopic> removal, String request, boolean forgotten)
      throws SQLException {
    RestTopic topic = RestTopic.in(domain, Map.of());
    topic.publishAll(List.of("e1", "e2", "e3"));
    String removed = " WHERE position <= 2 AND topic_id = " + TopicRows.key(topic);
    CompletableFuture<Reply> read;
    try (Connection database = TestServer.openDatabase();
        Statement statement = database.createStatement()) {
      statement.execute("LOCK TABLES topic_body WRITE");
      read = topic.caller().sendAsync("GET", topic.path() + "/events" + request, null);
      Awaitility.await().until(() -> Rows.count(WAITING_READS) > 0);
      removal.accept(topic);
      statement.execute("DELETE FROM topic_body" + removed);
      if (forgotten) {
        Rows.change("DELETE FROM topic_event" + removed);
      }
      statement.execute("UNLOCK TABLES");
    }
    return read.join();
  }
}
