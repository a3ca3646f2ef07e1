package io.restante.test.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.durability.Clients;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Soak;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Load on all kinds of resources. Each book has one client at each entrance. */
final class Books implements AutoCloseable {

  /** Leaves processor time to the servers, so that their recovery is measured and not the load. */
  private static final Duration PAUSE = Duration.ofMillis(Soak.size(200, 100));

  private static final Duration LONG_PAUSE = Duration.ofMillis(1_500);

  private final OwnServer own;
  private final List<RestClient> entrances;
  private final List<Book> books;
  private final Clients clients = new Clients();

  /** For each client, the time at which its last completed step began. */
  private final List<AtomicLong> completed = new ArrayList<>();

  private final AtomicLong steps = new AtomicLong();
  private volatile Duration pause = PAUSE;

  Books(OwnServer own, Book... more) {
    this(own, IntStream.range(0, own.size()).mapToObj(own::admin).toList(), more);
  }

  /**
   * @param entrances the nodes or proxies that the clients call
   */
  Books(OwnServer own, List<RestClient> entrances, Book... more) {
    this.own = own;
    this.entrances = entrances;
    TestDomain domain = TestDomain.newDomain(own.admin(0));
    Stream<Book> kinds =
        Stream.of(
            new MailboxBook(domain),
            LeaseBook.ofQueue(domain),
            LeaseBook.ofGroup(domain),
            new CounterBook(domain),
            new SagaBook(domain),
            new ScheduleBook(domain));
    books = Stream.concat(kinds, Stream.of(more)).toList();
  }

  void start() {
    for (Book book : books) {
      for (RestClient node : entrances) {
        AtomicLong last = new AtomicLong(System.nanoTime());
        completed.add(last);
        clients.repeat(
            () -> {
              long begun = System.nanoTime();
              book.step(node);
              last.set(begun);
              steps.incrementAndGet();
              LockSupport.parkNanos(pause.toNanos());
            });
      }
    }
  }

  /** Waits until each client has completed a step that began after this call. Returns the time. */
  Duration awaitProgress() {
    long begun = System.nanoTime();
    clients.await(() -> completed.stream().allMatch(last -> last.get() - begun > 0));
    return Duration.ofNanos(System.nanoTime() - begun);
  }

  /** Lowers the load for a time, so that the start of a node gets the processor. */
  void slowlyDuring(Runnable start) {
    pause = LONG_PAUSE;
    start.run();
    pause = PAUSE;
  }

  /** Raises the load, so that a short event meets many open transactions. */
  void withoutPauses() {
    pause = Duration.ZERO;
  }

  long steps() {
    return steps.get();
  }

  /** Stops the clients, and compares their answers and all counters with the stored data. */
  void verify() {
    clients.finish();
    books.forEach(Book::verify);
    for (String kind : List.of("mailbox", "queue", "topic", "group", "collection")) {
      Map<String, String> all = Map.of(kind + "Pattern", "*");
      JsonNode check = own.admin(0).post("/admin/check", all).expect(200).json();
      assertThat(check.path("checked").asInt()).as(kind).isPositive();
      assertThat(check.required("inconsistent")).as(kind).isEmpty();
      assertThat(check.path("hasMore").asBoolean()).as(kind).isFalse();
    }
  }

  @Override
  public void close() {
    clients.close();
  }
}
