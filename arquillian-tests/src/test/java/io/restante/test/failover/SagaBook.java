package io.restante.test.failover;

import static io.restante.test.failover.Book.decided;
import static io.restante.test.failover.Book.once;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/** Clients begin sagas, and cancel half of them. Only these must have sent their undo message. */
final class SagaBook implements Book {

  private final RestQueue undo;
  private final Set<String> cancelled = ConcurrentHashMap.newKeySet();

  SagaBook(TestDomain domain) {
    undo = RestQueue.in(domain, Map.of());
  }

  @Override
  public void step(RestClient node) {
    String name = UUID.randomUUID().toString();
    String path = "/domains/%s/sagas/%s".formatted(undo.domain(), name);
    Map<String, ?> step = Map.of("step", "pay", "undo", Map.of("queue", undo.name(), "payload", 1));
    RestClient creator = once(node).with("If-None-Match", "*");
    decided(() -> creator.put(path, Map.of("data", 0, "steps", List.of(step)))).expect(201);
    boolean cancels = ThreadLocalRandom.current().nextBoolean();
    RestClient ender = once(node).with("If-Match", "\"1\"");
    decided(() -> ender.post(path + (cancels ? "/cancel" : "/complete"), Map.of())).expect(200);
    if (cancels) {
      cancelled.add(name + "@undo-1");
    }
  }

  @Override
  public void verify() {
    assertThat(undo.drain().stream().sorted().toList())
        .isEqualTo(cancelled.stream().sorted().toList());
  }
}
