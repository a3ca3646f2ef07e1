package io.restante.transaction.lastresource;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.engine.command.prepared.CommitOutcome;
import io.restante.engine.prepared.CommitId;
import io.restante.engine.prepared.PreparedCommit;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The protocol in random orders of its steps, with lost requests, lost answers and dead nodes. */
class ProtocolTest {
  private static final Logger LOG = Logger.getLogger("io.restante.decision");
  private static final List<String> KEYS = List.of("a", "b", "c");

  @BeforeAll
  static void silenceTheLog() {
    LOG.setLevel(Level.SEVERE);
  }

  @Test
  void messagesFollowTheRowsAndKeepTheOrderOfTheirKeys() {
    Set<CommitOutcome.Kind> seen = EnumSet.noneOf(CommitOutcome.Kind.class);
    for (long seed = 0; seed < 300; seed++) {
      World world = run(seed);

      assertThat(world.ended.keySet()).as("seed %d", seed).isEqualTo(world.keysInOrder.keySet());
      assertThat(world.reservations.isEmpty()).isTrue();
      for (String key : KEYS) {
        assertThat(
                world.ended.keySet().stream()
                    .filter(
                        id ->
                            world.ended.get(id).finishes() && world.keysInOrder.get(id).equals(key))
                    .toList())
            .as("seed %d", seed)
            .isEqualTo(
                world.keysInOrder.keySet().stream()
                    .filter(
                        id ->
                            world.decisions.getOrDefault(id, false)
                                && world.keysInOrder.get(id).equals(key))
                    .toList());
      }
      assertThat(
              world.ended.keySet().stream()
                  .filter(id -> world.ended.get(id).kind() == CommitOutcome.Kind.NACK))
          .as("attempts that count")
          .isSubsetOf(world.refusedByDatabase);
      world.ended.values().forEach(ending -> seen.add(ending.kind()));
    }
    assertThat(seen).containsExactly(CommitOutcome.Kind.values());
  }

  @Test
  void decisionsStayAnHourLongerThanTheOldestCommitOfTheirDatabase() {
    Instant now = Instant.parse("2026-01-01T12:00:00Z");
    List<PreparedCommit> prepared =
        List.of(
            new PreparedCommit(
                CommitId.at(now.minus(Duration.ofHours(3))), "ds", "old", "node", null, false),
            new PreparedCommit(
                CommitId.at(now.plus(Duration.ofHours(3))), "ds", "ahead", "node", null, false));

    assertThat(PreparedCommits.unneededBefore("old", prepared, now))
        .isEqualTo("2026-01-01T08:00:00Z");
    assertThat(PreparedCommits.unneededBefore("ahead", prepared, now))
        .isEqualTo("2026-01-01T11:00:00Z");
    assertThat(PreparedCommits.unneededBefore("other", prepared, now))
        .isEqualTo("2026-01-01T11:00:00Z");
  }

  private static World run(long seed) {
    World world = new World(seed);
    Random random = world.random;
    World.Node[] nodes = {world.new Node(), world.new Node()};
    for (int step = 0; step < 400; step++) {
      int node = random.nextInt(nodes.length);
      int what = random.nextInt(100);
      if (what < 8) {
        nodes[node].begin(KEYS.get(random.nextInt(KEYS.size())), random.nextBoolean());
      } else if (what < 25) {
        nodes[node].tick();
      } else if (what < 26) {
        nodes[node].kill();
        nodes[node] = world.new Node();
      } else {
        world.runOne();
      }
    }
    world.hasFaults = false;
    nodes[0].kill();
    for (int second = 0; second < 16; second++) {
      while (!world.pending.isEmpty()) {
        world.runOne();
      }
      nodes[1].tick();
    }
    assertThat(nodes[1].memory.used()).as("seed %d", seed).isZero();
    return world;
  }
}
