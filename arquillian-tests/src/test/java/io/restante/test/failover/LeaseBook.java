package io.restante.test.failover;

import static io.restante.test.failover.Book.decided;
import static io.restante.test.failover.Book.once;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.Lease;
import io.restante.test.fixture.RestLeases;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Clients send to a queue or a group, receive, and acknowledge most deliveries. No two leases of a
 * message may overlap, and each message must be acknowledged once.
 */
final class LeaseBook implements Book {

  private static final Duration LEASE = Duration.ofSeconds(3);
  private static final Map<String, Integer> ATTEMPTS = Map.of("maxAttempts", 1_000);

  private final RestLeases<?, ?> source;
  private final String pageSize;
  private final Producer producer;
  private final Set<String> sent = ConcurrentHashMap.newKeySet();
  private final Queue<Lease> leases = new ConcurrentLinkedQueue<>();
  private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();

  private interface Producer {
    Reply send(RestClient node, String id);
  }

  private LeaseBook(RestLeases<?, ?> source, String pageSize, Producer producer) {
    this.source = source;
    this.pageSize = pageSize;
    this.producer = producer;
  }

  static LeaseBook ofQueue(TestDomain domain) {
    RestQueue queue = RestQueue.in(domain, ATTEMPTS);
    return new LeaseBook(queue, "maxMessages", (node, id) -> queue.as(node).enqueue(id));
  }

  static LeaseBook ofGroup(TestDomain domain) {
    RestTopic topic = RestTopic.in(domain, Map.of("maxEvents", 1_000_000));
    return new LeaseBook(
        RestGroup.of(topic, ATTEMPTS), "maxEvents", (node, id) -> topic.as(node).publish(id));
  }

  @Override
  public void step(RestClient node) {
    String id = UUID.randomUUID().toString();
    Reply reply = decided(() -> producer.send(node, id));
    assertThat(reply.status()).as("%s", reply).isIn(200, 201);
    sent.add(id);
    consume(node, ThreadLocalRandom.current().nextInt(10) > 0);
  }

  /** Returns true if there were deliveries. */
  private boolean consume(RestClient node, boolean acknowledges) {
    Map<String, Long> terms = Map.of(pageSize, 10L, "leaseSeconds", LEASE.toSeconds());
    Lease[] page =
        source.deliveriesOf(decided(() -> source.as(node).receive(terms))).toArray(Lease[]::new);
    leases.addAll(List.of(page));
    if (acknowledges && page.length > 0) {
      RestLeases<?, ?> consumer = source.as(once(node));
      List<String> results = RestLeases.results(decided(() -> consumer.settle("ack", page)));
      IntStream.range(0, page.length)
          .filter(i -> results.get(i).equals("ACKED"))
          .forEach(i -> acknowledged.add(page[i].id()));
    }
    return page.length > 0;
  }

  @Override
  public void verify() {
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> !consume(source.caller(), true) && acknowledged.size() >= sent.size());
    assertThat(acknowledged.stream().sorted().toList()).isEqualTo(sent.stream().sorted().toList());
    leases.stream()
        .sorted(Comparator.comparingInt(Lease::attempt))
        .collect(Collectors.groupingBy(Lease::id))
        .values()
        .forEach(LeaseBook::requireOneAfterAnother);
  }

  private static void requireOneAfterAnother(List<Lease> leases) {
    for (int i = 1; i < leases.size(); i++) {
      Lease earlier = leases.get(i - 1);
      Lease later = leases.get(i);
      assertThat(later.attempt()).as("%s", leases).isGreaterThan(earlier.attempt());
      assertThat(later.fence()).as("%s", leases).isGreaterThan(earlier.fence());
      assertThat(Instant.parse(later.leaseUntil()).minus(LEASE))
          .as("%s", leases)
          .isAfterOrEqualTo(Instant.parse(earlier.leaseUntil()));
    }
  }
}
