package io.restante.access.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AccessRecheckTest {
  private long nanos;
  private boolean isRevoked;

  @Test
  void quickChecksRunOnce() {
    List<String> checks = new ArrayList<>();

    AccessRecheck.run(() -> checks.add("token"), () -> checks.add("grants"), () -> nanos);

    assertThat(checks).containsExactly("token", "grants");
  }

  @Test
  void revocationWhileTheSecondCheckWaitsIsFound() {
    Runnable token =
        () -> {
          if (isRevoked) {
            throw new NotFoundException();
          }
        };
    Runnable grants =
        () -> {
          stall();
          isRevoked = true;
        };

    assertThatThrownBy(() -> AccessRecheck.run(token, grants, () -> nanos))
        .isInstanceOf(NotFoundException.class);
  }

  @Test
  void checksThatAreAlwaysSlowConfirmNothing() {
    assertThatThrownBy(() -> AccessRecheck.run(() -> {}, this::stall, () -> nanos))
        .isInstanceOfSatisfying(
            RestanteException.class,
            refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.UNAVAILABLE));
  }

  private void stall() {
    nanos += AccessRecheck.MAX_TIME.toNanos();
  }
}
