package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RowsRead;
import io.restante.test.request.Refusals;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Receives with a selector over REST. */
@Tag("slow")
class SelectorsIT {
  private static final String EUROPE = "region = 'eu'";

  private final TestDomain domain = TestDomain.newDomain();

  @Test
  void matchesComeByPriorityAndTheOthersStay() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    send(queue, "us", "us", Map.of("priority", 9));
    send(queue, "low", "eu", Map.of("priority", 1));
    send(queue, "high", "eu", Map.of("priority", 8));
    send(queue, "later", "eu", Map.of("notBefore", Instant.now().plusSeconds(3_600).toString()));

    assertThat(receive(queue, Map.of())).containsExactly("high", "low");

    assertThat(receive(queue, Map.of())).isEmpty();
    assertThat(queue.inspect("us").json().path("attempts").asInt()).isZero();
    assertThat(queue.drain()).containsExactly("us");
  }

  @Test
  void waitingReceiveGetsTheFirstMatchThatArrives() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    CompletableFuture<Reply> waiting =
        queue.receiveAsync(Map.of("selector", EUROPE, "waitSeconds", 20));

    send(queue, "us", "us", Map.of());
    send(queue, "eu", "eu", Map.of());

    assertThat(ids(waiting.join())).containsExactly("eu");
  }

  @Test
  void cursorFindsNewAndReleasedMatches() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    send(queue, "first", "eu", Map.of());
    Reply page = queue.receive(Map.of("selector", EUROPE));
    send(queue, "second", "eu", Map.of());
    queue.settle("release", RestQueue.deliveries(page).get(0)).expect(200);

    assertThat(receive(queue, Map.of("cursor", page.text("cursor"))))
        .containsExactly("first", "second");

    Refusals.requireInvalid(
        queue.receive(Map.of("selector", "TRUE", "cursor", page.text("cursor"))), "cursor");
    Refusals.requireInvalid(queue.receive(Map.of("selector", EUROPE, "cursor", "x")), "cursor");
  }

  @Test
  void repeatedSearchWithoutACursorDoesNotReadTheQueueAgain() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    fill(queue, 5_000, _ -> "us");
    assertThat(receive(queue, Map.of())).isEmpty();
    long before = RowsRead.ofTable("queue_body");

    IntStream.range(0, 10).forEach(i -> assertThat(receive(queue, Map.of())).isEmpty());

    assertThat(RowsRead.ofTable("queue_body") - before).isLessThan(5_000);
    send(queue, "eu", "eu", Map.of());
    queue.settle("release", queue.take(Map.of("selector", EUROPE))).expect(200);
    assertThat(receive(queue, Map.of())).containsExactly("eu");
    queue.delete(true).expect(204);
  }

  @Test
  void consumerThatKnowsAThousandMatchesReadsFewMessagesForEachPage() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    fill(queue, 3_000, _ -> "eu");
    Map<String, Object> request = new HashMap<>(Map.of("selector", EUROPE, "maxMessages", 10));
    List<String> received = new ArrayList<>();
    long before = RowsRead.ofTable("queue_body");

    for (int round = 0; round < 20; round++) {
      Reply page = queue.receive(request);
      request.put("cursor", page.text("cursor"));
      received.addAll(ids(page));
      queue.settle("ack", RestQueue.deliveries(page).toArray(RestQueue.Given[]::new)).expect(200);
    }

    // A whole step for each page would read 38,000 rows.
    assertThat(RowsRead.ofTable("queue_body") - before).isLessThan(10_000);
    assertThat(received).isEqualTo(IntStream.range(0, 200).mapToObj(i -> "m" + i).toList());
    queue.delete(true).expect(204);
  }

  /** A slow node ends the page earlier, so the test repeats the search with new selectors. */
  @Test
  void onePageHasTheMatchesOfSeveralSteps() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    fill(queue, 1_500, i -> i % 100 == 99 ? "eu" : "us");
    AtomicInteger searches = new AtomicInteger();

    await()
        .untilAsserted(
            () -> {
              String selector = EUROPE + " AND 0 < " + searches.incrementAndGet();
              Reply page = queue.receive(Map.of("selector", selector, "maxMessages", 100));
              queue.settle("release", RestQueue.deliveries(page).toArray(RestQueue.Given[]::new));
              assertThat(ids(page)).hasSize(15);
            });

    queue.delete(true).expect(204);
  }

  @Test
  void searchFindsMatchesBehindMoreBytesThanOneStepReads() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    Map<String, ?> large = Map.of("payload", "x".repeat(250_000));
    IntStream.range(0, 20).forEach(i -> send(queue, "m" + i, i % 4 == 0 ? "eu" : "us", large));
    List<String> received = new ArrayList<>();

    await()
        .untilAsserted(
            () -> {
              received.addAll(receive(queue, Map.of()));
              assertThat(received).containsExactly("m0", "m4", "m8", "m12", "m16");
            });

    queue.delete(true).expect(204);
  }

  @Test
  void repeatedRequestGetsTheSameLease() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    send(queue, "eu", "eu", Map.of());
    Map<String, String> request = Map.of("selector", EUROPE, "requestId", "r1");

    assertThat(queue.take(request).fence()).isEqualTo(queue.take(request).fence());
    assertThat(queue.receive(Map.of("selector", "TRUE", "requestId", "r1")).status())
        .isEqualTo(409);
  }

  @Test
  void matchWaitsForTheEarlierMessageOfItsOrderingKey() {
    RestQueue queue = RestQueue.in(domain, Map.of("ordering", "STRICT_PER_KEY"));
    send(queue, "head", "us", Map.of("orderingKey", "k"));
    send(queue, "behind", "eu", Map.of("orderingKey", "k"));
    assertThat(receive(queue, Map.of())).isEmpty();

    queue.settle("ack", queue.take()).expect(200);

    assertThat(receive(queue, Map.of())).containsExactly("behind");
  }

  @Test
  void badSelectorIsRefusedWithItsCause() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    Map.of(
            "region =",
            "at character",
            "(".repeat(500) + "a",
            "32 levels",
            "a".repeat(100_000),
            "16,384")
        .forEach(
            (selector, cause) ->
                assertThat(
                        Refusals.requireInvalid(
                                queue.receive(Map.of("selector", selector)), "selector")
                            .text("detail"))
                    .contains(cause));
  }

  @Test
  void damagedMessageDoesNotHideTheNextMatch() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    send(queue, "damaged", "eu", Map.of());
    QueueRows.change(queue, "UPDATE queue_body SET body = REVERSE(body) WHERE queue_id = %d");
    send(queue, "whole", "eu", Map.of());

    assertThat(receive(queue, Map.of())).containsExactly("whole");
  }

  @ParameterizedTest
  @ValueSource(strings = {"COMPETING", "STRICT_PER_KEY"})
  void consumersWithAndWithoutSelectorsFinishEachMessageOnce(String ordering) {
    RestQueue queue = RestQueue.in(domain, Map.of("ordering", ordering));
    List<String> all = IntStream.range(0, 240).mapToObj(i -> "m" + i).toList();
    List<String> finished = new CopyOnWriteArrayList<>();
    ExecutorService threads = Executors.newCachedThreadPool();
    List<CompletableFuture<Void>> consumers =
        Stream.of(EUROPE, EUROPE, "region <> 'eu'", "")
            .map(
                selector ->
                    CompletableFuture.runAsync(
                        () -> consume(queue, selector, finished, all.size()), threads))
            .toList();

    Random random = new Random(1);
    for (String id : all) {
      String key = "k" + random.nextInt(20);
      send(
          queue,
          id,
          random.nextBoolean() ? "eu" : "us",
          ordering.equals("COMPETING")
              ? Map.of("fairnessKey", key)
              : Map.of("orderingKey", key, "fairnessKey", "f" + key.length()));
    }

    consumers.forEach(CompletableFuture::join);
    threads.shutdown();
    assertThat(finished).containsExactlyInAnyOrderElementsOf(all);
    Reply check =
        domain
            .admin()
            .post("/admin/check", Map.of("domain", domain.domain(), "queuePattern", queue.name()));
    assertThat(check.expect(200).json().required("inconsistent")).isEmpty();
  }

  /** Releases every fifth message, so that the consumers pass messages to each other. */
  private static void consume(RestQueue queue, String selector, List<String> finished, int total) {
    Map<String, Object> request =
        new HashMap<>(Map.of("selector", selector, "maxMessages", 3, "waitSeconds", 1));
    Instant end = Instant.now().plusSeconds(90);
    int count = 0;
    while (finished.size() < total && Instant.now().isBefore(end)) {
      Reply page = queue.receive(request).expect(200);
      if (page.json().has("cursor")) {
        request.put("cursor", page.text("cursor"));
      }
      for (RestQueue.Given message : RestQueue.deliveries(page)) {
        if (++count % 5 == 0) {
          queue.settle("release", message).expect(200);
        } else {
          assertThat(queue.result("ack", message)).isEqualTo("ACKED");
          finished.add(message.id());
        }
      }
    }
  }

  private void fill(RestQueue queue, int count, IntFunction<String> region) {
    for (int from = 0; from < count; from += 100) {
      List<Map<String, Object>> items =
          IntStream.range(from, from + 100)
              .mapToObj(
                  i ->
                      RestQueue.message(
                          "m" + i,
                          Map.of(
                              "queue", queue.name(), "headers", Map.of("region", region.apply(i)))))
              .toList();
      domain.admin().post("/domains/" + domain.domain() + "/messages", Map.of("items", items));
    }
    assertThat(queue.counter("storedMessages")).isEqualTo(count);
  }

  private static void send(RestQueue queue, String id, String region, Map<String, ?> more) {
    Map<String, Object> fields = new HashMap<>(more);
    fields.put("headers", Map.of("region", region));
    queue.enqueue(id, fields).expect(201);
  }

  private static List<String> receive(RestQueue queue, Map<String, ?> more) {
    Map<String, Object> fields = new HashMap<>(Map.of("selector", EUROPE, "maxMessages", 10));
    fields.putAll(more);
    return ids(queue.receive(fields));
  }

  private static List<String> ids(Reply page) {
    return RestQueue.deliveries(page.expect(200)).stream().map(RestQueue.Given::id).toList();
  }
}
