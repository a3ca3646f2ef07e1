package io.restante.engine.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import org.junit.jupiter.api.Test;

class ResourceStateCacheTest {
  private static final long HALF = Runtime.getRuntime().maxMemory() / 40;
  private static final ResourceId ONE = ResourceKind.QUEUE.resource(1);
  private static final ResourceId TWO = ResourceKind.QUEUE.resource(2);
  private static final ResourceId THREE = ResourceKind.QUEUE.resource(3);

  private final ResourceStateCache states = new ResourceStateCache();

  private record State(long stamp, long bytes) implements ResourceStateCache.State {}

  @Test
  void stateIsTakenOnceAndOnlyWithItsStamp() {
    states.put(ONE, new State(7, 1));
    states.put(TWO, new State(8, 1));

    assertThat(states.take(ONE, 7, State.class)).isPresent();
    assertThat(states.take(ONE, 7, State.class)).isEmpty();
    assertThat(states.take(TWO, 7, State.class)).as("another stamp").isEmpty();
    assertThat(states.take(TWO, 8, State.class)).as("dropped with the wrong stamp").isEmpty();
  }

  @Test
  void oldestStateIsDroppedIfTheMemoryIsFull() {
    states.put(ONE, new State(1, HALF));
    states.put(TWO, new State(2, HALF));
    states.put(THREE, new State(3, HALF));

    assertThat(states.take(ONE, 1, State.class)).isEmpty();
    assertThat(states.take(TWO, 2, State.class)).isPresent();
    assertThat(states.take(THREE, 3, State.class)).isPresent();
  }
}
