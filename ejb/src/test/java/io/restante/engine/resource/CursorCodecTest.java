package io.restante.engine.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.access.Caller;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.keys.KeyRing;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CursorCodecTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final String LIST = "main/mailboxes/bob";

  @TempDir private Path directory;

  @Test
  void aCursorGivesItsPositionBack() {
    CursorCodec cursors = at(NOW);

    assertThat(cursors.decrypt(LIST, cursors.encrypt(LIST, 42))).isEqualTo(42);
  }

  @Test
  void aCursorOutlivesTheProcessThatMadeIt() {
    String cursor = at(NOW).encrypt(LIST, 42);

    assertThat(at(NOW).decrypt(LIST, cursor)).isEqualTo(42);
  }

  @Test
  void aCursorOfAnotherListIsInvalid() {
    CursorCodec cursors = at(NOW);
    String cursor = cursors.encrypt(LIST, 42);

    assertRefused(ErrorCode.CURSOR_INVALID, cursors, "main/mailboxes/eve", cursor);
  }

  @Test
  void aCursorOfFormat1IsValidOnlyForItsReaderAndOnItsRoutes() {
    CursorCodec cursors = at(NOW);
    Caller bob = new Caller("bob");
    String old = cursors.encrypt("bob " + LIST, 42);

    assertThat(cursors.decrypt(LIST, old, bob)).isEqualTo(42);
    assertThat(cursors.decrypt(LIST, cursors.encrypt(LIST, 7), bob)).isEqualTo(7);
    assertThat(cursors.decryptText(LIST, cursors.encryptText("bob " + LIST, "m1"), bob))
        .isEqualTo("m1");
    assertThatThrownBy(() -> cursors.decrypt(LIST, old, new Caller("eve")))
        .hasMessageContaining("not valid");
    assertRefused(ErrorCode.CURSOR_INVALID, cursors, LIST, old);
  }

  @Test
  void aChangedCursorIsInvalid() {
    CursorCodec cursors = at(NOW);
    String cursor = cursors.encrypt(LIST, 42);

    for (int i = 0; i < cursor.length(); i++) {
      char other = cursor.charAt(i) == 'A' ? 'B' : 'A';
      String forged = cursor.substring(0, i) + other + cursor.substring(i + 1);
      assertRefused(ErrorCode.CURSOR_INVALID, cursors, LIST, forged);
    }
    assertRefused(ErrorCode.CURSOR_INVALID, cursors, LIST, cursor + "=");
    assertRefused(ErrorCode.CURSOR_INVALID, cursors, LIST, "");
    assertRefused(ErrorCode.CURSOR_INVALID, cursors, LIST, "ü");
  }

  @Test
  void aCursorIsValidForADay() {
    String cursor = at(NOW).encrypt(LIST, 42);
    Instant dayLater = NOW.plus(Duration.ofHours(24));

    assertThat(at(dayLater).decrypt(LIST, cursor)).isEqualTo(42);
    assertRefused(ErrorCode.CURSOR_EXPIRED, at(dayLater.plusMillis(1)), LIST, cursor);
  }

  private CursorCodec at(Instant now) {
    return new CursorCodec(
        KeyRing.at(directory.resolve("keys.json")), Clock.fixed(now, ZoneOffset.UTC));
  }

  private static void assertRefused(
      ErrorCode code, CursorCodec cursors, String list, String cursor) {
    assertThatThrownBy(() -> cursors.decrypt(list, cursor))
        .isInstanceOfSatisfying(RestanteException.class, e -> assertThat(e.code()).isEqualTo(code));
  }
}
