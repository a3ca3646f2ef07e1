package io.restante.test.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.Lease;
import io.restante.test.fixture.RestLeases;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Together;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Measures the disk space for docs/operations/sizing.md, which has the command. It is not part of
 * the build. It prints by how many bytes each table grows for one item.
 */
class DiskCost {

  private static final int ITEMS = 100_000;
  private static final int SINGLE_REQUESTS = 10_000;
  private static final int BATCH = 100;
  private static final int THREADS = 10;
  private static final String PAYLOAD = RestTopic.payloadOf(1024);

  private OwnServer own;
  private Map<String, Long> before;

  @Test
  void printTheBytesOfEachKindOfItem() throws SQLException {
    try (OwnServer server =
        OwnServer.builder().databaseOption("--innodb-log-file-size=256M").start()) {
      own = server;
      TestDomain domain = TestDomain.newDomain(own.admin(0));
      RestQueue queue = RestQueue.in(domain, Map.of("maxStoredMessages", 2 * ITEMS));
      RestTopic topic = RestTopic.in(domain, Map.of());
      before = sizes();

      Map<String, String> message = Map.of("queue", queue.name(), "payload", PAYLOAD);
      send(domain, "messages", ITEMS, id -> RestQueue.message(id, message));
      report("a message", ITEMS);
      repeat(ITEMS / BATCH, () -> finishBatch(queue));
      own.administerDatabase("OPTIMIZE TABLE restante.queue_body");
      report("its acknowledgement", ITEMS);

      send(domain, "events", ITEMS, id -> topic.item(id, Map.of("payload", PAYLOAD)));
      report("an event", ITEMS);

      repeat(
          SINGLE_REQUESTS,
          () -> queue.as(own.admin(0).withKey(newId())).enqueue(newId()).expect(201));
      report("a small message with an Idempotency-Key", SINGLE_REQUESTS);

      repeat(SINGLE_REQUESTS, () -> RestQueue.in(domain, Map.of()));
      report("an idle queue", SINGLE_REQUESTS);

      measureMailboxes(domain);
    }
  }

  private void measureMailboxes(TestDomain domain) throws SQLException {
    List<String> devices = new CopyOnWriteArrayList<>();
    send(
        domain,
        "devices",
        SINGLE_REQUESTS,
        name -> {
          devices.add(name);
          return Map.of("name", name, "issueToken", true, "submitTo", List.of("*"));
        });
    report("a device", SINGLE_REQUESTS);

    AtomicInteger turn = new AtomicInteger();
    Supplier<String> nextDevice = () -> devices.get(turn.getAndIncrement() % devices.size());
    byte[] body = new byte[1024];
    send(
        domain,
        "envelopes",
        ITEMS,
        id -> RestMailbox.envelope(id, body, Map.of("mailbox", nextDevice.get())));
    report("an envelope", ITEMS);

    repeat(
        devices.size(),
        () ->
            assertThat(RestMailbox.ids(domain.mailboxNamed(nextDevice.get()).drain(BATCH)))
                .hasSize(ITEMS / devices.size()));
    report("its tombstone", ITEMS);
  }

  private static void send(
      TestDomain domain, String kind, int count, Function<String, Map<String, Object>> item) {
    String path = "/domains/%s/%s".formatted(domain.domain(), kind);
    repeat(
        count / BATCH,
        () -> {
          List<?> items = Stream.generate(DiskCost::newId).limit(BATCH).map(item).toList();
          assertThat(RestTopic.statuses(domain.admin().post(path, Map.of("items", items))))
              .containsOnly(201);
        });
  }

  private static void finishBatch(RestQueue queue) {
    Lease[] page =
        RestQueue.deliveries(queue.receive(Map.of("maxMessages", BATCH))).toArray(Lease[]::new);
    assertThat(RestLeases.results(queue.settle("ack", page))).hasSize(BATCH).containsOnly("ACKED");
  }

  private static void repeat(int times, Runnable request) {
    Together.call(
        THREADS,
        thread -> {
          IntStream.range(0, times / THREADS).forEach(i -> request.run());
          return thread;
        });
  }

  private void report(String item, int count) throws SQLException {
    Map<String, Long> now = sizes();
    Map<String, Long> growth = new TreeMap<>();
    now.forEach((table, bytes) -> growth.put(table, (bytes - before.get(table)) / count));
    growth.values().removeIf(bytes -> bytes == 0);
    System.out.printf("Bytes for %s: %s%n", item, growth);
    before = now;
  }

  /** Returns the bytes of the pages that each table has reserved, with those of its indexes. */
  private Map<String, Long> sizes() throws SQLException {
    Map<String, Long> sizes = new TreeMap<>();
    try (Connection connection = own.openDatabase();
        Statement statement = connection.createStatement()) {
      statement.execute("ANALYZE TABLE " + String.join(", ", new Schema(connection).tables()));
      try (ResultSet row =
          statement.executeQuery(
              "SELECT table_name, data_length + index_length FROM information_schema.tables"
                  + " WHERE table_schema = DATABASE()")) {
        while (row.next()) {
          sizes.put(row.getString(1), row.getLong(2));
        }
      }
    }
    return sizes;
  }

  private static String newId() {
    return UUID.randomUUID().toString();
  }
}
