package io.restante.client.session;

import static io.restante.client.session.key.RotationPhase.MIGRATING;
import static io.restante.client.session.key.RotationPhase.RETIRING;
import static io.restante.client.session.key.RotationPhase.STABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.client.session.key.RotationPhase;
import io.restante.client.session.key.StorageKeys;
import io.restante.error.ErrorCode;
import io.restante.mailbox.DiscardReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import javax.crypto.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

class KeyRotationTest extends OfflineCase {
  @Test
  void rotationEncryptsEveryKindOfRowAgain() throws Exception {
    UUID committed = chat.commit(ALICE, receive(ALICE, "a")).id();
    UUID discarded = chat.discard(ALICE, receive(ALICE, "b"), DiscardReason.OTHER).id();
    receive(ALICE, "old");
    UUID sent = send(ALICE, "c");
    assertThat(chat.rotateKeys()).isEqualTo(MIGRATING);
    receive(BOB, "new");

    for (RotationPhase phase : List.of(MIGRATING, MIGRATING, MIGRATING, RETIRING, STABLE, STABLE)) {
      assertThat(chat.resumeRotation(2)).isEqualTo(phase);
      restart();
      assertThat(pending()).containsExactly("old", "new");
    }

    assertThat(keys.find(1)).isEmpty();
    receive(ALICE, committed, "a");
    receive(ALICE, discarded, "b");
    assertThat(events).containsExactly("committed", "discarded OTHER");
    assertThat(encryptFirst(ALICE).id()).isEqualTo(sent);
  }

  @Test
  void eachRotationHasTheNextNumber() throws IOException {
    assertThat(Stream.generate(chat::rotateKeys).limit(4))
        .containsExactly(MIGRATING, RETIRING, STABLE, MIGRATING);

    assertThat(keys.find(1)).isEmpty();
    assertThat(keys.find(3)).isPresent().isNotEqualTo(keys.find(2));
  }

  @Test
  void damagedRowKeepsTheOldKey() throws Exception {
    receive(ALICE, "a");
    receive(ALICE, "b");
    damage("received_message", "sequence = 1");
    chat.rotateKeys();
    chat.resumeRotation(10);

    assertFails(ErrorCode.STORAGE_DAMAGED, () -> chat.resumeRotation(10));

    assertThat(keys.find(1)).isPresent();
    assertThat(query("SELECT substr(content, 5, 1) FROM received_message ORDER BY sequence"))
        .containsExactly("01", "02");
  }

  @Test
  void rotationEndsAfterEachKindOfDamagedRowIsRemoved() throws Exception {
    chat.commit(BOB, receive(BOB, "decided"));
    UUID received = receive(ALICE, "damaged");
    receive(ALICE, "intact");
    UUID sent = send(BOB, "sent");
    damage("received_message", "id = '" + received + "'");
    for (String table : List.of("session", "sent_message", "finalized_message")) {
      damage(table, "peer = 'bob'");
    }
    int due = dueAcknowledgements();
    chat.rotateKeys();
    chat.resumeRotation(10);
    chat.reset(BOB);
    chat.abandon(sent);
    chat.prune(Duration.ZERO);
    assertFails(ErrorCode.STORAGE_DAMAGED, () -> chat.resumeRotation(10));

    assertThat(chat.forgetDamaged()).isOne();

    assertThat(Stream.generate(chat::rotateKeys).limit(2)).containsExactly(RETIRING, STABLE);
    assertThat(keys.find(1)).isEmpty();
    assertThat(dueAcknowledgements()).isEqualTo(due);
    receive(ALICE, received, "damaged");
    assertThat(pending()).containsExactly("intact", "damaged");
  }

  @Test
  void secondScanKeepsAKeyThatIsStillUsed() throws Exception {
    receive(ALICE, "a");
    chat.rotateKeys();
    execute("UPDATE store_state SET phase = 'RETIRING'");

    assertThat(chat.resumeRotation(10)).isEqualTo(MIGRATING);
    assertThat(keys.find(1)).isPresent();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX permissions")
  void keyFileIsPrivateAndNeedsItsPassword() throws IOException {
    Path file = directory.resolve("chat.p12");
    SecretKey key = keys.find(1).orElseThrow();
    StorageKeys stored = StorageKeys.pkcs12(file, "password".toCharArray());

    stored.add(1, key);
    stored.add(2, key);
    stored.remove(1);

    assertThat(stored.find(1)).isEmpty();
    assertThat(stored.find(2)).contains(key);
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThatThrownBy(() -> StorageKeys.pkcs12(file, "wrong".toCharArray()).find(2))
        .isInstanceOf(IOException.class);
  }
}
