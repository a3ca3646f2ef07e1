package io.restante.test.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.group.RestGroup.Delivery;
import io.restante.test.harness.Reply;
import io.restante.test.harness.Soak;
import io.restante.test.harness.Together;
import io.restante.test.topic.RestTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three groups with three consumers each, while other threads publish. No lease expires. */
@ExtendWith(OwnResources.class)
@Tag("slow")
record ConcurrentGroupIT(RestTopic topic) {

  private static final int PUBLISHERS = 4;
  private static final int EACH = Soak.size(100, 5_000);
  private static final int EVENTS = PUBLISHERS * EACH;
  private static final int GROUPS = 3;
  private static final int CONSUMERS = 3;
  private static final int LEASE_SECONDS = 3_600;

  /** The window is smaller than the pages of three consumers together. */
  private static final Map<String, Integer> SETTINGS =
      Map.of(
          "maxWindow", 40,
          "maxLeaseSeconds", LEASE_SECONDS,
          "maxAttempts", 1_000,
          "retryBaseMillis", 1,
          "retryMaxMillis", 1);

  @ParameterizedTest
  @ValueSource(ints = {0, 20})
  void everyGroupFinishesEachEventOnceWhileOthersPublish(int failingPercent) {
    List<RestGroup> groups =
        Stream.generate(() -> RestGroup.of(topic, SETTINGS)).limit(GROUPS).toList();
    List<Callable<List<Long>>> works = new ArrayList<>();
    for (int i = 0; i < GROUPS * CONSUMERS; i++) {
      Consumer consumer = new Consumer(groups.get(i / CONSUMERS), new Random(i), failingPercent);
      works.add(consumer::finishAll);
    }
    for (int i = 0; i < PUBLISHERS; i++) {
      int publisher = i;
      works.add(() -> publish(publisher));
    }

    List<List<Long>> finished = Together.call(works);

    for (int i = 0; i < GROUPS; i++) {
      assertThat(
              finished.subList(i * CONSUMERS, (i + 1) * CONSUMERS).stream()
                  .flatMap(List::stream)
                  .sorted())
          .as("positions that group %d acknowledged", i)
          .isEqualTo(LongStream.rangeClosed(1, EVENTS).boxed().toList());
      assertThat(groups.get(i).counter("checkpoint")).isEqualTo(EVENTS);
      assertThat(groups.get(i).counter("unfinished")).isZero();
      assertThat(groups.get(i).counter("deadLetters")).isZero();
    }
    topic.purge(EVENTS).expect(200);
  }

  private List<Long> publish(int publisher) {
    for (int i = 0; i < EACH; i++) {
      topic.publish(publisher + "-" + i).expect(201);
    }
    return List.of();
  }

  /** A consumer that acknowledges the events of a page with its next receive. */
  private record Consumer(RestGroup group, Random random, int failingPercent) {

    /** Receives until the group has finished all events. Returns the acknowledged positions. */
    List<Long> finishAll() {
      List<Long> finished = new ArrayList<>();
      List<Delivery> page = List.of();
      while (!page.isEmpty() || group.counter("checkpoint") < EVENTS) {
        Reply reply = group.receive(request(page));
        assertThat(RestGroup.acks(reply)).hasSize(page.size()).allMatch("ACKED"::equals);
        page.forEach(delivery -> finished.add(delivery.position()));
        page = RestGroup.deliveries(reply).stream().filter(this::succeeds).toList();
      }
      return finished;
    }

    private Map<String, Object> request(List<Delivery> acknowledged) {
      Map<String, Object> request = new HashMap<>();
      request.put("maxEvents", 1 + random.nextInt(20));
      request.put("leaseSeconds", LEASE_SECONDS);
      request.put("waitSeconds", 1);
      if (!acknowledged.isEmpty()) {
        request.put("ack", acknowledged.stream().map(Delivery::token).toList());
      }
      return request;
    }

    /** Returns false if the consumer fails. It then returns the event to the group. */
    private boolean succeeds(Delivery delivery) {
      if (random.nextInt(100) >= failingPercent) {
        return true;
      }
      boolean release = random.nextBoolean();
      assertThat(group.result(release ? "release" : "nack", delivery))
          .isEqualTo(release ? "READY" : "SCHEDULED");
      return false;
    }
  }
}
