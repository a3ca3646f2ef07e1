package io.restante.test.decision;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.decision.Ledger.Held;
import io.restante.test.fixture.Lease;
import io.restante.test.fixture.RestLeases;
import io.restante.test.fixture.RestResource;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.harness.Soak;
import io.restante.test.harness.TestServer;
import io.restante.test.jms.Application;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Random prepared commits between a queue or a group and a small target, beside consumers and
 * senders over REST and a clock that jumps. Each answer must be that of a model.
 */
@Tag("slow")
class PreparedModelIT extends OnH2 {
  private static final int STEPS = Soak.size(120, 1_500);
  private static final int ROOM = 5;

  @AfterEach
  void putTheClockBack() {
    TestServer.resetClock();
  }

  @ParameterizedTest
  @CsvSource({
    "false, COMPETING, 1",
    "false, STRICT_PER_KEY, 2",
    "true, COMPETING, 3",
    "true, STRICT_PER_KEY, 4"
  })
  void sourceAndTargetBehaveLikeTheModel(boolean isGroup, String ordering, long seed) {
    Map<String, Object> settings =
        Map.of("ordering", ordering, "maxAttempts", 1_000, "retryBaseMillis", 0);
    Run run =
        new Run(
            isGroup
                ? RestGroup.of(RestTopic.in(domain, Map.of()), settings)
                : RestQueue.in(domain, settings),
            !ordering.equals("COMPETING"),
            new Random(seed));
    for (int step = 0; step < STEPS; step++) {
      run.step();
    }
    while (!run.prepared.isEmpty()) {
      run.end();
    }
    run.receiveAll();
    run.emptyTarget();
    assertThat(inconsistent()).isEmpty();
  }

  private final class Run {
    private final RestLeases<?, ?> source;
    private final RestQueue target = RestQueue.in(domain, Map.of("maxStoredMessages", ROOM));
    private final boolean isStrict;
    private final Random random;

    /** The attempts of each unfinished message. The first letter of its id is its key. */
    private final Map<String, Integer> unfinished = new LinkedHashMap<>();

    private final List<Held> prepared = new ArrayList<>();
    private final List<String> inTarget = new ArrayList<>();
    private final Map<Held, String> replies = new HashMap<>();
    private int ids;

    Run(RestLeases<?, ?> source, boolean isStrict, Random random) {
      this.source = source;
      this.isStrict = isStrict;
      this.random = random;
    }

    void step() {
      switch (random.nextInt(14)) {
        case 0, 1, 2 -> send();
        case 3, 4, 5, 6 -> prepare();
        case 7, 8 -> end();
        case 9 -> receiveAll();
        case 10 -> sendToTarget();
        case 11 -> emptyTarget();
        case 12 -> TestServer.advanceClock(Duration.ofMinutes(2));
        default -> disturb();
      }
    }

    private void send() {
      String id = "abc".charAt(random.nextInt(3)) + Integer.toString(ids++);
      Map<String, Object> fields = new HashMap<>(Application.body(id));
      if (isStrict) {
        fields.put(source instanceof RestGroup ? "key" : "orderingKey", id.substring(0, 1));
      }
      (source instanceof RestGroup group
              ? group.topic().publish(id, fields)
              : ((RestQueue) source).enqueue(id, fields))
          .expect(201);
      unfinished.put(id, 0);
    }

    private List<String> available() {
      Set<Character> keys = new HashSet<>();
      return unfinished.keySet().stream()
          .filter(id -> !isStrict || keys.add(id.charAt(0)))
          .filter(id -> prepared.stream().noneMatch(held -> held.received().equals(id)))
          .toList();
    }

    private boolean hasRoom() {
      return inTarget.size() + prepared.size() < ROOM;
    }

    private void prepare() {
      String reply = "r" + ids++;
      if (!hasRoom()) {
        assertThat(ledger.run(steps("send %s %s", target, reply))).contains("The queue is full");
      } else if (!available().isEmpty()) {
        Held held = ledger.hold(steps("receive %s;send %s %s", source, target, reply));
        assertThat(held.received()).isIn(available());
        unfinished.merge(held.received(), 1, Integer::sum);
        prepared.add(held);
        replies.put(held, reply);
      }
    }

    private void end() {
      if (prepared.isEmpty()) {
        return;
      }
      Held held = prepared.remove(random.nextInt(prepared.size()));
      if (random.nextBoolean()) {
        held.abort();
        return;
      }
      held.commit();
      unfinished.remove(held.received());
      inTarget.add(replies.get(held));
      patiently().until(() -> target.counter("storedMessages") == inTarget.size());
    }

    private void receiveAll() {
      Reply reply =
          source.receive(Map.of(source instanceof RestGroup ? "maxEvents" : "maxMessages", 100));
      List<? extends Lease> page = source.deliveriesOf(reply);
      assertThat(page.stream().map(Lease::id)).containsExactlyInAnyOrderElementsOf(available());
      for (Lease lease : page) {
        assertThat(lease.attempt()).as(lease.id()).isEqualTo(unfinished.get(lease.id()) + 1);
        boolean finishes = random.nextInt(4) == 0;
        source.settle(finishes ? "ack" : "release", lease).expect(200);
        if (finishes) {
          unfinished.remove(lease.id());
        }
      }
    }

    private void sendToTarget() {
      String id = "r" + ids++;
      assertThat(target.enqueue(id, Application.body(id)).status() == 201).isEqualTo(hasRoom());
      if (hasRoom()) {
        inTarget.add(id);
      }
    }

    private void emptyTarget() {
      assertThat(Ledger.take(target)).isEqualTo(inTarget);
      inTarget.clear();
    }

    private void disturb() {
      assertThat(inconsistent()).isEmpty();
      RestResource<?> queue = source instanceof RestQueue && random.nextBoolean() ? source : target;
      host.admin()
          .post("/admin/check/repair", Map.of("domain", queue.domain(), "queue", queue.name()))
          .expect(200);
    }
  }
}
