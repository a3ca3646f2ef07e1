package io.restante.test.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import io.restante.test.start.Timers;
import io.restante.test.topic.RestTopic;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A deletion and a purge with {@code through} remove nothing that the caller has not seen. */
@Tag("thorough")
class NewestSeenItemIT {

  private final TestDomain domain = TestDomain.newDomain();
  private final RestClient admin = domain.admin();

  enum Kind {
    QUEUE("queues", "lastSequence", "storedMessages", "messages"),
    MAILBOX("mailboxes", "lastSequence", "pendingCount", "envelopes"),
    TOPIC("topics", "lastPosition", "storedEvents", "events"),
    COLLECTION("collections", "lastRevision", "recordCount", "records");

    private final String list;
    private final String newest;
    private final String count;
    private final String items;

    Kind(String list, String newest, String count, String items) {
      this.list = list;
      this.newest = newest;
      this.count = count;
      this.items = items;
    }
  }

  @ParameterizedTest
  @EnumSource
  void deletionIsRefusedAfterANewerItemAndAuditsWhatItRemoves(Kind kind) {
    String path = create(kind);
    IntStream.range(0, 3).forEach(i -> add(kind, i).expect(201));
    JsonNode seen = admin.get(path).json();
    add(kind, 3).expect(201);

    Refusals.require(delete(kind, seen), 409, "REVISION_CONFLICT");
    delete(kind, admin.get(path).json()).expect(204);

    assertThat(audited(kind)).startsWith(kind.items + " 4");
  }

  @ParameterizedTest
  @EnumSource
  void deletionBesideAProducerRemovesOnlyWhatItNames(Kind kind) {
    String path = create(kind);
    JsonNode seen;
    try (Producer producer = new Producer(i -> add(kind, i))) {
      JsonNode outdated = admin.get(path).json();
      producer.awaitMore();
      Refusals.require(delete(kind, outdated), 409, "REVISION_CONFLICT");

      int attempts = 0;
      do {
        seen = admin.get(path).json();
      } while (delete(kind, seen).status() != 204 && ++attempts < 30);
    }
    if (admin.get(path).status() == 200) {
      seen = admin.get(path).json();
      delete(kind, seen).expect(204);
    }

    assertThat(audited(kind)).matches(kind.items + " " + seen.path(kind.count) + "\\b.*");
  }

  @Test
  void purgeBesideAProducerRemovesOnlyWhatItNames() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    // More than one batch of a purge.
    queue.enqueueAll(IntStream.range(0, 600).mapToObj(i -> "old" + i).toList());
    Producer producer = new Producer(i -> queue.enqueue("m" + i));
    JsonNode seen;
    Reply purge;
    try (producer) {
      producer.awaitMore();
      seen = admin.get(queue.path()).json();
      producer.awaitMore();
      purge = admin.post(queue.path() + "/purge", Map.of("through", seen.path("lastSequence")));
    }

    int shown = seen.path("storedMessages").asInt();
    assertThat(purge.expect(200).json().path("purged").asInt()).isEqualTo(shown);
    assertThat(queue.state("m" + (shown - 601))).isEqualTo("CANCELLED");
    assertThat(admin.get(queue.path()).json().path("storedMessages").asInt())
        .isEqualTo(600 + producer.sent.get() - shown);
    assertThat(domain.audit("queue.purge").at("/0/detail").asText()).endsWith("purged " + shown);
  }

  @Test
  void purgeLeavesTheMessagesThatHaveReturnedAfterTheLook() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    queue.enqueue("dead").expect(201);
    queue.parkAll();
    queue.enqueueAll(List.of("failed", "released", "ready"));
    List<RestQueue.Given> leased = List.of(queue.take(), queue.take());
    long through = queue.counter("lastSequence");
    queue.result("nack", leased.get(0));
    queue.result("release", leased.get(1));
    queue.act("redrive", "dead").expect(200);

    Reply purge = admin.post(queue.path() + "/purge", Map.of("through", through)).expect(200);

    assertThat(purge.text("purged")).isEqualTo("1");
    assertThat(purge.text("returned")).isEqualTo("3");
    assertThat(queue.state("ready")).isEqualTo("CANCELLED");
  }

  @Test
  void purgeTakesFailedMessagesOnlyIfItsNumberCoversThem() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    queue.enqueueAll(List.of("m1", "m2"));
    List.of(queue.take(), queue.take()).forEach(each -> queue.result("nack", each));
    IntFunction<Reply> purge =
        max -> admin.post(queue.path() + "/purge", Map.of("through", 2, "max", max));

    Refusals.requireInvalid(purge.apply(-1), "max");
    assertThat(purge.apply(1).text("purged")).isEqualTo("0");
    assertThat(purge.apply(2).text("purged")).isEqualTo("2");
  }

  @Test
  void redriveLeavesLaterPendingDeadLettersAndTheGaugeCountsThem() {
    RestQueue queue = RestQueue.in(domain, Map.of("maxDeadLetterMessages", 1));
    queue.enqueueAll(List.of("parked", "pending", "later"));
    Map<String, ?> last = Map.of("final", true);
    List.of(queue.take(), queue.take()).forEach(each -> queue.result("nack", each, last));
    String path = queue.path() + "/dead-letters/redrive";
    JsonNode seen =
        admin.post(path, Map.of("max", 9, "includePending", true, "dryRun", true)).json();
    // A gauge shows only the queues with its largest values.
    queue.enqueueAll(IntStream.range(0, 99).mapToObj(i -> "m" + i).toList());
    queue.parkAll();
    Timers.trigger("read the gauges of resources");
    double gauge =
        Metrics.of("restante_queue_dead_letter_messages\\{[^}]*" + queue.name() + "[^}]*}");

    Reply job =
        queue.startRedrive(
            Map.of("max", 9, "includePending", true, "through", seen.path("through")));

    assertThat(queue.awaitRedrive(job.text("jobId")).path("redriven").asInt()).isEqualTo(2);
    assertThat(queue.state("later")).contains("DEAD_LETTER");
    assertThat(gauge).isEqualTo(102);
  }

  @Test
  void purgeSparesTheSuccessorOfAQueue() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    RestClient outdated = admin.with("If-Match", admin.get(queue.path()).text("etag"));
    admin.delete(queue.path()).expect(204);
    admin.put(queue.path(), "{}").expect(201);
    queue.enqueue("new").expect(201);

    Refusals.require(
        outdated.post(queue.path() + "/purge", Map.of("through", 1)), 409, "REVISION_CONFLICT");

    assertThat(queue.state("new")).isEqualTo("READY");
  }

  @Test
  void messagesThatAreParkedOrFinishedMeanwhileAreNoReasonToRefuse() {
    String path = create(Kind.QUEUE);
    RestQueue queue = RestQueue.named(domain, "a");
    queue.enqueueAll(List.of("m1", "m2"));
    JsonNode seen = admin.get(path).json();
    queue.parkAll();
    queue.enqueue("m3").expect(201);
    queue.act("cancel", "m3").expect(200);

    delete(Kind.QUEUE, seen).expect(204);

    assertThat(audited(Kind.QUEUE)).startsWith("messages 2");
  }

  @Test
  void groupStaysIfItsTopicHasANewerEvent() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    String group = topic.path() + "/groups/g";
    admin.put(group, "{}").expect(201);
    topic.publishAll(List.of("e1", "e2"));

    Refusals.require(admin.delete(group + "?through=1"), 409, "REVISION_CONFLICT");
    admin.delete(group + "?through=2").expect(204);

    assertThat(domain.audit("group.delete").at("/0/detail").asText())
        .isEqualTo("unread events 2, unfinished 0, dead letters 0");
  }

  @Test
  void topicStaysIfANewerGroupHasReplacedTheSeenOne() {
    String topic = create(Kind.TOPIC);
    String deletion = topic + "?force=true&throughGroup=";
    admin.put(topic + "/groups/g", "{}").expect(201);
    String seen = admin.get(topic).text("lastGroup");
    admin.delete(topic + "/groups/g").expect(204);
    admin.put(topic + "/groups/g", "{}").expect(201);

    Refusals.require(admin.delete(deletion + seen), 409, "REVISION_CONFLICT");
    Refusals.requireInvalid(admin.delete(deletion + "-1"), "throughGroup");
    admin.delete(deletion + admin.get(topic).text("lastGroup")).expect(204);

    assertThat(audited(Kind.TOPIC)).endsWith("groups 1");
  }

  @Test
  void malformedNumberIsRefused() {
    String path = create(Kind.QUEUE);

    for (String wrong : List.of("", "-1", "x")) {
      Refusals.requireInvalid(admin.delete(path + "?force=true&through=" + wrong), "through");
    }
    Refusals.requireInvalid(admin.post(path + "/purge", Map.of("through", -1)), "through");
    Refusals.requireInvalid(admin.post(path + "/purge", "{}"), "before");
  }

  private String path(Kind kind) {
    return "/domains/" + domain.domain() + "/" + kind.list + "/a";
  }

  private String create(Kind kind) {
    admin.put(path(kind), "{}").expect(201);
    return path(kind);
  }

  private Reply add(Kind kind, int number) {
    String id = "i" + number;
    return switch (kind) {
      case QUEUE -> RestQueue.named(domain, "a").enqueue(id);
      case MAILBOX -> domain.mailboxNamed("a").submit(id);
      case TOPIC -> RestTopic.named(domain, "a").publish(id);
      case COLLECTION -> admin.put(path(kind) + "/records/" + id, Map.of("value", 1));
    };
  }

  private Reply delete(Kind kind, JsonNode seen) {
    return admin.delete(path(kind) + "?force=true&through=" + seen.path(kind.newest).asLong());
  }

  private String audited(Kind kind) {
    String action = kind.name().toLowerCase(Locale.ROOT) + ".delete.force";
    return domain.audit(action).at("/0/detail").asText();
  }

  /** Sends one item after another, until it is closed or its resource is deleted. */
  private static final class Producer implements AutoCloseable {
    private final AtomicInteger sent = new AtomicInteger();
    private final CompletableFuture<Void> running;
    private volatile boolean closed;

    Producer(IntFunction<Reply> send) {
      running =
          CompletableFuture.runAsync(
              () -> {
                while (!closed && send.apply(sent.get()).status() == 201) {
                  sent.incrementAndGet();
                }
              },
              work -> new Thread(work, "producer").start());
    }

    /** Waits for an item whose send has begun after this call. */
    void awaitMore() {
      int wanted = sent.get() + 2;
      await().pollInterval(Duration.ofMillis(5)).until(() -> sent.get() >= wanted);
    }

    @Override
    public void close() {
      closed = true;
      running.join();
    }
  }
}
