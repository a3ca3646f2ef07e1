package io.restante.engine.notification;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.error.NotFoundException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AccessChecksTest {
  private long nanoTime;
  private final AccessChecks checks = new AccessChecks(() -> nanoTime);
  private final List<String> events = new ArrayList<>();

  @Test
  void checkRunsSoonAfterItsRegistrationAndThenOnceAMinuteUntilItIsRemoved() {
    Runnable remove = add("a", () -> {});

    assertThat(runAfter(Duration.ZERO)).isEmpty();
    assertThat(runAfter(AccessChecks.FIRST_DELAY)).containsExactly("a");
    assertThat(runAfter(Duration.ofSeconds(30))).isEmpty();
    assertThat(runAfter(Duration.ofSeconds(30))).containsExactly("a");
    remove.run();
    assertThat(runAfter(AccessChecks.MAX_INTERVAL)).isEmpty();
  }

  @Test
  void frequentRunsRepeatEachCheckOnceWithinItsInterval() {
    IntStream.range(0, 100).forEach(i -> add("p" + i, () -> {}));
    runAfter(AccessChecks.FIRST_DELAY);
    List<String> repeated = new ArrayList<>();

    for (int second = 0; second < AccessChecks.MAX_INTERVAL.toSeconds(); second++) {
      repeated.addAll(runAfter(Duration.ofSeconds(1)));
    }

    assertThat(repeated).hasSize(100).doesNotHaveDuplicates();
  }

  @Test
  void changeChecksOnlyItsPrincipal() {
    add("a", () -> {});
    add(
        "b",
        () -> {
          throw new NotFoundException();
        });

    checks.principalChanged("b");

    assertThat(runAfter(Duration.ZERO)).containsExactly("b", "refused");
  }

  @Test
  void changeDuringACheckCausesAnotherOne() {
    add("a", checks::allChanged);

    assertThat(runAfter(AccessChecks.FIRST_DELAY)).containsExactly("a");
    assertThat(runAfter(Duration.ZERO)).containsExactly("a");
  }

  @Test
  void changedPrincipalOvertakesSlowChecks() {
    Runnable slow = () -> nanoTime += AccessChecks.MAX_RUN_TIME.toNanos();
    IntStream.range(0, 100).forEach(i -> add("p" + i, slow));

    checks.allChanged();
    checks.principalChanged("p50");

    assertThat(runAfter(Duration.ZERO)).containsExactly("p50");
    assertThat(runAfter(Duration.ZERO)).hasSize(1).doesNotContain("p50");
  }

  private Runnable add(String principal, Runnable check) {
    return checks.add(
        principal,
        () -> {
          events.add(principal);
          check.run();
        },
        () -> events.add("refused"));
  }

  private List<String> runAfter(Duration time) {
    events.clear();
    nanoTime += time.toNanos();
    checks.runDue();
    return events;
  }
}
