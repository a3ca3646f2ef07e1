package io.restante.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.node.ServerMarks.Mark;
import io.restante.node.ServerMarks.View;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The node {@code b}, beside the nodes {@code a} and {@code c}. */
class ServerComparisonTest {
  private final ServerComparison comparison = new ServerComparison("b");

  @Test
  void nodeYieldsFromANewReportOnAnotherServerUntilTheServersAgree() {
    assertThat(on("g2", mark("a", "g1", 0))).isEmpty();

    assertThat(on("g2", mark("a", "g1", 10)))
        .contains("The node a has last written to the database server g1, but this node uses g2.");
    assertThat(on("g2", mark("a", "g1", 10))).isPresent();
    assertThat(on("g1", mark("a", "g1", 10))).isEmpty();
  }

  @Test
  void nodeWithTheEarlierNameContinues() {
    assertThat(on("g2", mark("c", "g1", 0))).isEmpty();
    assertThat(on("g2", mark("c", "g1", 10))).isEmpty();
  }

  @Test
  void firstReportOfANodeCounts() {
    assertThat(on("g2")).isEmpty();
    assertThat(on("g2", mark("a", "g1", 0))).isPresent();
  }

  @Test
  void lastReportBeforeAFailoverIsNoConflict() {
    assertThat(on("g1", mark("a", "g1", 0))).isEmpty();
    assertThat(on("g2", mark("a", "g1", 10))).isEmpty();
    assertThat(on("g2", mark("a", "g1", 10))).isEmpty();
    assertThat(on("g2", mark("a", "g2", 20))).isEmpty();
  }

  @Test
  void failoverAndFailbackDuringAnOutageAreNoConflict() {
    assertThat(on("g1", mark("a", "g1", 0))).isEmpty();

    comparison.interrupted();

    assertThat(on("g1", mark("a", "g2", 10))).isEmpty();
  }

  @Test
  void formerPrimaryThatReplicatesAfterASwitchoverIsNoConflict() {
    assertThat(on("old", mark("a", "old", 0))).isEmpty();

    assertThat(comparison.compare(new View("old", false, List.of(mark("a", "new", 10))))).isEmpty();
  }

  @Test
  void lastReportThatAReplicaAppliesBeforeItsPromotionIsNoConflict() {
    assertThat(comparison.compare(new View("new", false, List.of(mark("a", "old", 0))))).isEmpty();

    assertThat(on("new", mark("a", "old", 10))).isEmpty();
  }

  @Test
  void nodeThatYieldsWaitsForEachRunningNode() {
    assertThat(on("g2")).isEmpty();
    assertThat(on("g2", mark("a", "g1", 0), mark("c", "g1", 0))).isPresent();

    assertThat(on("g2", mark("c", "g1", 30))).isPresent();
    assertThat(on("g2")).isEmpty();
  }

  @Test
  void startingNodeNeedsNoNewReport() {
    comparison.requireAgreement();

    assertThat(on("g2", mark("c", "g1", 0))).isPresent();
    assertThat(on("g2", mark("c", "g2", 10))).isEmpty();
  }

  private Optional<String> on(String server, Mark... marks) {
    return comparison.compare(new View(server, true, List.of(marks)));
  }

  private static Mark mark(String node, String server, int second) {
    return new Mark(node, server, Instant.ofEpochSecond(second));
  }
}
