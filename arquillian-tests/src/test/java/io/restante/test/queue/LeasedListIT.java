package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RowsRead;
import io.restante.test.request.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The list of leased messages finds them by their timers. */
@Tag("slow")
class LeasedListIT {
  private static final int STORED = 5_000;

  private final TestDomain domain = TestDomain.newDomain();

  @Test
  void rowsFollowTheLeasesAndNotTheQueue() {
    RestQueue queue = RestQueue.in(domain, Map.of("defaultTtlSeconds", 14 * 86_400));
    queue.enqueueAll(ids(STORED));
    List<RestQueue.Given> first = receive(queue, 10);
    queue.enqueue("urgent", Map.of("priority", 9)).expect(201);
    receive(queue, 1);
    queue.settle("ack", first.getFirst()).expect(200);
    long before = rowsRead();

    List<String> leased = leased(queue, 4);

    long read = rowsRead() - before;
    assertThat(leased)
        .isEqualTo(Stream.concat(ids(10).stream().skip(1), Stream.of("urgent")).toList());
    assertThat(read).isLessThan(STORED / 10);
  }

  @Test
  void scatteredLeasesAreListedOnceAndInOrder() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    List<String> urgent = ids(70);
    for (String id : urgent) {
      queue.enqueue(id, Map.of("priority", 9)).expect(201);
      queue.enqueue("after-" + id).expect(201);
      queue
          .settle(
              "renew", List.of(receive(queue, 1).getFirst().token()), Map.of("leaseSeconds", 200))
          .expect(200);
    }

    for (int limit : List.of(1, 33, 100)) {
      assertThat(leased(queue, limit)).isEqualTo(urgent);
    }
  }

  @Test
  void leaseThatAPreparedCommitHasPinnedIsListedWithoutATimer() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    queue.enqueueAll(ids(3));
    receive(queue, 1);
    long id = idOfOnlyQueue();
    // Recovery finds a commit by its part 0, so it leaves this row alone.
    long millis = Long.MAX_VALUE / 2;
    Rows.change(
        "INSERT INTO prepared_part (millis, nonce, part, kind, resource_id, pinned, body_bytes, facts)"
            + " SELECT ?, queue_id, 1, 'QUEUE', queue_id, sequence, 0, '[]' FROM queue_message"
            + " WHERE queue_id = ? AND state = 2",
        millis,
        id);
    Rows.change("UPDATE queue_timer SET queue_id = -queue_id WHERE queue_id = ?", id);
    try {
      assertThat(leased(queue, 10)).containsExactly("m0");
    } finally {
      Rows.change("UPDATE queue_timer SET queue_id = -queue_id WHERE queue_id = ?", -id);
      Rows.change("DELETE FROM prepared_part WHERE millis = ?", millis);
    }
  }

  @Test
  void queueWithTooManyTimersIsSearchedWithoutThem() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    queue.enqueueAll(ids(3));
    receive(queue, 2);
    long id = idOfOnlyQueue();
    Rows.change(
        "INSERT INTO queue_timer SELECT queue_id, due_at - INTERVAL 1 SECOND, 100 + seq, 100 + seq"
            + " FROM queue_timer, seq_1_to_10000 WHERE queue_id = ?",
        id);
    try {
      assertThat(leased(queue, 10)).containsExactly("m0", "m1");
    } finally {
      Rows.change("DELETE FROM queue_timer WHERE queue_id = ? AND first_sequence > 100", id);
    }
  }

  private long idOfOnlyQueue() {
    return Rows.count(
        "SELECT q.id FROM queue q JOIN domain d ON d.id = q.domain_id WHERE d.name = ?",
        domain.domain());
  }

  private List<String> leased(RestQueue queue, int limit) {
    List<String> ids = new ArrayList<>();
    String path = queue.path() + "/messages?state=LEASED&limit=" + limit;
    String cursor = "";
    JsonNode page;
    do {
      page = domain.admin().get(path + cursor).expect(200).json();
      ids.addAll(page.findValuesAsText("messageId"));
      cursor = "&cursor=" + page.path("nextCursor").asText();
    } while (page.path("hasMore").asBoolean());
    return ids;
  }

  private static List<RestQueue.Given> receive(RestQueue queue, int count) {
    return RestQueue.deliveries(queue.receive(Map.of("maxMessages", count, "leaseSeconds", 120)));
  }

  private static long rowsRead() {
    return Stream.of("queue_message", "queue_body", "queue_timer")
        .mapToLong(RowsRead::ofTable)
        .sum();
  }

  private static List<String> ids(int count) {
    return IntStream.range(0, count).mapToObj(i -> "m" + i).toList();
  }
}
