package io.restante.platform.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.platform.change.ChangeRig.Node;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two nodes under seeded events. Further events happen while a read is in flight. */
class ChangeModelTest {
  private static final int STEPS = 10_000;
  private static final int PRINCIPALS = 6;
  private static final Duration PROMISE = Duration.ofSeconds(2);

  private final ChangeRig rig = new ChangeRig();
  private final Node[] nodes = {rig.new Node(), rig.new Node()};

  /** For each replaced version, the time from which no new call may get it. */
  private final Map<Long, Long> deadlines = new HashMap<>();

  /** For each replaced version, the node that has replaced it, and so must not return it. */
  private final Map<Long, Node> writers = new HashMap<>();

  private Random random;
  private int depth;
  private int hits;
  private long earlierBuildSeenAt;

  private static final class OutageException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void noCallGetsAVersionAfterItsDeadline(long seed) {
    random = new Random(seed);
    for (int i = 0; i < PRINCIPALS; i++) {
      rig.changeUnlogged("p" + i);
    }
    rig.duringRead = this::interleave;

    for (int i = 0; i < STEPS; i++) {
      step();
      if (random.nextInt(100) == 0) {
        restore();
      }
    }

    assertThat(hits).isGreaterThan(STEPS / 10);
  }

  private void interleave() {
    if (depth < 2 && random.nextInt(4) == 0) {
      depth++;
      for (int left = random.nextInt(10); left > 0; left--) {
        step();
      }
      depth--;
    }
    if (random.nextInt(100) == 0) {
      throw new OutageException();
    }
  }

  private void step() {
    int index = random.nextInt(nodes.length);
    Node node = nodes[index];
    String principal = "p" + random.nextInt(PRINCIPALS);
    int event = random.nextInt(1_000);
    try {
      if (event < 500) {
        get(node, principal);
      } else if (event < 720) {
        node.follow();
      } else if (event < 860) {
        rig.pass(Duration.ofMillis(random.nextInt(1_200)));
      } else if (event < 930) {
        writers.put(rig.versions.get(principal), node);
        change(principal);
        node.tracker.apply(List.of(Change.ofPrincipal(principal)));
      } else if (event < 965) {
        node.tracker.refreshCaches();
      } else {
        fault(index, principal);
      }
    } catch (OutageException outage) {
      rig.pass(Duration.ofMillis(random.nextInt(3_000)));
    }
  }

  private void fault(int node, String principal) {
    switch (random.nextInt(12)) {
      case 0 -> {
        // The writer dies after its commit.
        change(principal);
        nodes[node] = rig.new Node();
      }
      case 1 -> {
        change(principal);
        for (int i = 0; i < ChangeRig.SLOTS; i++) {
          rig.change("other" + i);
        }
      }
      case 2 -> changeUnlogged(principal, Duration.ofMinutes(5));
      case 3 -> {
        // A node of an earlier build reports, and then serves.
        rig.isOn = false;
        earlierBuildSeenAt = rig.now();
        changeUnlogged(principal, PROMISE);
      }
      default -> {
        if (!rig.isOn) {
          rig.pass(Duration.ofSeconds(random.nextInt(60)));
          rig.isOn = rig.now() - earlierBuildSeenAt > Duration.ofSeconds(30).toNanos();
        }
      }
    }
  }

  /** Loses the last changes without an outage. Others then get their numbers. */
  private void restore() {
    rig.duringRead = () -> {};
    List.of(nodes).forEach(Node::follow);
    rig.duringRead = this::interleave;
    for (int lost = Math.min(3, rig.log.size()); lost > 0; lost--) {
      changeUnlogged(rig.log.remove(rig.log.size() - 1).change().id(), PROMISE);
    }
    for (int left = random.nextInt(6); left > 0; left--) {
      rig.change("other");
    }
  }

  private void get(Node node, String principal) {
    long began = rig.now();
    long current = rig.versions.get(principal);
    int statements = node.statements;

    long version = node.cache.get(principal).orElseThrow();

    hits += node.statements == statements ? 1 : 0;
    if (version != current) {
      assertThat(began).isLessThan(deadlines.get(version));
      assertThat(writers.get(version)).isNotSameAs(node);
    }
  }

  private void change(String principal) {
    deadlines.put(rig.versions.get(principal), rig.now() + PROMISE.toNanos());
    rig.change(principal);
  }

  private void changeUnlogged(String principal, Duration limit) {
    deadlines.put(rig.versions.get(principal), rig.now() + limit.toNanos());
    rig.changeUnlogged(principal);
  }
}
