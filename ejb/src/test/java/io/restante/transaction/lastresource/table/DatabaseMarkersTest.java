package io.restante.transaction.lastresource.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.engine.prepared.CommitId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class DatabaseMarkersTest {
  private final List<CompletableFuture<Void>> inserts = new ArrayList<>();
  private final DatabaseMarkers markers =
      new DatabaseMarkers(
          id -> {
            inserts.add(new CompletableFuture<>());
            return inserts.get(inserts.size() - 1);
          });

  @Test
  void steadyCommitsNameAMarkerThatIsHalfAMinuteOld() {
    for (long second = 0; second < 300; second++) {
      assertThat(second - markerAt(second)).isBetween(Math.min(second, 30), 59L);
      inserts.forEach(insert -> insert.complete(null));
    }
    assertThat(inserts).hasSize(10);
  }

  @Test
  void failedRenewalKeepsTheLastMarkerUntilItIsAMinuteOld() {
    assertThat(markerAt(0)).isZero();
    inserts.get(0).complete(null);
    for (int second : List.of(30, 59)) {
      assertThat(markerAt(second)).isZero();
      inserts.forEach(insert -> insert.completeExceptionally(DecisionFailure.outage("down")));
    }
    assertThat(markerAt(60)).isEqualTo(60);
  }

  @Test
  void commitAfterAnIdleTimeFindsAStoredMarker() {
    markers.renew(Instant.EPOCH);
    assertThat(inserts).isEmpty();
    markerAt(0);

    for (long second = 0; second < 300; second += 10) {
      markers.renew(Instant.ofEpochSecond(second));
      inserts.forEach(insert -> insert.complete(null));
    }

    assertThat(markers.forCommit("id", Instant.ofEpochSecond(300)).stored()).isCompleted();
  }

  @Test
  void idleNodeDoesNotRepeatAFailedRenewal() {
    markerAt(0);
    inserts.get(0).complete(null);
    markers.renew(Instant.ofEpochSecond(30));
    inserts.get(1).completeExceptionally(DecisionFailure.outage("down"));

    markers.renew(Instant.ofEpochSecond(40));

    assertThat(inserts).hasSize(2);
  }

  @Test
  void databaseWithANewIdGetsANewMarker() {
    CommitId first = markers.forCommit("first", Instant.EPOCH).id();
    inserts.get(0).complete(null);

    assertThat(markers.forCommit("second", Instant.EPOCH).id()).isNotEqualTo(first);
  }

  private long markerAt(long second) {
    return markers.forCommit("id", Instant.ofEpochSecond(second)).id().time().getEpochSecond();
  }
}
