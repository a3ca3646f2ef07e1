package io.restante.mailbox.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.mailbox.administration.EnvelopeTtlReducer;
import io.restante.mailbox.administration.MailboxPattern;
import io.restante.mailbox.administration.TtlReduction;
import io.restante.mailbox.retention.RetentionChangeState.Affected;
import io.restante.mailbox.retention.RetentionChangeState.Stage;
import io.restante.platform.keys.KeyRing;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RetentionChangeTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final TtlReduction CUT = new TtlReduction(NOW, Duration.ofHours(1));

  @TempDir private Path directory;

  private final RetentionChange change = change("c1", "alice");

  @Test
  void confirmedChangeRunsUntilItIsFinished() {
    change.preview(
        new RetentionPreview(new Affected(3, 30, NOW, NOW), new Affected(2, 20, NOW, NOW)));
    assertThat(change.apply(NOW.plus(RetentionChange.CONFIRMATION_TIMEOUT))).isTrue();
    assertThat(change.isApplying()).isTrue();
    change.addProgress(new EnvelopeTtlReducer.Batch(1, 10, 2, 20, 5, false));
    change.addProgress(new EnvelopeTtlReducer.Batch(1, 10, 0, 0, 9, true));
    change.finish(NOW);

    RetentionChangeState end = change.state(0);
    assertThat(end.stage()).isEqualTo(Stage.DONE);
    assertThat(end.remove().without(end.removed())).isEqualTo(Affected.of(1, 10));
    assertThat(end.shorten().without(end.shortened())).isEqualTo(Affected.of(0, 0));
    assertThat(change.apply(NOW)).as("again").isFalse();
    assertThat(change.isApplying()).isFalse();
  }

  @Test
  void expiredPreviewCannotBeConfirmed() {
    assertExpired(NOW.plus(RetentionChange.CONFIRMATION_TIMEOUT).plusMillis(1));
    change.expire();
    assertExpired(NOW);
  }

  @Test
  void confirmationTokenIsValidForOneChangeAndPrincipal() {
    ConfirmationTokens confirmations =
        new ConfirmationTokens(KeyRing.at(directory.resolve("keys.json")));
    String token = confirmations.encrypt(change);

    confirmations.require(change, "alice", token);
    assertInvalid(() -> confirmations.require(change, "bob", token));
    assertInvalid(() -> confirmations.require(change("c2", "alice"), "alice", token));
    assertInvalid(() -> confirmations.require(change("c1", "bob"), "bob", token));
    assertInvalid(() -> confirmations.require(change, "alice", token + "A"));
    assertInvalid(() -> confirmations.require(change, "alice", "no base64 !"));
  }

  private void assertExpired(Instant now) {
    assertThatThrownBy(() -> change.apply(now))
        .isInstanceOfSatisfying(
            RestanteException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.TOKEN_EXPIRED));
  }

  private static void assertInvalid(Runnable confirmation) {
    assertThatThrownBy(confirmation::run)
        .isInstanceOfSatisfying(
            RestanteException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.TOKEN_INVALID));
  }

  private static RetentionChange change(String id, String principal) {
    return new RetentionChange(id, principal, null, new MailboxPattern("*"), CUT);
  }
}
