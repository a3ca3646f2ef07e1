package io.restante.test.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.durability.Retries;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RestClient;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;

/** Clients send batches, whose rows go to the database in bulk statements. Nothing is received. */
final class BatchBook implements Book {
  private static final int ITEMS = 3;

  private final TestDomain domain;
  private final RestQueue queue;
  private final RestTopic topic;
  private final RestMailbox mailbox;
  private final AtomicLong sent = new AtomicLong();

  BatchBook(TestDomain domain) {
    this.domain = domain;
    queue = RestQueue.in(domain, Map.of());
    topic = RestTopic.in(domain, Map.of("maxEvents", 100_000));
    mailbox = domain.mailbox(Map.of("maxPendingCount", 100_000));
  }

  @Override
  public void step(RestClient node) {
    send(node, "messages", id -> RestQueue.message(id, Map.of("queue", queue.name())));
    send(node, "events", id -> topic.item(id, Map.of()));
    send(
        node,
        "envelopes",
        id -> RestMailbox.envelope(id, new byte[1], Map.of("mailbox", mailbox.name())));
    sent.addAndGet(ITEMS);
  }

  private void send(RestClient node, String route, Function<String, Map<String, Object>> item) {
    List<Map<String, Object>> items =
        Stream.generate(() -> item.apply(TestDomain.unique("i"))).limit(ITEMS).toList();
    Retries.untilSuccess(
        () -> node.post("/domains/" + domain.domain() + "/" + route, Map.of("items", items)));
  }

  /** The check of {@link Books} compares these counters with the rows. */
  @Override
  public void verify() {
    assertThat(
            List.of(
                queue.counter("storedMessages"), topic.counter("storedEvents"), mailbox.count()))
        .containsOnly(sent.get());
  }
}
